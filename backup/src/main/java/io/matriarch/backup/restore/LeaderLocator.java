package io.matriarch.backup.restore;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Finds the admin port of the leader of the ensemble that {@code --servers} names. */
final class LeaderLocator {
    private final LiveEnsemble live;
    private final Network network;

    /** The leader's admin port and its last zxid. */
    record Found(AdminClient admin, Zxid zxid) {}

    LeaderLocator(LiveEnsemble live) {
        this.live = live;
        this.network = live.quickNetwork();
    }

    /** Tries the target's admin ports or, if it has none, the one that the leader reports, and then the default port on its host. */
    Found find() throws IOException {
        List<AdminUrl> urls = AdminUrl.serversAt(live.target().adminUrls(), network);
        ServerReport leader = leader();
        if (!leader.version().toLowerCase(Locale.ROOT).contains("matriarch")) {
            throw new RestoreException(
                    "The leader " + leader.address() + " is a ZooKeeper server (" + leader.version()
                            + "), which cannot restore a whole ensemble while it runs. Restore with --data-dir and restart all servers from that"
                            + " directory, or restore the znodes through client requests with --path / --overwrite --delete-extra.");
        }
        URI usual = URI.create((network.access().isSecure() ? "https://" : "http://")
                + new Address(leader.address().host(), AdminSettings.DEFAULT_PORT));
        if (urls.isEmpty()) {
            urls = Stream.concat(
                            AdminPorts.of(List.of(), List.of(leader.address()), network).urls().stream(),
                            Stream.of(new AdminUrl(usual, leader.address().selected())))
                    .distinct()
                    .toList();
        }
        StringBuilder reasons = new StringBuilder();
        for (AdminUrl url : urls) {
            AdminClient admin = new AdminClient(url, network);
            try {
                return new Found(admin, requireLeader(admin, leader.address()));
            } catch (IOException e) {
                reasons.append("\n  ").append(admin).append(": ").append(e.getMessage());
            }
        }
        throw new RestoreException("Cannot find the admin port of the leader " + leader.address() + ":" + reasons
                + "\nGive it with --admin, such as http://HOST:8080. If it listens on loopback, run this command on the leader's host"
                + " with --admin http://localhost:8080.");
    }

    private ServerReport leader() throws RestoreException {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        live.servers().forEach(address -> addresses.put(address, null));
        EnsembleReport report = EnsembleReport.of(network, addresses);
        ServerReport leader = report.servers().stream()
                .filter(ServerReport::isStandalone)
                .findFirst()
                .orElse(report.leader());
        String stray = report.describeStrayStandalone();
        String doubt = stray != null ? stray : report.describeRivalLeader();
        if (report.isUnreachable()) {
            throw new RestoreException("Cannot find the leader of " + live + ": " + report.describeFailures() + ".");
        } else if (doubt != null) {
            throw new RestoreException("Cannot find the leader of " + live + ": " + doubt + ".");
        } else if (leader == null) {
            throw new RestoreException("Cannot find the leader of " + live
                    + ". List all servers in --servers, and check that" + " 4lw.commands.whitelist includes srvr.");
        }
        return leader;
    }

    /** Checks that the port belongs to that very leader. Another ensemble on its host must never receive the snapshot. */
    private Zxid requireLeader(AdminClient admin, Address leader) throws IOException {
        Zxid before = zxidOf(leader);
        AdminClient.Reply reply = admin.get("srvr");
        Zxid after = zxidOf(leader);
        JsonNode stats = reply.fields().path("server_stats");
        String state = stats.path("server_state").asString("");
        long zxid = stats.path("last_processed_zxid").asLong(-1);
        if (!reply.isSuccess() || state.isEmpty()) {
            throw new RestoreException("not the admin port of a serving server (" + reply + ")");
        } else if (!state.equals("leader") && !state.equals("standalone")) {
            throw new RestoreException("this server's role is " + state);
        } else if (zxid < before.value() || zxid > after.value()) {
            throw new RestoreException(
                    "this server belongs to another ensemble: its zxid is " + new Zxid(zxid) + ", not " + after);
        }
        return after;
    }

    private Zxid zxidOf(Address server) throws IOException {
        return zxidOf(network, server);
    }

    /** Returns the last zxid that a serving server has applied. */
    static Zxid zxidOf(Network network, Address server) throws IOException {
        String prefix = "Zxid: ";
        return FourLetterWord.send(network, server, "srvr")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .map(line ->
                        new Zxid(Long.decode(line.substring(prefix.length()).strip())))
                .findFirst()
                .orElseThrow(() -> new RestoreException("the leader " + server + " has stopped serving"));
    }
}
