package io.matriarch.server.metrics;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.database.Overload;
import io.matriarch.core.database.OverloadLog;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.KeeperStatus;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.QuotaTotals.Total;
import io.matriarch.core.tree.Quotas;
import io.matriarch.core.tree.SequenceCounters;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Declares the metrics that are read from the core's state, in the order in which {@code mntr} reports them (SURFACE-5.2). Metrics that
 * count events are in the registry instead; see {@link ServerMetrics}.
 */
final class CoreMetrics {
    /** Bounds the time that a scrape takes on the event loop, and the number of time series. */
    private static final int MAX_NAMESPACES = 1000;

    private final List<Family> families = new ArrayList<>();

    private CoreMetrics() {}

    /** Returns the fields that are not metrics: the version, the server state and, if known, the peer state and observer master. */
    static Map<String, Object> infoFields(StatusSnapshot status) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("version", ProcessInfo.version());
        fields.put("server_state", status.mode());
        PeerStatus core = status.core();
        if (core != null && !core.isStandalone() && !core.isReadOnly()) {
            fields.put("peer_state", core.role().name().toLowerCase(Locale.ROOT) + " - " + core.phase());
        }
        ServerId master = core != null && core.role() == PeerState.OBSERVING ? core.learnerMaster() : null;
        if (master != null) {
            fields.put("observer_master_id", master.value());
        }
        return fields;
    }

    /**
     * Returns the metrics of a server. There are none while it serves no clients.
     *
     * @param details adds the metrics of the tree's memory, quotas and sequence counters; must be null unless called on the event loop
     */
    static List<Family> families(StatusSnapshot status, @Nullable PeerInspection details) {
        PeerStatus core = status.core();
        if (core == null || !status.isAvailable()) {
            return List.of();
        }
        CoreMetrics metrics = new CoreMetrics();
        metrics.requests(status);
        metrics.database(status, core);
        metrics.learners(core);
        if (details != null) {
            metrics.memory(details);
            metrics.overload(details.memory().overload());
            metrics.gauge(
                    "matriarch_lease_wait_ms",
                    "the length of the wait for old leases after a restore, during which no session is created; otherwise 0",
                    LeaseWait.millis(details.tree()));
            metrics.gauge(
                    "matriarch_session_ephemerals_max",
                    "the largest number of ephemeral znodes that one session owns",
                    details.tree().maxEphemeralCount());
            metrics.quotas(details.tree().quotas());
            metrics.sequences(details.tree().sequences());
            metrics.counter(
                    "ttl_node_created_count",
                    "TTL znodes created",
                    details.tree().ttlNodesCreated());
            metrics.counter(
                    "ttl_node_deleted_count",
                    "TTL znodes deleted or expired",
                    details.tree().ttlNodesDeleted());
        }
        metrics.ensemble(core, status.proposals());
        metrics.keeper(core.keeper());
        return metrics.families;
    }

    private void requests(StatusSnapshot status) {
        ClientStats clients = status.clients();
        gauge("avg_latency", "average request latency, in ms", status.avgLatencyMillis());
        gauge("max_latency", "maximum request latency, in ms", status.maxLatencyMillis());
        gauge("min_latency", "minimum request latency, in ms", status.minLatencyMillis());
        gauge("packets_received", "requests received from clients", clients.received());
        gauge("packets_sent", "responses and watch events sent to clients", clients.sent());
        gauge("outstanding_requests", "client requests in flight", clients.outstanding());
        ThrottleFigures throttle = clients.throttled();

        counter(
                "matriarch_paused_connections",
                "times that reads from a client were paused by globalOutstandingLimit",
                throttle.pauses());
        counter("request_throttle_wait_count", "writes delayed by request_throttle_max_requests", throttle.waits());
        counter("throttled_ops", "requests rejected because of throttled_op_wait_time", throttle.refused());
        counter("stale_requests_dropped", "stale requests dropped before processing", throttle.stale());
        counter(
                "large_requests_rejected",
                "connections closed because of largeRequestMaxBytes",
                throttle.largeRefused());
    }

    private void database(StatusSnapshot status, PeerStatus core) {
        gauge("znode_count", "number of znodes plus one, as ZooKeeper counts them", status.nodeCount());
        gauge("watch_count", "watches registered on this server", core.watchCount());
        gauge("ephemerals_count", "ephemeral znodes", core.ephemeralCount());
        gauge("approximate_data_size", "total size of all znode paths and data, in bytes", core.approximateDataBytes());
        gauge("global_sessions", "sessions replicated to all servers", core.sessionCount());
        gauge("local_sessions", "local sessions on this server", core.localSessionCount());
        counter(
                "digest_mismatches_count",
                "transactions after which the tree digest differed from the leader's",
                core.digestMismatches());
        // Compat: mntr has this metric in 3.4. Later releases report it only over HTTP.
        counter(
                "fsync_threshold_exceed_count",
                "transaction log fsyncs that took longer than fsync.warningthresholdms",
                status.slowFsyncs());
    }

    private void learners(PeerStatus core) {
        boolean isLeader = !core.isStandalone() && core.role() == PeerState.LEADING;
        if (isLeader) {
            gauge("learners", "followers and observers connected to this leader", core.learners());
            // Compat: the name in 3.4 and 3.5, which old dashboards use.
            gauge("followers", "alias of learners", core.learners());
            gauge("synced_followers", "followers that are in sync with this leader", core.syncedFollowers());
        }
        if (isLeader || core.role() == PeerState.FOLLOWING) {
            gauge("synced_observers", "observers that are in sync with this server", core.syncedObservers());
        }
        if (isLeader) {
            gauge("outstanding_proposals", "proposals that are not yet committed", core.outstandingProposals());
            gauge("pending_syncs", "sync requests in flight", core.pendingSyncs());
        }
    }

    private void memory(PeerInspection core) {
        MemoryLimits limits = core.memory();
        HeapLedger ledger = limits.ledger();
        ledger(ledger);
        gauge(
                "matriarch_tree_heap_bytes",
                "estimated heap use of the tree",
                ledger.localBytes(core.tree().heapBytes()));
        if (limits.treeLimitBytes() != MemoryBudget.NO_LIMIT) {
            gauge(
                    "matriarch_tree_heap_limit_bytes",
                    "limit on the tree's heap use; on the leader, the highest that it and a connected quorum can hold",
                    ledger.localBytes(limits.treeLimitBytes()));
        }
    }

    private void overload(OverloadLog log) {
        List<Family.Sample> samples = new ArrayList<>();
        for (Overload cause : Overload.values()) {
            samples.add(new Family.Sample(
                    Map.of(Metrics.LABEL, OverloadCount.labelOf(cause)), new Family.Amount(log.count(cause))));
        }
        families.add(new Family(
                "matriarch_overload_events",
                Family.Type.COUNTER,
                "delays, rejections and disconnections under overload, by cause",
                samples));
        counter(
                "matriarch_tree_full_rejections",
                "writes rejected because the tree was at its limit",
                log.count(Overload.TREE_FULL));
        counter(
                "matriarch_proposal_memory_rejections",
                "writes rejected because uncommitted proposals used too much memory",
                log.count(Overload.PROPOSALS_FULL) + log.count(Overload.MULTI_TOO_LARGE));
        counter(
                "matriarch_session_limit_rejections",
                "sessions rejected because the session limit for this heap size was reached",
                log.count(Overload.SESSIONS_FULL));
    }

    private void ledger(HeapLedger ledger) {
        gauge(
                "matriarch_heap_state_bytes",
                "heap use of the tree, sessions, watches, connections, and deleted data that a snapshot holds",
                ledger.stateBytes());
        gauge(
                "matriarch_heap_watches_bytes",
                "heap use of watches and identities",
                ledger.watches().usedBytes());
        gauge(
                "matriarch_heap_connections_bytes",
                "fixed heap use of client connections",
                ledger.connections().usedBytes());
        gauge(
                "matriarch_heap_output_bytes",
                "heap use of unread responses and events",
                ledger.openOutputBytes() + ledger.hostOutputBytes());
        gauge(
                "matriarch_heap_output_limit_bytes",
                "current limit on unread responses and events",
                ledger.limitBytes(HeapLedger.Buffer.OUTPUT));
        gauge(
                "matriarch_heap_correction_bytes",
                "live heap that the server cannot account for, which lowers its limits",
                ledger.correctionBytes());
    }

    /** A namespace is a top-level znode. */
    private void quotas(Quotas quotas) {
        Map<String, Total> limits = quotas.limits().byNamespace(MAX_NAMESPACES, Keyed.OTHERS);
        Map<String, Total> usage = quotas.usage().byNamespace(MAX_NAMESPACES, Keyed.OTHERS);
        perNamespace("quota_count_limit_per_namespace", "sum of the znode count limits", limits, Total::count);
        perNamespace("quota_bytes_limit_per_namespace", "sum of the byte limits", limits, Total::bytes);
        perNamespace("quota_count_usage_per_namespace", "znodes that count toward quotas", usage, Total::count);
        perNamespace("quota_bytes_usage_per_namespace", "bytes that count toward quotas", usage, Total::bytes);
    }

    private void sequences(SequenceCounters counters) {
        gauge(
                "matriarch_sequence_counter_max",
                "highest sequence counter of any znode, or 0 if all are below 1048576; the limit is 2147483647",
                counters.max());
        gauge(
                "matriarch_sequence_counters_exhausted",
                "znodes under which sequential creates fail because no sequence number is left",
                counters.atLeast(SequenceCounters.LIMIT).size());
    }

    private void ensemble(PeerStatus core, StatusSnapshot.@Nullable ProposalSizes proposals) {
        if (!core.isStandalone()) {
            gauge(
                    "quorum_size",
                    "number of voters in the ensemble",
                    core.configuration().participants().size());
        }
        if (proposals != null) {
            gauge("last_proposal_size", "size of the last proposal, in bytes", proposals.lastBytes());
            gauge("min_proposal_size", "size of the smallest proposal, in bytes", proposals.minBytes());
            gauge("max_proposal_size", "size of the largest proposal, in bytes", proposals.maxBytes());
        }
    }

    private void keeper(KeeperStatus keeper) {
        if (keeper.isEnabled()) {
            gauge(
                    "matriarch_keeper_feature_flags",
                    "Keeper feature flags that this server announces",
                    keeper.flags().size());
            keeper.operations()
                    .forEach((name, count) -> counter(
                            "matriarch_keeper_"
                                    + name.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT) + "_requests",
                            name + " operations received, alone or as parts",
                            count));
        }
    }

    private void gauge(String name, String help, Number value) {
        families.add(Family.gauge(name, help, value));
    }

    private void counter(String name, String help, long value) {
        families.add(Family.counter(name, help, value));
    }

    private void perNamespace(String name, String help, Map<String, Total> totals, ToLongFunction<Total> value) {
        List<Family.Sample> samples = new ArrayList<>(totals.size());
        totals.forEach((namespace, total) -> samples.add(
                new Family.Sample(Map.of(Metrics.LABEL, namespace), new Family.Amount(value.applyAsLong(total)))));
        families.add(new Family(name, Family.Type.GAUGE, help + ", by top-level znode", samples));
    }
}
