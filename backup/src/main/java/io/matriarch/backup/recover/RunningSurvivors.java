package io.matriarch.backup.recover;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the other servers that still run: those that the user named, and the members in the committed or pending configuration. */
final class RunningSurvivors {
    private static final String EXAMINE_ITS_FILES = "Stop it, and run 'matriarch recover' without --yes on its zoo.cfg";

    private final ServerConfig config;
    private final List<MemberConfig> members;
    private final Network network;

    RunningSurvivors(ServerConfig config, Configuration lastSeen, Network network) {
        this.config = config;
        Stream<MemberConfig> added = lastSeen.members().values().stream()
                .filter(member ->
                        config.members().stream().noneMatch(known -> known.sid().equals(member.sid())))
                .map(MemberConfig::of);
        this.members = Stream.concat(config.members().stream(), added).toList();
        this.network = network;
    }

    /**
     * Queries the servers. One of {@code named} that does not respond is returned with an unknown history.
     *
     * @throws RefusedException if a server is serving, which shows that a quorum works
     */
    List<Survivor> find(List<Address> named) throws RefusedException {
        Map<Address, @Nullable Long> addresses = clientAddresses();
        named.forEach(address -> addresses.putIfAbsent(address, null));
        List<ServerReport> reports = addresses.isEmpty()
                ? List.of()
                : EnsembleReport.of(network, addresses).servers();
        List<Survivor> found = new ArrayList<>();
        for (ServerReport report : reports) {
            if (report.isServing() && !report.isStandalone()) {
                throw new RefusedException(
                        report.name() + " at " + report.address() + " is serving clients, so a quorum works and"
                                + " a recovery would create a second ensemble. Start server " + config.self()
                                + " to let it rejoin. If the running"
                                + " servers have the wrong data, stop them first.");
            }
            boolean isMember = report.failure() == null && !report.isStandalone();
            if (isMember || named.contains(report.address())) {
                found.add(survivorOf(report));
            }
        }
        found.addAll(behindElectionPorts(found));
        return found;
    }

    /** A member without a client address in its line is assumed to use this server's client port, unless it shares a host. */
    private Map<Address, @Nullable Long> clientAddresses() {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        HostPort secure = network.access().isSecure()
                ? config.clientTls()
                        .filter(tls -> !tls.isUnified())
                        .map(ClientTlsSettings::address)
                        .orElse(null)
                : null;
        HostPort own = secure != null ? secure : config.clientAddress().orElse(null);
        for (MemberConfig member : others()) {
            HostPort client = secure != null ? config.securePartOf(member.sid()) : member.client();
            boolean hasOwnHost = members.stream()
                    .allMatch(other -> other.equals(member) || !other.host().equals(member.host()));
            if (client != null) {
                String host = client.host().equals("0.0.0.0") ? member.host() : client.host();
                addresses.put(new Address(host, client.port()), member.sid().value());
            } else if (own != null && hasOwnHost) {
                addresses.put(
                        new Address(member.host(), own.port()), member.sid().value());
            }
        }
        return addresses;
    }

    private List<MemberConfig> others() {
        return members.stream()
                .filter(member -> !member.sid().equals(config.self()))
                .toList();
    }

    private static Survivor survivorOf(ServerReport report) {
        Long number = report.sid();
        ServerId sid = number == null ? null : new ServerId(number);
        String source = report.address().toString();
        PeerAnswer peer = report.standing();
        if (report.failure() != null) {
            return Survivor.unknown(
                    sid,
                    source,
                    "it did not respond: " + report.failure() + ". Remove it from --servers if it is lost");
        } else if (report.isStandalone()) {
            return Survivor.unknown(sid, source, "it is a standalone server. Remove it from --servers");
        } else if (peer == null) {
            return Survivor.unknown(
                    sid,
                    source,
                    "it reports no zxid without a leader (ZooKeeper, or 'peer' is not in its whitelist). "
                            + EXAMINE_ITS_FILES);
        } else if (peer.lastLogged().value() <= 0 && peer.currentEpoch() > 0) {
            return Survivor.unknown(
                    sid, source, "it has loaded no history, so its files may be damaged. " + EXAMINE_ITS_FILES);
        }
        return Survivor.of(
                sid,
                source,
                new Survivor.History(
                        peer.currentEpoch(), peer.lastLogged(), peer.acceptedEpoch(), null, EnsembleId.NONE, 0, false));
    }

    /** Finds the members that run although no client address responded, for example because they accept only TLS. */
    private List<Survivor> behindElectionPorts(List<Survivor> found) {
        List<CompletableFuture<@Nullable Survivor>> probes = new ArrayList<>();
        for (MemberConfig member : others()) {
            if (found.stream().noneMatch(survivor -> member.sid().equals(survivor.sid()))) {
                probes.add(CompletableFuture.supplyAsync(
                        () -> probe(member), task -> new Thread(task, "matriarch-probe").start()));
            }
        }
        return probes.stream()
                .map(CompletableFuture::join)
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable Survivor probe(MemberConfig member) {
        for (HostPort election : member.electionAddresses()) {
            Address address = new Address(election.host(), election.port());
            try {
                network.connectPlaintext(address).close();
                return Survivor.unknown(
                        member.sid(),
                        address.toString(),
                        "its election port is open, so it runs and may have a quorum. Add its client address to --servers, or stop it");
            } catch (IOException e) {
                // The member is down or unreachable at this address, as a lost one would be.
            }
        }
        return null;
    }
}
