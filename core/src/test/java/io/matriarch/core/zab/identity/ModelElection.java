package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** An exchange of notifications among connected servers, until no verdict changes, and the votes that follow from it. */
final class ModelElection {
    private static final long INCARNATION = 1;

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
                GroundTruth.discarding(state, server);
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
        ModelServer self = state.server(index);
        SortedMap<ServerId, PeerClaim> peers = new TreeMap<>();
        for (int i : ServerSets.members(ServerSets.without(connected, index))) {
            Notification n =
                    notification(state.server(i), self, state.server(ServerSets.has(supporters, i) ? candidate : i));
            peers.put(ServerSets.id(i), PeerClaim.of(n, self.id(), self.directory, INCARNATION));
        }
        boolean isServing = ServerSets.has(state.serving, index);
        return rules.verdict(new Situation(
                self.state, self.holding(state.userWrites), isServing, false, ServerSets.membership(self), peers));
    }

    /** Mirrors {@link HistoryGuard#claimFor}. */
    private Notification notification(ModelServer from, ModelServer to, ModelServer candidate) {
        Holding own = from.holding(state.userWrites);
        HistoryClaim.Presence presence = new HistoryClaim.Presence(
                from.state.isUnjoined() ? INCARNATION : 0,
                to.state.isUnjoined() ? INCARNATION : 0,
                from.provenance.admissions().isNew(to.id(), Admissions.UNKNOWN),
                own.content() == Content.ZNODES,
                !from.isQuorum(~(1 << to.index)));
        HistoryClaim.Stored stored = new HistoryClaim.Stored(from.currentEpoch, from.last, from.provenance);
        HistoryClaim claim =
                new HistoryClaim(from.provenance.ensemble(), own.isBlank(), from.last, null, presence, stored);
        PeerState role = ServerSets.has(state.serving, from.index) ? PeerState.FOLLOWING : PeerState.LOOKING;
        return new Notification(
                from.index == state.leader ? PeerState.LEADING : role,
                candidate.id(),
                candidate.last,
                1,
                candidate.currentEpoch,
                2,
                null,
                claim);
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
