package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.ThrottleRules;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.session.LocalSessions;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.apache.ApacheServer;
import io.matriarch.sim.check.Quorums;
import io.matriarch.sim.check.TxnBounds;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.storage.SnapshotCompression;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a run, generated from its seed before the run starts.
 * @param voters the number of participants, which have the ids 1, 2, …
 * @param hasOracle whether there are two voters and a quorum oracle
 * @param weights the voters' weights in id order, for the groups {1, 4}, {2, 5} and {3}; empty for majority quorums
 * @param observers the number of observers, whose ids follow those of the voters
 * @param observing where observers connect, and their delay before connecting
 * @param isReconfigurable whether an operator reconfigures the ensemble at random times
 * @param apache the ZooKeeper servers and their releases; the others, including at least one voter, are Matriarch
 * @param sessionRules the session settings of all Matriarch servers
 * @param sessionGrainMillis the granularity to which session expiry is rounded up
 * @param course the kind of faults, which determines the additional invariants
 * @param isUnlike whether only servers with even ids synchronize learners from their log; the in-memory window is then small
 */
record WorldPlan(
        int voters,
        int observers,
        boolean hasOracle,
        List<Long> weights,
        boolean isReconfigurable,
        ObserverConfig observing,
        int clients,
        int tickMillis,
        int initLimit,
        int syncLimit,
        int snapCount,
        long snapSizeBytes,
        StorageOptions storageOptions,
        int sessionTimeoutMillis,
        int sessionGrainMillis,
        SessionRules sessionRules,
        boolean isCoded,
        long forceNanos,
        long meanFaultNanos,
        SortedMap<Integer, ApacheRelease> apache,
        Set<Fault> faults,
        ReplicationConfig replication,
        HeartbeatConfig heartbeat,
        List<Standing> standings,
        ZnodeConfig znodes,
        boolean isUnlike,
        Course course) {
    /** The kind of faults in a run. */
    enum Course {
        /** Random faults. */
        USUAL,
        /** Only short pauses and delays ({@link QuietPlan}). */
        QUIET,
        /** Only hanging disks, mostly the leader's ({@link HangingPlan}). */
        HANGING,
        /** Only crashes of the leader, with at most one more fault, under the default timeouts ({@link FailoverPlan}). */
        FAILOVERS
    }

    /** The fine granularity of session expiry on Matriarch servers. ZooKeeper always uses ticks. */
    private static final int FINE_GRAIN_MILLIS = 10;

    private static final long MILLI = 1_000_000;
    private static final int MIXED_TICK_MILLIS = 80;
    private static final int SLOW_DIAL_MILLIS = 1_500;
    /** A biased run that allows at most this many faults uses all of them. */
    private static final int DIRECTED_FAULTS = 5;

    private static final int UNLIKE_WINDOW = 3;
    private static final Set<WorldParts.Bias> MIXED_BIASES = EnumSet.of(
            WorldParts.Bias.MIXED,
            WorldParts.Bias.ONE_MATRIARCH,
            WorldParts.Bias.MIXED_RECONFIGURED,
            WorldParts.Bias.MIXED_OBSERVED,
            WorldParts.Bias.MIXED_SESSIONS);

    private static final Set<WorldParts.Bias> UNMIXED_BIASES = EnumSet.of(
            WorldParts.Bias.STATIC,
            WorldParts.Bias.MATRIARCH,
            WorldParts.Bias.HEARTBEATS,
            WorldParts.Bias.SESSIONS,
            WorldParts.Bias.UNLIKE,
            WorldParts.Bias.RECONFIGURED);
    private static final Set<WorldParts.Bias> OBSERVED_BIASES =
            EnumSet.of(WorldParts.Bias.OBSERVED, WorldParts.Bias.MIXED_OBSERVED, WorldParts.Bias.UNLIKE);
    private static final Set<WorldParts.Bias> UNWEIGHTED_BIASES = EnumSet.of(
            WorldParts.Bias.STATIC,
            WorldParts.Bias.RECONFIGURED,
            WorldParts.Bias.MIXED_RECONFIGURED,
            WorldParts.Bias.UNLIKE,
            WorldParts.Bias.HEARTBEATS,
            WorldParts.Bias.ONE_MATRIARCH,
            WorldParts.Bias.ONE_ZOOKEEPER);
    /** The biases for uncommitted tails. A snapshot would replace the tail without truncating or replaying it. */
    private static final Set<WorldParts.Bias> DIFF_BIASES =
            EnumSet.of(WorldParts.Bias.MATRIARCH, WorldParts.Bias.ONE_MATRIARCH, WorldParts.Bias.ONE_ZOOKEEPER);

    private static final int[] SIZES = {1, 3, 5};

    static WorldPlan draw(RandomSource random, Set<Fault> allowed, WorldParts.Bias bias) {
        int tickMillis = (int) random.between(4, 20) * (bias == WorldParts.Bias.HEARTBEATS ? 50 : 10);
        int drawn =
                SIZES[random.weighted(bias == WorldParts.Bias.NONE ? 1 : 0, bias == WorldParts.Bias.UNLIKE ? 2 : 6, 3)];
        boolean hasOracle = bias == WorldParts.Bias.NONE
                && drawn == 3
                && random.fork("oracle").hits(0.15);
        int voters = hasOracle ? 2 : drawn;
        int observers = voters > 1 ? drawObservers(random.fork("observers"), bias) : 0;
        SortedMap<Integer, ApacheRelease> apache =
                hasOracle ? new TreeMap<>() : drawApache(random.fork("apache"), voters, observers, bias);
        if (!apache.isEmpty()) {
            tickMillis = 2 * tickMillis + MIXED_TICK_MILLIS; // ZooKeeper's delays are constants of 100 to 1000 ms
        }
        List<Long> weights = hasOracle || UNWEIGHTED_BIASES.contains(bias)
                ? List.of()
                : drawWeights(random.fork("weights"), voters, bias);
        boolean isReconfigurable =
                voters > 2 && weights.isEmpty() && drawReconfigurable(random, !apache.isEmpty(), bias);
        ReplicationConfig replication = drawReplication(
                        random.fork("replication"), !apache.isEmpty(), mayEndEpochs(apache.keySet(), weights), bias)
                .withMaxTxnBytes(drawMaxTxnBytes(random.fork("limit"), isReconfigurable));
        WorldPlan plan = new WorldPlan(
                voters,
                observers,
                hasOracle,
                weights,
                isReconfigurable,
                drawObserving(random.fork("observing"), isReconfigurable, replication, bias),
                (int) random.between(bias == WorldParts.Bias.NONE ? 1 : 2, 5),
                tickMillis,
                Math.max((int) random.between(5, 10), leastInitLimit(apache, tickMillis)),
                (int) random.between(3, 6),
                random.hits(0.5) ? 100_000 : (int) random.between(10, 300),
                random.fork("size").hits(0.3) ? random.fork("bytes").between(2, 64) * 1024 : 0,
                drawFiles(random.pick(List.of(0L, 4096L, 16384L)), random.fork("files"), bias),
                drawSessionTicks(random, bias) * tickMillis,
                random.fork("grain").hits(0.5) ? FINE_GRAIN_MILLIS : tickMillis,
                voters > 1 ? drawSessionRules(random.fork("sessions"), !apache.isEmpty(), bias) : SessionRules.DEFAULT,
                random.hits(0.3),
                drawForceNanos(random, bias),
                random.between(100, 2500) * MILLI,
                apache,
                drawFaults(random, allowed, bias),
                replication,
                hasOracle ? HeartbeatConfig.OFF : drawHeartbeat(random.fork("heartbeat"), bias),
                drawStandings(random.fork("standings"), voters + observers),
                drawZnodes(random.fork("times to live"), !apache.isEmpty())
                        .withKeeper(random.fork("keeper").hits(0.2)),
                bias == WorldParts.Bias.UNLIKE || random.fork("unlike").hits(0.06),
                Course.USUAL);
        RandomSource quiet = random.fork("quiet");
        boolean isQuiet = bias == WorldParts.Bias.QUIET || (bias == WorldParts.Bias.NONE && quiet.hits(0.04));
        if (isQuiet && voters > 1) {
            return QuietPlan.of(plan, quiet);
        }
        boolean mayFailOver = bias == WorldParts.Bias.NONE && allowed.size() == Fault.values().length;
        if (voters > 2
                && (bias == WorldParts.Bias.FAILOVERS
                        || (mayFailOver && random.fork("failovers").hits(0.1)))) {
            return FailoverPlan.of(plan);
        }
        RandomSource hanging = random.fork("hanging");
        boolean mayHang = bias == WorldParts.Bias.NONE && !allowed.isEmpty();
        boolean isHanging = bias == WorldParts.Bias.HANGING || (mayHang && hanging.hits(0.04));
        return isHanging && voters > 2 ? HangingPlan.of(plan, hanging) : plan;
    }

    /**
     * Enables reconfiguration in 40% of the ensembles with majority quorums. Mixed ensembles use a separate random stream, and only with
     * some biases.
     */
    private static boolean drawReconfigurable(RandomSource random, boolean isMixed, WorldParts.Bias bias) {
        return switch (bias) {
            case RECONFIGURED -> !isMixed;
            case STATIC, UNLIKE, HEARTBEATS -> false;
            case MIXED_RECONFIGURED -> true;
            case NONE, MIXED_OBSERVED, MIXED_SESSIONS ->
                random.fork(isMixed ? "reconfigurable too" : "reconfigurable").hits(0.4);
            default -> !isMixed && random.fork("reconfigurable").hits(0.4);
        };
    }

    /** Only a ZooKeeper follower with a fast disk acknowledges proposals before NEWLEADER (ZAB-D5). */
    private static long drawForceNanos(RandomSource random, WorldParts.Bias bias) {
        long nanos = random.pick(List.of(MILLI / 10, MILLI, 3 * MILLI, 10 * MILLI));
        return bias == WorldParts.Bias.ONE_MATRIARCH && random.hits(0.75) ? MILLI / 10 : nanos;
    }

    /** Multiples of four select slow readers and sliced reads; see {@link #hasSlowReaders} and {@link #workBudget}. */
    private static int drawSessionTicks(RandomSource random, WorldParts.Bias bias) {
        int ticks = (int) random.between(4, 20);
        return bias == WorldParts.Bias.SESSIONS && ticks % 4 != 3 ? ticks / 4 * 4 : ticks;
    }

    /** A 3.5.10 follower waits one second before it reconnects, and its leader must still be waiting then (seed 12004345). */
    private static int leastInitLimit(SortedMap<Integer, ApacheRelease> apache, int tickMillis) {
        boolean hasSlowDiallers = apache.containsValue(ApacheRelease.R3_5_10);
        return hasSlowDiallers ? SLOW_DIAL_MILLIS / tickMillis + 1 : 0;
    }

    /**
     * Returns whether short epochs are possible. They can livelock two ZooKeeper servers with zero weight (seed 20014683). One sends its
     * vote only after a period of silence, which the other prevents by looking again at the end of each epoch. Neither vote beats the other
     * (ELECTION-3.3).
     */
    private static boolean mayEndEpochs(Set<Integer> apache, List<Long> weights) {
        return apache.stream()
                        .filter(sid -> sid <= weights.size() && weights.get(sid - 1) == 0)
                        .count()
                < 2;
    }

    /** Enables TTL znodes in a quarter of the Matriarch-only runs. The ZooKeeper model does not support them. */
    private static ZnodeConfig drawZnodes(RandomSource random, boolean isMixed) {
        if (isMixed || !random.hits(0.25)) {
            return ZnodeConfig.DEFAULT;
        }
        int perMinute = random.pick(List.of(600, 10_000, 100_000));
        return ZnodeConfig.DEFAULT
                .withTtl(true)
                .withRemoval(new ZnodeConfig.Removal(random.between(50, 500), perMinute, 0));
    }

    /** Assigns leader priorities in about a third of the runs. */
    private static List<Standing> drawStandings(RandomSource random, int servers) {
        boolean isDrawn = random.hits(0.3);
        return IntStream.range(0, servers)
                .mapToObj(i -> isDrawn ? new Standing(random.below(3), random.hits(0.7)) : Standing.DEFAULT)
                .toList();
    }

    /**
     * Returns whether this server may remain the leader. Without ZooKeeper servers, it must have the highest priority. With them, a server
     * that must not lead gives way to a majority that may.
     */
    boolean isPreferred(int sid) {
        if (isReconfigurable || !weights.isEmpty()) {
            return true;
        } else if (apache.isEmpty()) {
            return IntStream.rangeClosed(1, voters).allMatch(other -> rankOf(other) <= rankOf(sid));
        }
        return mayLead(sid)
                || IntStream.rangeClosed(1, voters).filter(this::mayLead).count() <= voters / 2;
    }

    private boolean mayLead(int sid) {
        return apache.containsKey(sid) || standings.get(sid - 1).stands();
    }

    private int rankOf(int sid) {
        Standing standing = standings.get(sid - 1);
        return standing.stands() ? standing.priority() : -1;
    }

    /**
     * Chooses the default heartbeats, none, or timeouts so low that pauses and slow disks exceed them. With an oracle, a server always
     * disables heartbeats: the oracle decides which server may lead, and a leader that both servers elected does not learn that decision.
     */
    private static HeartbeatConfig drawHeartbeat(RandomSource random, WorldParts.Bias bias) {
        if (bias == WorldParts.Bias.HEARTBEATS) {
            return HeartbeatConfig.DEFAULT;
        }
        if (random.hits(0.4)) {
            return random.hits(0.5) ? HeartbeatConfig.DEFAULT : HeartbeatConfig.OFF;
        }
        int minMillis = (int) random.between(20, 200);
        return new HeartbeatConfig(minMillis, minMillis + (int) random.between(0, 400));
    }

    /**
     * Chooses the replication settings. In-memory windows are often short, so that learners are synchronized from disk; that is sometimes
     * disabled or limited by size. Epochs can be short. They end with a rollover on the existing connections, or with an election if too
     * few followers support rollover. Snapshots have one piece or many.
     */
    private static ReplicationConfig drawReplication(
            RandomSource random, boolean isMixed, boolean mayEndEpochs, WorldParts.Bias bias) {
        // In a fifth of the ensembles, a learner that missed more than a few transactions gets a snapshot.
        boolean prefersDiffs = DIFF_BIASES.contains(bias);
        boolean isForgetful = random.hits(prefersDiffs ? 0.05 : 0.2);
        int most = isForgetful ? 3 : 40;
        int windowEntries = !isForgetful && random.hits(prefersDiffs ? 0.8 : 0.3)
                ? ReplicationConfig.DEFAULT.windowEntries()
                : (int) random.between(1, most);
        // ZooKeeper learners are disconnected at the end of an epoch, so an epoch must outlast their election.
        long leastIds = isMixed ? 200 : 10;
        boolean isShort = bias == WorldParts.Bias.ONE_MATRIARCH;
        long drawnEnd = random.hits(isShort ? 0.2 : 0.5)
                ? ReplicationConfig.DEFAULT.rollOverAt()
                : random.between(leastIds, isShort ? leastIds + 20 : 400);
        long rollOverAt = mayEndEpochs ? drawnEnd : ReplicationConfig.DEFAULT.rollOverAt();
        double sizeFactor = isForgetful ? -1.0 : random.pick(List.of(0.0, 0.0, 0.33, -1.0));
        long usualEnd = ReplicationConfig.DEFAULT.lastCounter();
        boolean isEndNear = rollOverAt != ReplicationConfig.DEFAULT.rollOverAt() && random.hits(isShort ? 1 : 0.5);
        long lastCounter = isEndNear ? rollOverAt + random.between(20, isShort ? 30 : 200) : usualEnd;
        int maxTxnBytes = ReplicationConfig.DEFAULT.maxTxnBytes();
        int drawnBytes = random.hits(0.5) ? ReplicationConfig.DEFAULT.pieceBytes() : (int) random.between(1, 800);
        // A learner that is receiving a snapshot is disconnected at or soon after the end of an epoch, so the epoch
        // must outlast the transfer.
        boolean hasShortEpochs = rollOverAt != ReplicationConfig.DEFAULT.rollOverAt();
        int pieceBytes = hasShortEpochs ? ReplicationConfig.DEFAULT.pieceBytes() : drawnBytes;
        return new ReplicationConfig(true, windowEntries, sizeFactor, maxTxnBytes, pieceBytes, rollOverAt, lastCounter);
    }

    /**
     * Chooses the transaction size limit. It is sometimes so low that large values and multis are rejected, and closeSession omits its
     * ephemeral paths. A configuration always fits.
     */
    private static int drawMaxTxnBytes(RandomSource random, boolean isReconfigurable) {
        int least = isReconfigurable ? 1_000 : 128;
        return random.hits(0.3) ? (int) random.between(least, least + 400) : ReplicationConfig.DEFAULT.maxTxnBytes();
    }

    private static int drawObservers(RandomSource random, WorldParts.Bias bias) {
        return OBSERVED_BIASES.contains(bias) ? random.weighted(0, 3, 1) : random.weighted(6, 3, 1);
    }

    /**
     * Makes a third of the ensembles mixed, with one or several ZooKeeper releases. At least one voter is Matriarch, to serve the clients.
     */
    private static SortedMap<Integer, ApacheRelease> drawApache(
            RandomSource random, int voters, int observers, WorldParts.Bias bias) {
        SortedMap<Integer, ApacheRelease> apache = new TreeMap<>();
        boolean isMixed = MIXED_BIASES.contains(bias);
        if (bias == WorldParts.Bias.ONE_ZOOKEEPER) {
            apache.put(1 + random.below(voters), random.pick(List.of(ApacheRelease.values())));
            return apache;
        }
        if (voters == 1 || UNMIXED_BIASES.contains(bias) || !random.hits(isMixed ? 1 : 0.33)) {
            return apache;
        }
        List<Integer> sids = new ArrayList<>();
        for (int sid = 1; sid <= voters + observers; sid++) {
            sids.add(sid);
        }
        sids.remove(bias == WorldParts.Bias.ONE_MATRIARCH ? voters - 1 : random.below(voters));
        ApacheRelease release = random.pick(List.of(ApacheRelease.values()));
        boolean isOfOne = random.hits(0.5);
        if (bias == WorldParts.Bias.ONE_MATRIARCH && random.hits(0.7)) {
            // These releases have most of the known defects in synchronization (ZAB-8.4).
            sids.forEach(sid -> apache.put(sid, ApacheRelease.R3_6_TO_3_8_4));
            return apache;
        }
        double share = isMixed ? 0.9 : random.pick(List.of(0.3, 0.6, 1.0));
        for (int sid : sids) {
            if (random.hits(share)) {
                apache.put(sid, isOfOne ? release : random.pick(List.of(ApacheRelease.values())));
            }
        }
        return apache;
    }

    /** Returns whether this is a Matriarch observer that stops logging transactions once it is synchronized. */
    boolean keepsInMemory(int sid) {
        return sid > voters && releaseOf(sid) == null && !observing.isLogging();
    }

    /**
     * Returns whether this is a ZooKeeper observer that needs most of a short epoch to find an observer master again. Under load, two of
     * them can take turns forever (seed 58103049), so they must serve only once the clients are idle.
     */
    boolean rejoinsInEveryEpoch(int sid) {
        return sid > voters
                && releaseOf(sid) != null
                && observing.isServed()
                && replication.rollOverAt() != ReplicationConfig.DEFAULT.rollOverAt();
    }

    /** Returns the ZooKeeper release of a server, or null for Matriarch. */
    @Nullable
    ApacheRelease releaseOf(int sid) {
        return apache.get(sid);
    }

    /** Returns the server's kind for the coverage counters. */
    String kindOf(int sid) {
        ApacheRelease release = releaseOf(sid);
        return release == null ? "Matriarch" : release.name();
    }

    /** Returns the configuration of a modeled ZooKeeper server. */
    ApacheServer.Setup apacheSetup(int sid, ApacheRelease release) {
        int commitLogCount = snapCount > 300 ? 500 : snapCount;
        boolean hasClient = clients > 0
                && clients % 2 == 0; // only in some runs, because its writes prevent other situations from occurring
        return new ApacheServer.Setup(
                sid,
                release,
                quorums(),
                configuration(),
                isReconfigurable,
                tickMillis,
                initLimit,
                syncLimit,
                commitLogCount,
                hasObserverPort(release),
                hasClient,
                sessionRules,
                sessionTimeoutMillis);
    }

    /**
     * Returns whether a ZooKeeper server sets {@code observerMasterPort}. ZooKeeper observers then connect only to followers. At least two
     * voters must therefore support observers at all times, so that one is a follower whichever server leads.
     */
    private boolean hasObserverPort(ApacheRelease release) {
        if (!observing.isServed() || !release.servesObservers()) {
            return false;
        }
        Set<Integer> serving = new TreeSet<>();
        for (int sid = 1; sid <= servers(); sid++) {
            ApacheRelease other = releaseOf(sid);
            if (other == null || other.servesObservers()) {
                serving.add(sid);
            }
        }
        return isReconfigurable
                ? serving.size() == servers()
                : serving.stream().filter(sid -> sid <= voters).count() >= 2;
    }

    /** Enables local sessions in 40% of the Matriarch-only ensembles, and in 10% of the mixed ones, using a separate random stream. */
    private static SessionRules drawSessionRules(RandomSource random, boolean isMixed, WorldParts.Bias bias) {
        if (bias == WorldParts.Bias.SESSIONS || bias == WorldParts.Bias.MIXED_SESSIONS) {
            return new SessionRules(true, true, true);
        }
        boolean hasLocal = random.hits(0.4) && (!isMixed || random.fork("mixed").hits(0.25));
        return new SessionRules(hasLocal, random.hits(0.75), random.hits(0.4));
    }

    /** Returns the transaction size limits. ZooKeeper leaders have none (ZAB-D16). */
    TxnBounds txnBounds() {
        int limitBytes = replication.maxTxnBytes();
        return new TxnBounds(limitBytes, apache.isEmpty() ? limitBytes : Integer.MAX_VALUE);
    }

    /**
     * Returns the longest time that a connection needs to drain a snapshot piece or responses. Runs with small pieces have slower
     * connections.
     */
    long takingNanos() {
        boolean hasSmallPieces = replication.pieceBytes() < ReplicationConfig.DEFAULT.pieceBytes();
        return hasSmallPieces || hasSlowReaders() ? 4 * MILLI : MILLI / 50;
    }

    /** Returns true for half of the runs, in which clients read more slowly than they send and servers have small client buffers. */
    boolean hasSlowReaders() {
        return sessionTimeoutMillis / tickMillis % 2 == 0;
    }

    /** Uses hierarchical quorums in a quarter of the ensembles. Server 1 has a nonzero weight, so that a quorum exists. */
    private static List<Long> drawWeights(RandomSource random, int voters, WorldParts.Bias bias) {
        List<Long> weights = new ArrayList<>();
        if (voters > 1 && random.hits(bias == WorldParts.Bias.WEIGHTED ? 1 : 0.25)) {
            for (int sid = 1; sid <= voters; sid++) {
                weights.add(sid == 1 ? 1 : random.between(0, 2));
            }
        }
        return weights;
    }

    /** Chooses the storage options. Log files are often small, and each of the two compression formats is used in a third of the runs. */
    private static StorageOptions drawFiles(long preAllocBytes, RandomSource random, WorldParts.Bias bias) {
        return StorageOptions.in(HostStorage.DATA_DIRECTORY)
                .withPreAllocBytes(preAllocBytes)
                .withCopyLimitBytes(0) // so that short runs rotate copies too
                .withCreatesDatabase(random.hits(0.5) || bias == WorldParts.Bias.MATRIARCH)
                .withMaxLogFileBytes(random.hits(0.3) ? random.between(1, 64) * 1024 : 0)
                .withCompression(random.pick(List.of(SnapshotCompression.values())));
    }

    /**
     * Chooses the observer settings. Half of the runs use observer masters. A follower's buffer can be so small that observers must retry,
     * unless snapshots are so slow that they would retry forever. Without reconfiguration, observers sometimes keep transactions only in
     * memory.
     */
    private static ObserverConfig drawObserving(
            RandomSource random, boolean isReconfigurable, ReplicationConfig replication, WorldParts.Bias bias) {
        ObserverConfig usual = ObserverConfig.DEFAULT;
        boolean areSnapshotsSlow = replication.pieceBytes() < ReplicationConfig.DEFAULT.pieceBytes();
        return new ObserverConfig(
                random.hits(bias == WorldParts.Bias.MIXED_OBSERVED ? 1 : 0.5),
                random.hits(0.3) && !areSnapshotsSlow ? 10_000 : usual.heldBackBytes(),
                random.hits(0.3) ? 1 : usual.maxSnapSyncs(),
                random.hits(0.3) ? 1 : usual.maxDiffSyncs(),
                random.hits(0.3) ? 50 : 0,
                random.hits(0.3) ? 200 : 0,
                isReconfigurable || !random.hits(0.4));
    }

    /** The group of a server: 1, 2 or 3, which is also the id of its first member. */
    private static int groupOf(int sid) {
        return (sid - 1) % 3 + 1;
    }

    /** Returns the quorum groups for the core, or null for majority quorums. */
    private @Nullable QuorumGroups groups() {
        if (weights.isEmpty()) {
            return null;
        }
        SortedMap<Long, Set<ServerId>> groups = new TreeMap<>();
        SortedMap<ServerId, Long> bySid = new TreeMap<>();
        for (int sid = 1; sid <= voters; sid++) {
            groups.computeIfAbsent((long) groupOf(sid), group -> new TreeSet<>())
                    .add(new ServerId(sid));
            bySid.put(new ServerId(sid), weights.get(sid - 1));
        }
        return new QuorumGroups(groups, bySid);
    }

    /** Returns the quorum rule for the checks. */
    Quorums quorums() {
        if (weights.isEmpty()) {
            return Quorums.majorityOf(voters);
        }
        Map<Integer, List<Integer>> groups = new TreeMap<>();
        for (int sid = 1; sid <= voters; sid++) {
            List<Integer> group = groups.computeIfAbsent(groupOf(sid), number -> new ArrayList<>());
            group.addAll(Collections.nCopies(weights.get(sid - 1).intValue(), sid));
        }
        return new Quorums(
                IntStream.rangeClosed(1, voters).boxed().toList(),
                groups.values().stream().filter(group -> !group.isEmpty()).toList(),
                sid -> false);
    }

    /** Returns the name of a rare fault's separate random stream, or null. Separate streams leave runs without that fault unchanged. */
    private static @Nullable String streamOfRare(Fault fault) {
        return switch (fault) {
            case CUT_SNAPSHOT -> "cut";
            case CUT_TRUNCATION -> "cut truncation";
            case LOG_GAP, ABANDONED_CANDIDATE, BUSY_TRANSFER, BUSY_RECONNECT, QUORUM_LOSS, BURST -> fault.name();
            case STRANGERS -> "strangers";
            case FORSAKEN_LEADER -> "forsaken";
            case SLOW_PROCESSORS -> "slow processors";
            case CORRUPTION -> "corruption";
            case LOST_FILE -> "lost file";
            case FOREIGN_HISTORY -> "foreign history";
            default -> null;
        };
    }

    private static Set<Fault> drawFaults(RandomSource random, Set<Fault> allowed, WorldParts.Bias bias) {
        boolean isDirected = bias != WorldParts.Bias.NONE && allowed.size() <= DIRECTED_FAULTS;
        double share = isDirected ? 1 : random.pick(List.of(0.15, 0.4, 0.7));
        Set<Fault> drawn = EnumSet.noneOf(Fault.class);
        for (Fault fault : Fault.values()) {
            String rare = streamOfRare(fault);
            boolean isDrawn =
                    rare == null ? random.hits(share) : random.fork(rare).hits(isDirected ? 1 : 0.1);
            if (isDrawn && allowed.contains(fault)) {
                drawn.add(fault);
            }
        }
        return drawn;
    }

    int servers() {
        return voters + observers;
    }

    /** Returns the initial configuration. */
    Configuration configuration() {
        if (servers() == 1) {
            return Configuration.standalone(new ServerId(1));
        }
        List<Member> members = new ArrayList<>();
        for (int sid = 1; sid <= servers(); sid++) {
            MemberAddress address = new MemberAddress("10.0.0." + sid, 2888, 3888);
            members.add(Member.at(new ServerId(sid), sid <= voters, address));
        }
        return Configuration.of(0, members, groups());
    }

    private ReplicationConfig replicationOf(int sid) {
        return isUnlike ? replication.withWindow(UNLIKE_WINDOW, sid % 2 == 0 ? 0 : -1) : replication;
    }

    /**
     * Returns whether the server has {@code matriarch.conditionalCommits}. A quarter of the drawn runs have it nowhere, and a quarter on
     * every other server. Scripted runs have the default.
     */
    private boolean hasConditionalCommits(int sid) {
        long variant = meanFaultNanos / MILLI % 4;
        return variant > 1 || (variant == 1 && sid % 2 == 1);
    }

    /**
     * A third of the runs without ZooKeeper servers are in the middle of a change of the session secret, and a third generate one. Scripted
     * runs have none.
     */
    private SessionPasswords passwordsOf(int sid) {
        long variant = apache.isEmpty() ? meanFaultNanos / MILLI % 3 : 0;
        if (variant == 0) {
            return SessionPasswords.DERIVABLE;
        } else if (variant == 2) {
            return SessionPasswords.generated(
                    ByteBuffer.allocate(EnsembleSecret.VALUE_BYTES).putInt(sid).array());
        }
        return new SessionPasswords(sid % 2 == 0 ? List.of("new", "old") : List.of("old", "new"));
    }

    /** Returns the expected content of /zookeeper/config on every server. */
    String configText() {
        return configuration().text();
    }

    static boolean isStandalone(int sid, Configuration members) {
        return members.equals(Configuration.standalone(new ServerId(sid)));
    }

    /** Returns the settings with which server {@code sid} starts, given these configurations. */
    PeerConfig configOf(int sid, Configuration committed, Configuration lastSeen) {
        boolean isStandalone = isStandalone(sid, committed);
        Limits limits = Limits.ofTicks(tickMillis, initLimit, syncLimit)
                .withHeartbeat(heartbeat)
                .withSessionGrain(sessionGrainMillis);
        ClientServiceConfig clients = ClientServiceConfig.of(
                        new ServerId(sid), tickMillis, 2 * tickMillis, 20 * tickMillis)
                .withAccess(isReconfigurable ? Operator.DIGEST : null, znodes)
                .withPasswords(passwordsOf(sid))
                .withBounds(clientQueueLimits())
                .withSessions(isStandalone ? SessionRules.DEFAULT : sessionRules, LocalSessions.MAX_SESSIONS);
        return new PeerConfig(new ServerId(sid), committed, lastSeen, limits)
                .clients(clients)
                .reconfig(new ReconfigRules(isReconfigurable, isStandalone, 2))
                .snapshots(snapCount, snapSizeBytes)
                .hasOracle(hasOracle)
                .observers(observing)
                .replication(replicationOf(sid))
                .conditionalCommits(hasConditionalCommits(sid))
                .replicationBytes(replicationBytes())
                .standing(standings.get(sid - 1));
    }

    /**
     * Returns the limits for client queues. With slow readers they are so low that a few requests or responses reach them. Only a third of
     * those runs also throttle writes. With few writes in flight, no log falls far behind the others, and most runs are meant to test that
     * case.
     */
    private ClientQueueLimits clientQueueLimits() {
        if (!hasSlowReaders()) {
            return ClientQueueLimits.DEFAULT.withWork(workBudget());
        }
        ClientQueueLimits low = new ClientQueueLimits(4, 1_000, 12, 2_000, 300, 900).withWork(workBudget());
        return sessionTimeoutMillis / tickMillis % 3 == 0
                ? low.withThrottle(12, new ThrottleRules(3, 0, false, -1, 0))
                : low;
    }

    /** In a third of the runs with random faults, a second tree does not fit, and a few transactions fill the log tail. */
    private long replicationBytes() {
        return course == Course.USUAL && snapCount % 3 == 0 ? 6_000 : 0;
    }

    /** In half of the runs, a turn visits one znode, and turns are so far apart that writes and faults happen during a sliced read. */
    private WorkBudget workBudget() {
        return sessionTimeoutMillis / tickMillis % 4 < 2 ? new WorkBudget(1, 2_000_000) : WorkBudget.DEFAULT;
    }

    /** Removes the features that the algorithm does not support. UDP elections need a fixed set of Matriarch voters. */
    WorldPlan fittedTo(ElectionAlgorithm algorithm) {
        if (!algorithm.isOverDatagrams()) {
            return this;
        }
        return new WorldPlan(
                voters,
                0,
                false,
                List.of(),
                false,
                observing,
                clients,
                tickMillis,
                initLimit,
                syncLimit,
                snapCount,
                snapSizeBytes,
                storageOptions,
                sessionTimeoutMillis,
                sessionGrainMillis,
                sessionRules,
                isCoded,
                forceNanos,
                meanFaultNanos,
                new TreeMap<>(),
                faults,
                replication,
                heartbeat,
                standings,
                znodes,
                isUnlike,
                Course.USUAL);
    }
}
