package io.matriarch.server;

import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.client.ServerVersion;
import io.matriarch.server.metrics.Family;
import io.matriarch.server.metrics.Sizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Exports the core's status as metrics, under ZooKeeper's names (SURFACE-5.2). */
final class CoreGauges {
    private final List<Family> families = new ArrayList<>();

    private CoreGauges() {}

    /** Returns the fields that are not metrics: the version, the server state and, if known, the peer state and observer master. */
    static Map<String, Object> facts(ServerFigures stats) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("version", ServerVersion.text());
        facts.put("server_state", stats.mode());
        if (stats.peerState() != null) {
            facts.put("peer_state", stats.peerState());
        }
        if (stats.observerMaster() != null) {
            facts.put("observer_master_id", stats.observerMaster());
        }
        return facts;
    }

    /** Returns the proposal sizes, which only a leader reports. */
    static List<Family> of(Sizes proposals) {
        CoreGauges gauges = new CoreGauges();
        gauges.add("last_proposal_size", "size of the last proposal, in bytes", proposals.last());
        gauges.add("min_proposal_size", "size of the smallest proposal, in bytes", proposals.min());
        gauges.add("max_proposal_size", "size of the largest proposal, in bytes", proposals.max());
        return gauges.families;
    }

    /** Returns the metrics of a server that is serving clients. */
    static List<Family> of(ServerFigures stats) {
        CoreGauges gauges = new CoreGauges();
        gauges.traffic(stats.traffic());
        gauges.throttled(stats.traffic().throttled());
        gauges.database(stats);
        if (stats.leader() != null) {
            gauges.leader(stats.leader());
        }
        if (stats.syncedObservers() != null) {
            gauges.add("synced_observers", "observers that are in sync with this server", stats.syncedObservers());
        }
        return gauges.families;
    }

    private void add(String name, String help, Number value) {
        families.add(Family.gauge(name, help, value));
    }

    private void traffic(ServerFigures.Traffic traffic) {
        add("avg_latency", "average request latency, in ms", Math.round(traffic.averageLatency() * 1e4) / 1e4);
        add("max_latency", "maximum request latency, in ms", traffic.maxLatency());
        add("min_latency", "minimum request latency, in ms", traffic.minLatency());
        add("packets_received", "requests received from clients", traffic.received());
        add("packets_sent", "responses and watch events sent to clients", traffic.sent());
        add("outstanding_requests", "client requests in flight", traffic.outstanding());
    }

    private void count(String name, String help, long value) {
        families.add(Family.counter(name, help, value));
    }

    private void throttled(ThrottleFigures stats) {
        count(
                "matriarch_paused_connections",
                "times that reads from a client were paused by globalOutstandingLimit",
                stats.pauses());
        count("request_throttle_wait_count", "writes delayed by request_throttle_max_requests", stats.waits());
        count("throttled_ops", "requests rejected because of throttled_op_wait_time", stats.refused());
        count("stale_requests_dropped", "stale requests dropped before processing", stats.stale());
        count("large_requests_rejected", "connections closed because of largeRequestMaxBytes", stats.largeRefused());
    }

    private void database(ServerFigures stats) {
        add("znode_count", "number of znodes plus one, as ZooKeeper counts them", stats.nodeCount());
        add("watch_count", "watches registered on this server", stats.watchCount());
        add("ephemerals_count", "ephemeral znodes", stats.ephemeralCount());
        add("approximate_data_size", "total size of all znode paths and data, in bytes", stats.approximateDataBytes());
        add("global_sessions", "sessions replicated to all servers", stats.sessionCount());
        add("local_sessions", "local sessions on this server", stats.localSessionCount());
        families.add(Family.counter(
                "digest_mismatches_count",
                "transactions after which the tree digest differed from the leader's",
                stats.digestMismatches()));
        // Compat: mntr has this metric in 3.4. Later releases report it only over HTTP.
        families.add(Family.counter(
                "fsync_threshold_exceed_count",
                "transaction log fsyncs that took longer than fsync.warningthresholdms",
                stats.slowForces()));
    }

    private void leader(ServerFigures.Leader leader) {
        add("learners", "followers and observers connected to this leader", leader.learners());
        // Compat: the name in 3.4 and 3.5, which old dashboards use.
        add("followers", "alias of learners", leader.learners());
        add("synced_followers", "followers that are in sync with this leader", leader.syncedFollowers());
        add("synced_observers", "observers that are in sync with this server", leader.syncedObservers());
        add("outstanding_proposals", "proposals that are not yet committed", leader.outstandingProposals());
        add("pending_syncs", "sync requests in flight", leader.pendingSyncs());
    }
}
