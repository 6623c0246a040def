package io.matriarch.core.zab.identity;

import io.matriarch.wire.Zxid;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The properties. They read the logs and what has really happened, and never a verdict, the value of an ID or a stored admission.
 * {@link Liveness} checks those that need progress.
 *
 * <ul>
 *   <li>A leader has every acknowledged write of its history. Exceptions: The gap: a voter lost the write with its disk, and neither its
 *       quorum nor a voter that it hears knows of that disk. Such a voter and empty servers can also found a new ensemble. Sessions of a
 *       discarded history without znodes. A write whose only copy was on a lost disk.
 *   <li>No server gives up an acknowledged znode. It stays out and reports the conflict. Exception: a provisional copy gives way to
 *       another history.
 *   <li>A synchronized learner has the leader's log.
 *   <li>A roll that replaces every disk keeps the acknowledged znodes, if each voter meets a holder before the next disk is replaced.
 * </ul>
 *
 * <p>Each other exception is a {@link Limit}, which ends the run. A disk from an old VM snapshot is outside the fault model, and one test
 * shows that it can lose a write.
 */
final class GroundTruth {
    enum Property {
        /** A leader has every acknowledged write of its history, apart from the gap. */
        LEADER_HAS_WRITES,
        /** No server gives up an acknowledged znode of its history. It stays out instead. */
        HOLDER_STAYS_OUT,
        /** The same, for the worse case in which no other server has that znode. */
        LAST_HOLDER_KEEPS_WRITES,
        /** A synchronized learner has exactly the leader's log. */
        LOGS_MATCH,
        /** Servers that provably have every acknowledged write elect a leader. */
        MAJORITY_ELECTS,
        /** A server that is empty or has the leader's history can join. */
        MEMBER_JOINS,
        /** A server that stays out with an acknowledged znode reports the leader as foreign. */
        CONFLICT_IS_REPORTED,
        /** A voter that waits has the acknowledged znodes of each connected voter that could give them. */
        WAITING_VOTER_HAS_DATA,
        /** Some server has each acknowledged znode throughout a roll. */
        ROLL_KEEPS_ZNODES
    }

    private GroundTruth() {}

    /**
     * Checks an elected leader. The gap: a voter of its quorum had the missing write on a lost disk, and news of that disk has reached
     * neither the quorum nor a voter that the empty server hears. The leader then starts another history.
     */
    static void elected(ModelState state, int leader, int quorum) {
        ModelServer elected = state.server(leader);
        int missing = state.acknowledged[elected.history] & ~elected.log;
        if (elected.log == 0) {
            // A leader without data must not escape the check by founding a history.
            for (int i : ServerSets.members(quorum)) {
                missing |= state.acknowledged[state.server(i).history] & ~state.missedInGap;
            }
        }
        if (missing == 0 && !elected.hasEmptyDisk()) {
            return;
        }
        Limit excuse = limitOfElection(state, elected, quorum, missing);
        state.require(Property.LEADER_HAS_WRITES, excuse == null, excuse);
        boolean missesWrite = missing != 0;
        for (int i : ServerSets.members(quorum)) {
            ModelServer voter = state.server(i);
            // Only the leader can hold back a ZooKeeper server.
            if (!knowOfLostDisk(state, voter.isZooKeeper() ? 1 << leader : quorum, voter)) {
                // With added servers, a lost disk can leave a whole quorum empty, which looks like a new ensemble.
                boolean looksNew = voter.isWiped && state.select(quorum, ModelServer::hasEmptyDisk) == quorum;
                int excused = looksNew ? missing : missing & voter.forgotten;
                state.require(
                        Property.HOLDER_STAYS_OUT,
                        !voter.wasAdmittedAsLost || looksNew || excused == 0,
                        Limit.GAP_AFTER_A_LOST_DISK);
                state.missedInGap |= excused;
                missing &= ~excused;
            }
        }
        state.require(Property.LEADER_HAS_WRITES, missing == 0);
        state.require(Property.HOLDER_STAYS_OUT, !(missesWrite && state.isMixed), Limit.GAP_IN_A_MIX);
        state.branch(state.edit(leader));
    }

    /** The limit that explains why {@code leader} lacks the {@code missing} writes; null if there is none. */
    private static @Nullable Limit limitOfElection(ModelState state, ModelServer leader, int quorum, int missing) {
        if (missing == 0) {
            return null;
        } else if (bypassesLastVoters(state, quorum)) {
            return Limit.QUORUMS_DO_NOT_MEET;
        }
        int unexplained = missing;
        for (int i : ServerSets.members(state.select(quorum, ModelServer::isZooKeeper))) {
            ModelServer voter = state.server(i);
            if (voter.history != leader.history && (missing & ~voter.log) == 0) {
                return Limit.ZOOKEEPER_FOLLOWS_ANY_LEADER;
            } else if (leader.isZooKeeper() || !voter.hasEmptyDisk()) {
                unexplained &= ~(voter.forgotten & ~voter.log);
            }
        }
        return unexplained == 0 ? Limit.ZOOKEEPER_VOTES_WITHOUT_ITS_DISK : null;
    }

    /** Whether a server that returns with its old disk helps to form a quorum that misses a quorum of the last leader. */
    private static boolean bypassesLastVoters(ModelState state, int quorum) {
        int unrestricted = state.select(quorum, voter -> voter.wasRemoved && !voter.isUnfilled());
        return unrestricted != 0
                && 2 * Integer.bitCount(state.lastVoters & ~quorum) > Integer.bitCount(state.lastVoters);
    }

    /** Quorums that do not meet can use one epoch twice, and then one zxid for two transactions. */
    static void choosingEpoch(ModelState state, int quorum, long epoch) {
        boolean isReused = bypassesLastVoters(state, quorum)
                && state.select(state.lastVoters, voter -> voter.currentEpoch >= epoch) != 0;
        state.require(Property.LOGS_MATCH, !isReused, Limit.QUORUMS_DO_NOT_MEET);
    }

    static boolean knowOfLostDisk(ModelState state, int servers, ModelServer subject) {
        return state.select(servers, server -> ((server.knownDisks | server.heardDisks) & subject.lostDiskBits()) != 0)
                != 0;
    }

    static void admitted(ModelServer leader, ModelServer learner) {
        if (leader.hasStaleRecord) {
            return;
        }
        learner.wasAdmittedAsLost |= learner.heardDisks != 0 && leader.knownDisksOf(learner.index) == 0;
        leader.knownDisks |= learner.diskBit() | learner.heardDisks | (learner.knownDisks & learner.lostDiskBits());
        if (learner.disk > 0 && (leader.knownDisks & learner.lostDiskBits()) == 0) {
            learner.readmittedDisks |= 1 << learner.disk;
        }
    }

    /** A follower reports the admissions that it knows. */
    static void reported(ModelServer leader, ModelServer learner) {
        if (learner.history == leader.history
                && !learner.hasEmptyDisk()
                && !learner.isZooKeeper()
                && !leader.hasStaleRecord) {
            learn(leader, learner.knownDisks, learner.departures);
            forgetFormerVoters(leader);
        }
    }

    /** Adds what another server knows. A disk does not count if its server is known to have left the voters since. */
    private static void learn(ModelServer server, int knownDisks, int departures) {
        for (int shift = 0; shift < Integer.SIZE - 4; shift += 4) {
            int mask = 15 << shift;
            boolean isNews = (departures & mask) > (server.departures & mask);
            if (isNews) {
                server.departures = (server.departures & ~mask) | (departures & mask);
            }
            if ((departures & mask) == (server.departures & mask)) {
                server.knownDisks |= knownDisks & mask;
            }
        }
    }

    /** An established leader has every write on a quorum of its voters, so the disks of other servers no longer matter. */
    static void established(ModelServer leader) {
        if (leader.hasStaleRecord) {
            return;
        }
        for (int i : ServerSets.members(leader.servedVoters & ~leader.voters)) {
            leader.departures += leader.knownDisksOf(i) == 0 ? 0 : 1 << (4 * i);
        }
        leader.servedVoters = leader.voters;
        forgetFormerVoters(leader);
    }

    private static void forgetFormerVoters(ModelServer leader) {
        for (int i = 0; leader.servedVoters != 0 && 4 * i < Integer.SIZE; i++) {
            if (!ServerSets.has(leader.voters | leader.servedVoters, i)) {
                leader.knownDisks &= ~(15 << (4 * i));
            }
        }
    }

    /** A learner, or the receiver of a copy, stores what {@code source} knows. */
    static void informed(ModelServer server, ModelServer source) {
        if (!server.hasStaleRecord) {
            boolean continues = !server.hasEmptyDisk() && server.history == source.history;
            int knownDisks = server.knownDisks;
            int departures = server.departures;
            server.knownDisks = source.knownDisks;
            server.departures = source.departures;
            if (continues) {
                learn(server, knownDisks, departures);
            }
            server.servedVoters = source.servedVoters;
        }
    }

    /** An empty server can learn of its own lost disks from each connected voter. It may forget them when it restarts. */
    static void connected(ModelState state, int servers) {
        for (int i :
                ServerSets.members(state.select(servers, server -> server.isUnfilled() && !server.isZooKeeper()))) {
            ModelServer empty = state.server(i);
            for (int peer : ServerSets.members(servers & empty.voters)) {
                int news = state.server(peer).knownDisks & empty.lostDiskBits() & ~empty.heardDisks;
                if (news != 0) {
                    state.edit(i).heardDisks |= news;
                }
            }
        }
    }

    /** Whether {@code server} has znodes, and {@code other} has none of them. Each znode of the model is a top-level one. */
    static boolean isUnrelated(ModelState state, ModelServer server, ModelServer other) {
        int znodes = server.log & state.userWrites;
        return znodes != 0 && (znodes & other.log) == 0;
    }

    /** Checks a learner that refuses a snapshot. */
    static void refusing(ModelState state, ModelServer learner, ModelServer leader) {
        boolean hasNothingToLose = (learner.log & state.userWrites & state.acknowledged[learner.history]) == 0;
        state.require(
                Property.MEMBER_JOINS,
                learner.history != leader.history,
                hasNothingToLose ? Limit.FIRST_ZNODE_WAS_NOT_COMMITTED : null);
    }

    /** The limit that lets {@code learner} take another history from {@code leader}; null if its data is protected. */
    static @Nullable Limit limitOfProtection(ModelState state, ModelServer learner, ModelServer leader) {
        if (!state.isMixed || learner.history == leader.history) {
            return null;
        } else if (learner.isZooKeeper()) {
            return Limit.ZOOKEEPER_FOLLOWS_ANY_LEADER;
        } else if (leader.announced().ensemble().isKnown()) {
            boolean isProtected = learner.provenance.ensemble().isKnown() || isUnrelated(state, learner, leader);
            return isProtected ? null : Limit.MEMBER_CANNOT_COMPARE_IDS;
        } else if (!learner.isUnshared) {
            return Limit.MEMBER_CANNOT_COMPARE_IDS;
        }
        Zxid vote = leader.index == state.leader ? state.electedAt : leader.last;
        return vote.equals(learner.last) ? Limit.OTHER_HISTORY_HAS_THE_SAME_ZXID : null;
    }

    /** Checks that {@code server} may replace its log with {@code next}. Sessions and uncommitted proposals are not protected. */
    static void replacing(ModelState state, ModelServer server, ModelServer source, int next, @Nullable Limit excuse) {
        if (server.isProvisional && !server.isZooKeeper() && server.history != source.history) {
            giveUp(state, onlyCopies(state, server.index) & ~next);
        } else {
            dropping(state, server, server.log & ~next, excuse);
        }
    }

    private static void dropping(ModelState state, ModelServer server, int transactions, @Nullable Limit excuse) {
        int dropped = transactions & state.acknowledged[server.history];
        int znodes = dropped & state.userWrites;
        if (excuse == null ? znodes != 0 : dropped != 0) {
            int holders = state.select(state.all(), other -> (znodes & ~other.log) == 0);
            Property property =
                    Integer.bitCount(holders) > 1 ? Property.HOLDER_STAYS_OUT : Property.LAST_HOLDER_KEEPS_WRITES;
            state.require(property, false, excuse);
        }
    }

    /** Checks a server that discards an unused history, whose sessions may be lost, or a provisional copy. */
    static void discarding(ModelState state, ModelServer server, int connected) {
        if (!server.isProvisional) {
            dropping(state, server, server.log, null);
            giveUp(state, server.log & ~state.userWrites);
            return;
        }
        int onlyCopies = onlyCopies(state, server.index);
        if (state.select(connected, other -> other.history != server.history && (other.log & state.userWrites) != 0)
                == 0) {
            dropping(state, server, onlyCopies, null);
        }
        giveUp(state, onlyCopies);
    }

    /** Checks the loss of a disk in a roll, which may take only sessions with it. */
    static void rolling(ModelState state, int index) {
        int lost = onlyCopies(state, index) & state.acknowledged[state.server(index).history];
        state.require(Property.ROLL_KEEPS_ZNODES, (lost & state.userWrites) == 0);
        wiping(state, index);
        state.awaitingHolder |= 1 << index;
    }

    /** No rule can save a write whose only copy is on a lost disk, such as one that the server made alone. */
    static void wiping(ModelState state, int index) {
        giveUp(state, onlyCopies(state, index));
    }

    private static int onlyCopies(ModelState state, int index) {
        int onlyCopies = state.server(index).log;
        for (int i : ServerSets.members(ServerSets.without(state.all(), index))) {
            onlyCopies &= ~state.server(i).log;
        }
        return onlyCopies;
    }

    private static void giveUp(ModelState state, int lost) {
        state.acknowledged =
                Arrays.stream(state.acknowledged).map(writes -> writes & ~lost).toArray();
    }

    /** The fault model: in each configuration that a server has, only a minority has lost a disk and not served since. */
    static boolean isWithinFaultModel(ModelState state) {
        int wiped = state.select(state.all(), server -> server.isWiped);
        return state.select(state.all(), server -> !server.isQuorum(~wiped)) == 0;
    }
}
