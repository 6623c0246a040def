package io.matriarch.provision.check;

import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.AdminKeys;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.DiskReserve;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.server.tls.HostnameForecast;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.text.Sizes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tests a valid configuration and its data against every {@link Restriction}. */
final class LimitChecks {
    private static final LimitResult PASS = LimitResult.of(Status.PASSED);
    private static final LimitResult NOT_REACHED = LimitResult.of(Status.UNKNOWN);

    private final ServerConfig config;
    private final TrialLoad trial;
    private final ServerHeap heap;
    private final ClientLoad load;
    private final @Nullable TreeFacts tree;
    private final MemoryChecks memory;
    private final List<HostnameForecast.Mismatch> mismatches;

    LimitChecks(
            ServerConfig config,
            TrialLoad trial,
            ServerHeap heap,
            ClientLoad load,
            List<HostnameForecast.Mismatch> mismatches) {
        this.config = config;
        this.trial = trial;
        this.heap = heap;
        this.load = load;
        this.tree = trial.hasData() ? trial.tree() : null;
        this.memory = new MemoryChecks(config, heap, tree, load);
        this.mismatches = mismatches;
    }

    /** Returns the result for an invalid configuration. One error can hide others, so nothing passes. */
    static LimitResult testInvalid(Map<String, List<String>> refusals, Restriction restriction) {
        List<String> errors = refusals.get(restriction.id());
        return errors == null ? NOT_REACHED : LimitResult.ifAny(Status.REFUSED, errors);
    }

    LimitResult test(Restriction restriction) {
        if (restriction == trial.cause()) {
            return LimitResult.of(Status.REFUSED, String.valueOf(trial.start().refusal()));
        }
        return switch (restriction) {
            case DATA_PATH, MEMBERSHIP, RECONFIG_DIRECTORY, PLUGIN, IGNORED_SECURITY, MISPLACED_DATA -> PASS;
            case SECURITY_SETUP, DAMAGED_HISTORY -> trial.tree() == null ? NOT_REACHED : PASS;
            case CERTIFICATE_HOST -> certificates();
            case REPLACED_FILES -> replacedFiles();
            case VOLUME -> VolumeCheck.of(config, new RealFileSystem());
            case DIRECTORY_LOCK -> LockCheck.of(config);
            case HEAP_SIZE ->
                tree == null || (heap.loadBytes() > heap.bytes() && tree.heapBytes() > heap.bytes() / 2)
                        ? NOT_REACHED
                        : PASS;
            case TREE_SIZE -> memory.treeSize();
            case LISTING_SIZE -> memory.listingSize();
            case SESSIONS -> memory.sessions();
            case CONNECTIONS -> memory.connections();
            case WATCHES -> memory.watches();
            case CLIENT_BUFFERS -> memory.clientBuffers();
            case REPLICATION_BUFFERS -> memory.replicationBuffers();
            case SEQUENCE_COUNTER ->
                tree == null ? NOT_REACHED : LimitResult.ifAny(Status.WARNING, tree.sequenceWarnings());
            case TRANSACTION_SIZE -> transactionSize();
            case INVALID_REQUESTS -> LimitResult.unknown("depends on the clients");
            case ADMIN_ACCESS ->
                config.admin().isEnabled() && config.admin().enforcesClientAccess() ? adminAccess() : PASS;
            case ADMIN_REQUESTS -> adminListings();
            case RESTORE_SPACE ->
                config.admin().isEnabled() && config.get(AdminKeys.ADMIN_RESTORE) ? restoreSpace() : PASS;
            case PEER_RELEASE -> config.isStandalone() ? PASS : peerReleases();
            case PEER_CONNECTIONS -> peerConnections();
            case LEADER_TIMEOUT ->
                config.leadership().heartbeat().isEnabled() && !config.isStandalone() ? leaderTimeout() : PASS;
            case EMPTY_VOTER -> tree != null ? PASS : inEnsemble("without data, this server may wait for all voters");
            case DIFFERENT_DATA -> inEnsemble("run matriarch ensemble verify");
        };
    }

    private LimitResult inEnsemble(String detail) {
        return config.isStandalone() ? PASS : LimitResult.unknown(detail);
    }

    private LimitResult adminListings() {
        long limit = ReportLimit.MAX_ENTRIES;
        Long reported = load.max("Connections:", "zk_watch_count", "zk_ephemerals_count");
        if (reported == null && tree == null) {
            return LimitResult.unknown("depends on the monitoring tools");
        }
        long entries = Math.max(reported == null ? 0 : reported, tree == null ? 0 : tree.sessions());
        String detail = entries > limit
                ? "Admin commands list only " + limit + " of " + entries
                        + " sessions, connections, watches or ephemeral znodes. Use wchs, mntr or matriarch snapshot."
                : "depends on the monitoring tools";
        return new LimitResult(entries > limit ? Status.WARNING : Status.UNKNOWN, List.of(detail), entries, limit);
    }

    /** Never passes, because {@code --servers} may list only some members. */
    private LimitResult peerReleases() {
        List<String> obstacles = Release.reportedIn(load.responses()).stream()
                .flatMap(release -> Stream.ofNullable(release.obstacle()))
                .toList();
        return obstacles.isEmpty()
                ? LimitResult.unknown("run adopt on each ZooKeeper server")
                : LimitResult.ifAny(Status.EXCEEDED, obstacles);
    }

    private LimitResult leaderTimeout() {
        long limitMillis = config.leadership().heartbeat().minMillis();
        Long stallMillis = load.max("zk_max_fsynctime", "zk_max_jvm_pause_time_ms");
        String rule = "a leader that pauses for " + limitMillis + " ms can be replaced";
        return stallMillis == null || stallMillis < limitMillis
                ? LimitResult.unknown(rule)
                : LimitResult.of(
                        Status.WARNING,
                        "A server reports an fsync or a pause of " + stallMillis + " ms, and " + rule
                                + ". If that is common, raise matriarch.heartbeat.minMillis and maxMillis.");
    }

    private LimitResult certificates() {
        if (mismatches.isEmpty() && trial.cause() == Restriction.SECURITY_SETUP) {
            return NOT_REACHED;
        }
        boolean isCertain = mismatches.stream().anyMatch(HostnameForecast.Mismatch::isCertain);
        return LimitResult.ifAny(
                isCertain ? Status.EXCEEDED : Status.WARNING,
                mismatches.stream().map(HostnameForecast.Mismatch::description).toList());
    }

    private LimitResult replacedFiles() {
        DryStart.Database database = trial.start().database();
        if (database == null) {
            return NOT_REACHED;
        }
        return database.isTrusted()
                ? PASS
                : LimitResult.of(
                        Status.WARNING,
                        "This server does not vote until a leader has sent it the data. To start without data, create an empty file named initialize in "
                                + config.dataDir() + ".");
    }

    private LimitResult transactionSize() {
        long limit = config.maxTxnBytes();
        boolean isCapped = config.juteMaxBuffer() > limit;
        String detail = isCapped
                ? "Writes above " + Sizes.requiredMemory(limit)
                        + " fail, although jute.maxbuffer is larger. Split them."
                : "limit " + Sizes.requiredMemory(limit);
        return new LimitResult(isCapped ? Status.WARNING : Status.UNKNOWN, List.of(detail), null, limit);
    }

    private LimitResult adminAccess() {
        TreeFacts loaded = trial.tree();
        if (config.get(AdminKeys.TRUST_CLIENT_CA)) {
            // The operator has chosen this, so no script of a ZooKeeper installation is surprised.
            return LimitResult.of(Status.PASSED, "callers are identified by their certificates");
        } else if (loaded != null && loaded.adminDenial() != null) {
            return LimitResult.of(
                    Status.WARNING, "Some admin commands need credentials, because " + loaded.adminDenial());
        }
        return tree == null ? NOT_REACHED : LimitResult.of(Status.PASSED, "for callers that can reach the client port");
    }

    private LimitResult restoreSpace() {
        try {
            DiskReserve.require(config.dataDir(), tree == null ? 0 : tree.heapBytes());
            return memory.restoreSize();
        } catch (DiskReserve.ExceededException e) {
            return LimitResult.of(Status.WARNING, "The admin port may reject a restore. " + e.getMessage());
        }
    }

    private LimitResult peerConnections() {
        int peers = config.members().size() - 1;
        return peers <= QuorumPort.MAX_ACCEPTED
                ? PASS
                : LimitResult.of(
                        config.observers().masterPort() > 0 ? Status.UNKNOWN : Status.EXCEEDED,
                        "A leader accepts " + QuorumPort.MAX_ACCEPTED + " of the " + peers
                                + " other servers. The rest need observerMasterPort.");
    }
}
