package io.matriarch.core.zab.identity;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** An exchange of notifications among connected servers, until no verdict changes, and the votes that follow from it. */
final class ModelElection {
    private static final long INCARNATION = 1;

    /** ZooKeeper always votes, and counts every vote. */
    private static final Verdict OF_ZOOKEEPER =
            new Verdict(HistoryState.MEMBER, new Ballot.Free(), new TreeSet<>(), new TreeSet<>(), new TreeSet<>());

    private final ModelRules rules;
    private final ModelState state;
    private final int connected;
    private final Verdict[] verdicts;

    /** Applies the verdicts to {@code state}. */
    ModelElection(ModelRules rules, ModelState state, int connected) {
        this.rules = rules;
        this.state = state;
        this.connected = connected;
        this.verdicts = new Verdict[state.size()];
        boolean hasChanged = true;
        while (hasChanged) {
            hasChanged = exchange();
        }
    }

    /** All servers decide on the same claims, so the result does not depend on their numbering. */
    private boolean exchange() {
        for (int i : ServerSets.members(connected)) {
            verdicts[i] = decide(i, state.leader, state.serving);
        }
        GroundTruth.connected(state, connected);
        boolean hasChanged = false;
        for (int i : ServerSets.members(connected)) {
            if (verdicts[i].state() == HistoryState.OBSOLETE) {
                ModelServer server = state.stop(i);
                GroundTruth.discarding(state, server, connected);
                server.state = server.state.to(HistoryState.OBSOLETE);
                server.startOver();
                hasChanged = true;
            } else if (verdicts[i].state() != state.server(i).state) {
                state.edit(i).state = state.server(i).state.to(verdicts[i].state());
            }
            for (int peer : ServerSets.members(connected & ~(1 << i))) {
                if (state.server(peer).configVersion > state.server(i).configVersion
                        && !ServerSets.has(state.serving, i)
                        && !verdicts[i].ignored().contains(ServerSets.id(peer))) {
                    state.edit(i).takeConfiguration(state.server(peer));
                    hasChanged = true;
                }
            }
        }
        return hasChanged;
    }

    /** The verdict of {@code index} while {@code supporters} name {@code candidate}, and the other servers name themselves. */
    private Verdict decide(int index, int candidate, int supporters) {
        return state.server(index).isZooKeeper()
                ? OF_ZOOKEEPER
                : rules.verdict(situation(index, candidate, supporters));
    }

    private Situation situation(int index, int candidate, int supporters) {
        ModelServer self = state.server(index);
        SortedMap<ServerId, PeerClaim> peers = new TreeMap<>();
        for (int i : ServerSets.members(ServerSets.without(connected, index))) {
            ModelServer named = state.server(ServerSets.has(supporters, i) ? candidate : i);
            peers.put(ServerSets.id(i), rules.heard(claim(state, state.server(i), self, named)));
        }
        boolean isServing = ServerSets.has(state.serving, index);
        return new Situation(
                self.state, self.holding(state.userWrites), isServing, false, ServerSets.membership(self), peers);
    }

    /** The notification of {@code from} for {@code candidate}, as {@code to} reads it. */
    static PeerClaim claim(ModelState state, ModelServer from, ModelServer to, ModelServer candidate) {
        PeerState role = ServerSets.has(state.serving, from.index) ? PeerState.FOLLOWING : PeerState.LOOKING;
        Zxid zxid = state.isMixed && candidate.index == state.leader ? state.electedAt : candidate.last;
        Notification notification = new Notification(
                from.index == state.leader ? PeerState.LEADING : role,
                candidate.id(),
                zxid,
                1,
                candidate.currentEpoch,
                2,
                null,
                from.isZooKeeper() ? null : historyClaim(from, from.holding(state.userWrites), to));
        return PeerClaim.of(notification, to.id(), to.directory, INCARNATION);
    }

    private static HistoryClaim historyClaim(ModelServer from, Holding own, ModelServer to) {
        long heard = to.state.isUnjoined() ? INCARNATION : 0;
        HistoryClaim.Presence presence = ClaimRules.presence(
                from.state,
                own,
                INCARNATION,
                to.id(),
                heard,
                ServerSets.membership(from).active());
        HistoryClaim.Stored stored = ClaimRules.stored(from.state, own);
        if (from.software == Software.PREVIOUS || to.software == Software.PREVIOUS) {
            stored = new HistoryClaim.Stored(stored.currentEpoch(), stored.lastLogged(), stored.provenance());
        }
        return new HistoryClaim(from.provenance.ensemble(), own.isBlank(), from.last, null, presence, stored);
    }

    /** The voter whose history {@code index} copies now; null if there is none. */
    @Nullable
    ModelServer copySource(int index) {
        ModelServer server = state.server(index);
        if (server.software != Software.MATRIARCH || !server.state.isUnjoined() || !server.isVoter()) {
            return null;
        }
        ServerId source = rules.copySource(situation(index, state.leader, state.serving));
        return source == null ? null : state.server((int) source.value() - 1);
    }

    boolean accepts(int server, int candidate) {
        ServerId id = ServerSets.id(candidate);
        return !verdicts[server].ignored().contains(id)
                && !verdicts[server].barred().contains(id);
    }

    boolean reportsForeign(int server, int peer) {
        return verdicts[server].foreign().contains(ServerSets.id(peer));
    }

    /** The votes that {@code candidate} can count, if it wins every tie and better votes are lost. 0 if they cannot be a quorum. */
    int supporters(int candidate) {
        ModelServer elected = state.server(candidate);
        if (!isCandidate(candidate)) {
            return 0;
        }
        int votes = state.select(connected & elected.voters, voter -> maySupport(voter, elected));
        if (!elected.isQuorum(votes)) {
            return 0;
        }
        Set<ServerId> ignored = decide(candidate, candidate, votes).ignored();
        return state.select(votes, voter -> !ignored.contains(voter.id()));
    }

    private boolean isCandidate(int server) {
        return state.server(server).isVoter() && verdicts[server].ballot() instanceof Ballot.Free;
    }

    private boolean maySupport(ModelServer voter, ModelServer candidate) {
        Ballot ballot = verdicts[voter.index].ballot();
        if (ballot instanceof Ballot.Withheld
                || (ballot instanceof Ballot.Restricted restricted
                        && restricted.floor().isAfter(candidate.end()))) {
            return false;
        }
        return ServerSets.has(voter.voters, candidate.index)
                && accepts(voter.index, candidate.index)
                && !voter.end().isAfter(candidate.end());
    }

    /** Whether {@code voter} knows of no better candidate, so that it keeps its vote when every notification has arrived. */
    boolean prefers(ModelServer voter, ModelServer candidate) {
        int options = state.select(
                connected & voter.voters, other -> isCandidate(other.index) && accepts(voter.index, other.index));
        return state.select(options, other -> other.end().isAfter(candidate.end())) == 0;
    }
}
