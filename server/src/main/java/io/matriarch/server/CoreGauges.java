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
    static Map<String, Object> facts(ServerFigures figures) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("version", ServerVersion.text());
        facts.put("server_state", figures.mode());
        if (figures.peerState() != null) {
            facts.put("peer_state", figures.peerState());
        }
        if (figures.observerMaster() != null) {
            facts.put("observer_master_id", figures.observerMaster());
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
    static List<Family> of(ServerFigures figures) {
        CoreGauges gauges = new CoreGauges();
        gauges.traffic(figures.traffic());
        gauges.throttled(figures.traffic().throttled());
        gauges.database(figures);
        if (figures.leader() != null) {
            gauges.leader(figures.leader());
        }
        if (figures.syncedObservers() != null) {
            gauges.add("synced_observers", "observers that are in sync with this server", figures.syncedObservers());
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

    private void throttled(ThrottleFigures figures) {
        count(
                "matriarch_paused_connections",
                "times that reads from a client were paused by globalOutstandingLimit",
                figures.pauses());
        count("request_throttle_wait_count", "writes delayed by request_throttle_max_requests", figures.waits());
        count("throttled_ops", "requests rejected because of throttled_op_wait_time", figures.refused());
        count("stale_requests_dropped", "stale requests dropped before processing", figures.stale());
        count("large_requests_rejected", "connections closed because of largeRequestMaxBytes", figures.largeRefused());
    }

    private void database(ServerFigures figures) {
        add("znode_count", "number of znodes plus one, as ZooKeeper counts them", figures.nodeCount());
        add("watch_count", "watches registered on this server", figures.watchCount());
        add("ephemerals_count", "ephemeral znodes", figures.ephemeralCount());
        add(
                "approximate_data_size",
                "total size of all znode paths and data, in bytes",
                figures.approximateDataBytes());
        add("global_sessions", "sessions replicated to all servers", figures.sessionCount());
        add("local_sessions", "local sessions on this server", figures.localSessionCount());
        families.add(Family.counter(
                "digest_mismatches_count",
                "transactions after which the tree digest differed from the leader's",
                figures.digestMismatches()));
        // Compat: mntr has this metric in 3.4. Later releases report it only over HTTP.
        families.add(Family.counter(
                "fsync_threshold_exceed_count",
                "transaction log fsyncs that took longer than fsync.warningthresholdms",
                figures.slowForces()));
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
