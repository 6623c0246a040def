package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.storage.FileSystem;
import java.util.function.UnaryOperator;

/**
 * The server components that tests replace with broken ones, to verify that the checks detect the defects. All other code uses {@link
 * #CORRECT}.
 * @param fileSystem wraps the file system between storage and the disk
 * @param tuning changes the quorum rule and the election rules
 * @param storedReport when the host reports storage effects as durable
 * @param bias the kind of runs to generate
 * @param electionPort how hosts handle malformed frames and resend notifications
 * @param algorithm the election algorithm of all servers
 */
public record WorldParts(
        UnaryOperator<FileSystem> fileSystem,
        UnaryOperator<PeerConfig> tuning,
        StoredReport storedReport,
        Bias bias,
        ElectionPort electionPort,
        ElectionAlgorithm algorithm) {
    /** The behavior of a host's election port. */
    public enum ElectionPort {
        /** Ignores malformed frames. */
        CORRECT,
        /** Does not resend the last notification on a new connection (ZOOKEEPER-481, ZOOKEEPER-512). */
        FORGETS_LAST_WORD,
        /** Stops receiving after a malformed frame (ZOOKEEPER-3769). */
        DEAFENED_BY_MALFORMED,
        /** Crashes on a malformed frame (ZOOKEEPER-547, ZOOKEEPER-893, ZOOKEEPER-2186). */
        ENDED_BY_MALFORMED
    }

    /** When a host reports {@code Stored}. */
    public enum StoredReport {
        AFTER_FORCE,
        /** A defect: reports durability before the fsync. */
        BEFORE_FORCE
    }

    /** The kind of runs to generate. */
    public enum Bias {
        /** All kinds. */
        NONE,
        /** Ensembles of at least three Matriarch voters, without ZooKeeper servers. */
        MATRIARCH,
        /** Matriarch-only ensembles with majority quorums and without reconfiguration. */
        STATIC,
        /** Matriarch-only ensembles whose default heartbeats expire well before {@code syncLimit}. */
        HEARTBEATS,
        /** Mixed ensembles in which the only Matriarch voter has the highest id, so that it usually leads. Most have short epochs. */
        ONE_MATRIARCH,
        /** Mixed ensembles in which one voter is a ZooKeeper server. */
        ONE_ZOOKEEPER,
        /** Mixed ensembles in which most voters are ZooKeeper servers. */
        MIXED,
        /** Mixed ensembles with reconfiguration. */
        MIXED_RECONFIGURED,
        /** Mixed ensembles with observers and observer masters. */
        MIXED_OBSERVED,
        /** Mixed ensembles with local sessions and read-only mode. */
        MIXED_SESSIONS,
        /** Ensembles with hierarchical quorums (groups and weights). */
        WEIGHTED,
        /** Ensembles with observers. */
        OBSERVED,
        /** Ensembles with reconfiguration. */
        RECONFIGURED,
        /** Ensembles in which some servers synchronize learners from the log on disk, and the others send snapshots. */
        UNLIKE,
        /** Matriarch-only ensembles whose only faults are short pauses and delays. */
        QUIET,
        /** Matriarch-only ensembles whose leaders' disks hang. */
        HANGING,
        /** Matriarch-only ensembles with the default timeouts, whose leaders crash. */
        FAILOVERS,
        /** Matriarch-only ensembles with local sessions and read-only mode. */
        SESSIONS
    }

    /** Creates parts for all kinds of runs. */
    public WorldParts(
            UnaryOperator<FileSystem> fileSystem, UnaryOperator<PeerConfig> tuning, StoredReport storedReport) {
        this(fileSystem, tuning, storedReport, Bias.NONE);
    }

    public WorldParts(
            UnaryOperator<FileSystem> fileSystem,
            UnaryOperator<PeerConfig> tuning,
            StoredReport storedReport,
            Bias bias) {
        this(fileSystem, tuning, storedReport, bias, ElectionPort.CORRECT, ElectionAlgorithm.FAST);
    }

    /** Returns a copy with another bias. */
    public WorldParts withBias(Bias other) {
        return new WorldParts(fileSystem, tuning, storedReport, other, electionPort, algorithm);
    }

    /** Returns a copy with another election port behavior. */
    public WorldParts withElectionPort(ElectionPort other) {
        return new WorldParts(fileSystem, tuning, storedReport, bias, other, algorithm);
    }

    /** Returns a copy that uses a UDP election algorithm. */
    public WorldParts withDatagrams(ElectionAlgorithm other) {
        return new WorldParts(fileSystem, tuning, storedReport, Bias.SESSIONS, electionPort, other);
    }

    /** The correct components. */
    public static final WorldParts CORRECT =
            new WorldParts(UnaryOperator.identity(), UnaryOperator.identity(), StoredReport.AFTER_FORCE);
}
