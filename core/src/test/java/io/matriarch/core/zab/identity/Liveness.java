package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.GroundTruth.Property;
import org.jspecify.annotations.Nullable;

/**
 * The properties that need progress. Like {@link GroundTruth}, they read only the logs and what has really happened.
 *
 * <ul>
 *   <li>A majority that provably has every write elects a leader, and members can join it. So can a server that returns after it was
 *       removed. Exceptions: A replacement disk was treated as a first one, and the servers know of both. After a crash during a change
 *       of ID, and in a mix with ZooKeeper, a new voter may wait like one that lost its disk.
 *   <li>If connected servers cannot elect a leader, each waiting voter gets the acknowledged znodes of the others. Exceptions: Their
 *       histories differ, or one of the two servers runs other software.
 * </ul>
 */
final class Liveness {
    private Liveness() {}

    /** Checks servers that cannot elect a leader. They have settled, apart from those that are {@code copying}. */
    static void leaderless(ModelState state, int connected, int copying) {
        int withData = state.select(connected, server -> !server.hasEmptyDisk());
        state.require(Property.MAJORITY_ELECTS, !mustElect(state, connected, 0), limitOfMix(state, withData));
        int returned = state.select(
                connected,
                server -> server.wasRemoved
                        && server.isUnfilled()
                        && (server.forgotten & ~holdings(state, connected)) == 0);
        state.require(
                Property.MAJORITY_ELECTS,
                returned == 0 || state.isMixed || !mustElect(state, connected, returned),
                Limit.RETURNING_VOTER_WAITS);
        for (int i : ServerSets.members(state.select(connected & ~copying, ModelServer::isUnfilled))) {
            ModelServer voter = state.server(i);
            int sources =
                    state.select(ServerSets.without(connected & voter.voters, i), source -> canGive(source, voter));
            // ZooKeeper's empty server gets the data if it completes a quorum.
            boolean waits =
                    voter.isQuorum(connected) || GroundTruth.knowOfLostDisk(state, connected & voter.voters, voter);
            if (waits && voter.isVoter() && isOneHistory(state, withData)) {
                int better = state.select(sources, source -> (znodesOf(state, source) & source.log & ~voter.log) != 0);
                boolean isLost = GroundTruth.knowOfLostDisk(state, connected, voter);
                state.require(
                        Property.WAITING_VOTER_HAS_DATA, better == 0, isLost ? null : Limit.NEW_VOTER_TAKES_NO_COPY);
            }
            if (state.select(sources, source -> source.log != 0 && (znodesOf(state, source) & ~source.log) == 0) != 0) {
                state.awaitingHolder = ServerSets.without(state.awaitingHolder, i);
            }
        }
    }

    /** The limit that explains why servers with different histories elect no leader; null if there is none. */
    private static @Nullable Limit limitOfMix(ModelState state, int servers) {
        if (!state.isMixed || isOneHistory(state, servers)) {
            return null;
        } else if (state.select(servers, ModelServer::isZooKeeper) != 0) {
            return Limit.ZOOKEEPER_VOTES_FOR_ANOTHER_HISTORY;
        }
        int orphans = state.select(
                servers, fork -> fork.parent != 0 && !fork.provenance.parent().isKnown());
        return orphans != 0 ? Limit.FORK_HAD_NO_ID : null;
    }

    private static int holdings(ModelState state, int servers) {
        int transactions = 0;
        for (int i : ServerSets.members(servers)) {
            transactions |= state.server(i).log;
        }
        return transactions;
    }

    /** The acknowledged znodes of the history of {@code server}. */
    private static int znodesOf(ModelState state, ModelServer server) {
        return state.acknowledged[server.history] & state.userWrites;
    }

    private static boolean canGive(ModelServer source, ModelServer voter) {
        return source.software == Software.MATRIARCH
                && voter.software == Software.MATRIARCH
                && ServerSets.has(source.voters, voter.index);
    }

    private static boolean isOneHistory(ModelState state, int servers) {
        return servers == 0
                || (state.select(
                                        servers,
                                        server ->
                                                server.history == state.server(ServerSets.members(servers)[0]).history)
                                == servers
                        && agreeOnDisks(state, servers));
    }

    /** Whether the {@code connected} servers must elect a leader, if the {@code harmless} ones have lost nothing. */
    private static boolean mustElect(ModelState state, int connected, int harmless) {
        int filled = state.select(connected, server -> !server.isUnfilled());
        int copies = state.select(connected, server -> server.isProvisional);
        boolean isRecorded = !state.hasLostRecord && (!state.isMixed || state.acknowledged.length == 1);
        // That includes the gap, in which the servers must serve.
        int seemNew = harmless
                | state.select(
                        connected & ~filled,
                        server -> isRecorded && !GroundTruth.knowOfLostDisk(state, connected, server));
        if (filled == 0) {
            int needed = copies == 0 ? seemNew : connected;
            return isOneHistory(state, copies)
                    && state.select(
                                    connected,
                                    server -> copies == 0 ? !server.isQuorum(needed) : (server.voters & ~needed) != 0)
                            == 0;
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
            boolean coversFormer =
                    state.select(filled | copies, server -> !coversServedVoters(server, witnesses, connected & ~filled))
                            == 0;
            boolean coversCurrent = member.isQuorum(intact) || !member.isQuorum(~witnesses);
            // A copy of another history shows that an absent voter may have the only znodes.
            boolean isOutweighed =
                    (holdings(state, witnesses) & state.userWrites) == 0 && !isOneHistory(state, witnesses | copies);
            if (witnesses == filled && (isEveryoneHere || (coversFormer && coversCurrent && !isOutweighed))) {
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

    /** Whether the voters that {@code server} last served with cannot have committed a write that no witness has. */
    private static boolean coversServedVoters(ModelServer server, int witnesses, int unfilled) {
        return (unfilled & ~server.servedVoters) == 0
                || 2 * Integer.bitCount(witnesses & server.servedVoters) >= Integer.bitCount(server.servedVoters);
    }

    /** Whether a former peer has continued the whole history of {@code server} alone, in a later epoch. */
    private static boolean isPrefix(ModelServer server, ModelServer fork) {
        return server.history == fork.parent
                && server.log != 0
                && !server.isProvisional
                && (server.log & ~fork.log) == 0
                && fork.end().isAfter(server.end());
    }

    /** Checks a server that hears the whole quorum of the established leader, and does not join it. */
    static void staysOut(ModelState state, ModelServer learner) {
        ModelServer leader = state.server(state.leader);
        boolean isMember =
                learner.history == leader.history && agreeOnDisks(state, state.serving | (1 << learner.index));
        boolean isSuperseded = learner.isProvisional && (leader.log & state.userWrites) != 0;
        state.require(Property.MEMBER_JOINS, learner.log != 0 && !isMember && !isSuperseded);
        if (learner.wasRemoved && learner.history != leader.history && (learner.log & ~leader.log) == 0) {
            state.require(
                    Property.MEMBER_JOINS,
                    false,
                    learner.history == leader.parent ? null : Limit.RETURNING_VOTER_MISSED_TWO_IDS);
        }
    }

    /**
     * False if a replacement disk was treated as a first one, and the servers know of different disks. They cannot tell whether that was
     * the gap, so they need not work together even if no write was missed.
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
