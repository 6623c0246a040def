package io.matriarch.server.config;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no two sockets on one machine use the same port. Machines are compared by their configured names, without DNS, so only
 * definite conflicts are rejected.
 */
final class PortRules {
    private final ServerConfig config;
    private final ConfigErrorSink errors;
    private final List<ListenSocket> known = new ArrayList<>();

    /**
     * A socket that one of the servers will listen on.
     *
     * @param key the key against which a conflict is reported
     * @param machine the configured name of the host
     * @param address the listen address, which can be the wildcard address
     */
    private record ListenSocket(String key, String what, String machine, String address, int port) {
        boolean clashesWith(ListenSocket other) {
            return port == other.port
                    && port != 0
                    && machine.equals(other.machine)
                    && (address.equals(other.address) || isAny(address) || isAny(other.address));
        }
    }

    PortRules(ServerConfig config, ConfigErrorSink errors) {
        this.config = config;
        this.errors = errors;
    }

    void check() {
        boolean hasOwnClientPart = false;
        for (MemberConfig member : config.membersAsListed()) {
            addMember(member);
            hasOwnClientPart |= member.sid().equals(config.self()) && clientPartOf(member) != null;
        }
        config.membersAsListed().forEach(this::addObserverPort);
        HostPort client = config.clientAddress().orElse(null);
        if (client != null && !hasOwnClientPart) {
            addOwn(ClientKeys.CLIENT_PORT.name(), "client port", client);
        }
        HostPort secure = config.secureClientAddress();
        if (secure != null && config.securePartOf(config.self()) == null) {
            addOwn(ClientTlsKeys.SECURE_PORT.name(), "secure client port", secure);
        }
    }

    /** Adds a socket of this server that is configured by a separate key. */
    private void addOwn(String key, String what, HostPort address) {
        String machine = config.membersAsListed().stream()
                .filter(member -> member.sid().equals(config.self()))
                .map(member -> canonical(member.host()))
                .findFirst()
                .orElse("");
        // Even if the address differs from the one in the server line, it belongs to the same machine.
        add(new ListenSocket(key, what, machine, canonical(address.host()), address.port()));
    }

    private void addMember(MemberConfig member) {
        String key = "server." + member.sid();
        String machine = canonical(member.host());
        boolean isOnAll = member.sid().equals(config.self()) && config.get(NetworkKeys.LISTEN_ON_ALL);
        for (MemberAddress at : member.addresses()) {
            String address = isOnAll ? "0.0.0.0" : canonical(at.host());
            add(new ListenSocket(key, "quorum port", canonical(at.host()), address, at.quorumPort()));
            add(new ListenSocket(key, "election port", canonical(at.host()), address, at.electionPort()));
        }
        HostPort client = clientPartOf(member);
        if (client != null) {
            add(new ListenSocket(key, "client port", machine, canonical(client.host()), client.port()));
        }
        HostPort secure = config.securePartOf(member.sid());
        if (secure != null) {
            add(new ListenSocket(key, "secure client port", machine, canonical(secure.host()), secure.port()));
        }
    }

    /** Returns the client address in the line of {@code member}, unless {@link LocalMember} has ignored it. */
    private @Nullable HostPort clientPartOf(MemberConfig member) {
        HostPort part = member.client();
        boolean isIgnored = part != null
                && member.sid().equals(config.self())
                && ClientTlsSettings.occupies(config.secureClientAddress(), part);
        return isIgnored ? null : part;
    }

    /** Checks only this server's observer master port, because other servers on the same machine can be configured with a different one. */
    private void addObserverPort(MemberConfig member) {
        int port = config.observers().masterPort();
        if (port > 0 && member.isParticipant() && member.sid().equals(config.self())) {
            String machine = canonical(member.host());
            String address = config.get(NetworkKeys.LISTEN_ON_ALL) ? "0.0.0.0" : machine;
            add(new ListenSocket(
                    ObserverKeys.OBSERVER_MASTER_PORT.name(), "observer master port", machine, address, port));
        }
    }

    /** Compat: servers can share a port. Only the leader opens its quorum port, and a local address can be a tunnel to another machine. */
    private void add(ListenSocket added) {
        ListenSocket other = null;
        for (ListenSocket each : known) {
            if (added.clashesWith(each) && (other == null || isOwn(each))) {
                other = each;
            }
        }
        known.add(added);
        if (other == null) {
            return;
        }
        boolean isSameLine = added.key.equals(other.key);
        String text = added.what + " " + added.port + " is already " + (isSameLine ? "its own" : "the") + " "
                + other.what + (isSameLine ? "" : " of " + other.key)
                + (added.machine.isEmpty() ? "" : " on " + added.machine) + "; ports on the same machine must differ";
        errors.report(isOwn(added) && isOwn(other) ? Kind.INVALID : Kind.WARNING, added.key, text);
    }

    private boolean isOwn(ListenSocket socket) {
        return !socket.key.startsWith("server.") || socket.key.equals("server." + config.self());
    }

    private static String canonical(String host) {
        return host.toLowerCase(Locale.ROOT);
    }

    private static boolean isAny(String address) {
        return Objects.equals(address, "0.0.0.0") || Objects.equals(address, "::") || address.equals("0:0:0:0:0:0:0:0");
    }
}
