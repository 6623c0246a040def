package io.matriarch.server.admin;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Member;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.text.Hex;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Builds the fields of the admin commands that describe the server's role and its view of the ensemble. */
final class EnsembleReports {
    private EnsembleReports() {}

    static CompletableFuture<Map<String, Object>> leader(MonitoredServer server) {
        return server.query(state -> state.statusSnapshot().core())
                .thenApplyAsync(EnsembleReports::leaderOf, BlockingWork.THREADS);
    }

    private static Map<String, Object> leaderOf(@Nullable PeerStatus status) {
        if (status == null || status.isStandalone()) {
            return Map.of(ServerReports.ERROR, "server is not initialized");
        }
        ServerId leader = status.leader();
        Member member = leader == null ? null : status.configuration().member(leader);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("is_leader", status.role() == PeerState.LEADING);
        fields.put("leader_id", leader == null ? -1 : leader.value());
        fields.put(
                "leader_ip", member == null ? "" : ipOf(MemberConfig.of(member).host()));
        return fields;
    }

    /** May block on a DNS lookup. */
    private static String ipOf(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            return host;
        }
    }

    static Map<String, Object> votingView(MonitoredServer.View state) {
        PeerStatus status = state.statusSnapshot().core();
        Map<String, Object> voters = new LinkedHashMap<>();
        if (status != null && !status.isStandalone()) {
            for (Member member : status.configuration().members().values()) {
                if (member.isParticipant()) {
                    boolean isOwn = member.sid().equals(status.self());
                    voters.put(
                            member.sid().toString(),
                            memberView(MemberConfig.of(member), isOwn ? state.clientAddress() : member.client()));
                }
            }
        }
        return Map.of("current_config", voters);
    }

    private static Map<String, Object> memberView(MemberConfig member, @Nullable HostPort client) {
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("server_addresses", texts(member.quorumAddresses()));
        view.put("election_addresses", texts(member.electionAddresses()));
        view.put("client_address", text(client));
        view.put("learner_type", member.isParticipant() ? "participant" : "observer");
        return view;
    }

    static Map<String, Object> zabState(MonitoredServer.View state) {
        PeerStatus status = state.statusSnapshot().core();
        Member own = status == null ? null : status.configuration().member(status.self());
        Map<String, Object> fields = new LinkedHashMap<>();
        if (status == null || status.isStandalone() || own == null) {
            fields.put("voting", false);
            fields.put("zabstate", "");
            return fields;
        }
        MemberConfig member = MemberConfig.of(own);
        Zxid last = status.lastApplied();
        fields.put("myid", status.self().value());
        fields.put("is_leader", status.role() == PeerState.LEADING);
        fields.put("quorum_address", addressView(member.quorumAddresses()));
        fields.put("election_address", addressView(member.electionAddresses()));
        fields.put("client_address", text(state.clientAddress()));
        fields.put("voting", member.isParticipant());
        fields.put("last_zxid", Hex.of(last.value()));
        fields.put("zab_epoch", last.epoch());
        fields.put("zab_counter", last.counter());
        fields.put("zabstate", status.phase());
        return fields;
    }

    /** Compat: the fields of ZooKeeper's MultipleAddresses. All of a server's own addresses count as reachable. */
    private static Map<String, Object> addressView(List<HostPort> addresses) {
        List<String> all = texts(addresses);
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("empty", false);
        view.put("all_addresses", all);
        view.put(
                "wildcard_addresses",
                addresses.stream()
                        .map(address -> "0.0.0.0:" + address.port())
                        .distinct()
                        .toList());
        view.put("all_ports", addresses.stream().map(HostPort::port).distinct().toList());
        view.put(
                "all_host_strings",
                addresses.stream().map(HostPort::host).distinct().toList());
        view.put("reachable_address", all.get(0));
        view.put("all_reachable_addresses", all);
        view.put("all_reachable_addresses_or_all", all);
        view.put("reachable_or_one", all.get(0));
        view.put("one", all.get(0));
        return view;
    }

    private static List<String> texts(List<HostPort> addresses) {
        return addresses.stream().map(HostPort::toString).toList();
    }

    private static String text(@Nullable HostPort address) {
        return address == null ? "" : address.toString();
    }
}
