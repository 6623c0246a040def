package io.matriarch.core.zab.identity;

import java.util.Arrays;

/**
 * The properties. They read the logs and what has really happened, and never a verdict, an ID or a stored admission.
 *
 * <ul>
 *   <li>A leader has every acknowledged write of its history. Exceptions: The gap: a voter lost the write with its disk, and neither its
 *       quorum nor a voter that it hears knows of that disk. Such a voter and empty servers can also found a new ensemble. Sessions of a
 *       discarded history without znodes. A write whose only copy was on a lost disk.
 *   <li>No server gives up an acknowledged znode. It stays out and reports the conflict.
 *   <li>A synchronized learner has the leader's log.
 *   <li>A majority that provably has every write elects a leader, and members can join it. Exceptions: A replacement disk was taken for a
 *       first one, and the servers know of both. After a crash during a change of ID, a new voter may wait like one that lost its disk.
 * </ul>
 *
 * <p>A disk from an old VM snapshot is outside the fault model, and one test shows that it can lose a write.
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
        CONFLICT_IS_REPORTED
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
        for (int i : ServerSets.members(quorum)) {
            ModelServer voter = state.server(i);
            if (!knowOfLostDisk(state, quorum, voter)) {
                // With added servers, a lost disk can leave a whole quorum empty, which looks like a new ensemble.
                boolean looksNew = voter.isWiped && state.select(quorum, ModelServer::hasEmptyDisk) == quorum;
                int excused = looksNew ? missing : missing & voter.forgotten;
                state.missedInGap |= excused;
                missing &= ~excused;
            }
        }
        state.require(Property.LEADER_HAS_WRITES, missing == 0);
        state.branch(state.edit(leader));
    }

    private static boolean knowOfLostDisk(ModelState state, int servers, ModelServer subject) {
        return state.select(servers, server -> (server.knownDisks & subject.lostDiskBits()) != 0) != 0;
    }

    static void admitted(ModelServer leader, ModelServer learner) {
        leader.knownDisks |= learner.diskBit() | (learner.knownDisks & learner.lostDiskBits());
        if (learner.disk > 0 && (leader.knownDisks & learner.lostDiskBits()) == 0) {
            learner.readmittedDisks |= 1 << learner.disk;
        }
    }

    /** An empty server can learn of its own lost disks from each connected voter. It may forget them when it restarts. */
    static void connected(ModelState state, int servers) {
        for (int i : ServerSets.members(state.select(servers, ModelServer::hasEmptyDisk))) {
            ModelServer empty = state.server(i);
            for (int peer : ServerSets.members(servers & empty.voters)) {
                int news = state.server(peer).knownDisks & empty.lostDiskBits() & ~empty.knownDisks;
                if (news != 0) {
                    state.edit(i).knownDisks |= news;
                }
            }
        }
    }

    /** Checks that {@code server} may replace its log with {@code next}. Sessions and uncommitted proposals are not protected. */
    static void replacing(ModelState state, ModelServer server, int next) {
        int dropped = server.log & ~next & state.acknowledged[server.history];
        int znodes = dropped & state.userWrites;
        if (znodes != 0) {
            int holders = state.select(state.all(), other -> (znodes & ~other.log) == 0);
            state.require(
                    Integer.bitCount(holders) > 1 ? Property.HOLDER_STAYS_OUT : Property.LAST_HOLDER_KEEPS_WRITES,
                    false);
        }
    }

    /** Checks a server that discards an unused history. Its sessions may be lost. */
    static void discarding(ModelState state, ModelServer server) {
        replacing(state, server, 0);
        giveUp(state, server.log & ~state.userWrites);
    }

    /** No rule can save a write whose only copy is on a lost disk, such as one that the server made alone. */
    static void wiping(ModelState state, int index) {
        int onlyCopies = state.server(index).log;
        for (int i : ServerSets.members(ServerSets.without(state.all(), index))) {
            onlyCopies &= ~state.server(i).log;
        }
        giveUp(state, onlyCopies);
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

    /** Whether the {@code connected} servers must elect a leader. {@code formerVoters} may have committed writes among themselves. */
    static boolean mustElect(ModelState state, int connected, int formerVoters) {
        int filled = state.select(connected, server -> !server.hasEmptyDisk());
        // That includes the gap, in which the servers must serve.
        int seemNew = state.select(
                connected & ~filled, server -> !state.hasLostRecord && !knowOfLostDisk(state, connected, server));
        if (filled == 0) {
            return state.select(connected, server -> !server.isQuorum(seemNew)) == 0;
        }
        for (int i : ServerSets.members(filled)) {
            ModelServer member = state.server(i);
            int witnesses = state.select(filled, other -> other.history == member.history);
            if (!member.isQuorum(connected) || !agreeOnDisks(state, witnesses)) {
                continue;
            } else if (member.isQuorum(witnesses)
                    || state.select(connected & ~witnesses, other -> !isPrefix(other, member)) == 0) {
                return true;
            }
            int intact = witnesses | seemNew;
            boolean isEveryoneHere = (member.voters & ~connected) == 0;
            boolean coversFormer = formerVoters == member.voters
                    || 2 * Integer.bitCount(witnesses & formerVoters) >= Integer.bitCount(formerVoters);
            boolean coversCurrent = member.isQuorum(intact) || !member.isQuorum(~witnesses);
            if (witnesses == filled && (isEveryoneHere || (coversFormer && coversCurrent))) {
                return true;
            }
            // A history without znodes must not block the only one that has some.
            int used = state.select(filled, server -> (server.log & state.userWrites) != 0);
            if (isEveryoneHere && used != 0 && (used & ~witnesses) == 0) {
                return true;
            }
        }
        return false;
    }

    /** Whether a former peer has continued the whole history of {@code server} alone, in a later epoch. */
    private static boolean isPrefix(ModelServer server, ModelServer fork) {
        return server.history == fork.parent
                && server.log != 0
                && (server.log & ~fork.log) == 0
                && fork.end().isAfter(server.end());
    }

    /** Whether {@code learner} must be able to join the established leader. */
    static boolean mustJoin(ModelState state, ModelServer learner) {
        return learner.log == 0
                || (learner.history == state.server(state.leader).history
                        && agreeOnDisks(state, state.serving | (1 << learner.index)));
    }

    /**
     * False if a replacement disk was treated as a first one, and the servers know of different disks. They cannot tell whether that was the
     * gap, so they need not work together even if no write was missed.
     */
    private static boolean agreeOnDisks(ModelState state, int servers) {
        for (int subject = 0; subject < state.size(); subject++) {
            int known = 0;
            for (int i : ServerSets.members(servers)) {
                known |= state.server(i).knownDisksOf(subject);
            }
            if (state.server(subject).readmittedDisks != 0 && Integer.bitCount(known) > 1) {
                return false;
            }
        }
        return true;
    }
}
