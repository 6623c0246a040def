package io.matriarch.core.election;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.MajorityVerifier;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** One server that looks for a leader among {@code voters}, its clock, and what it said since the last look. */
final class ElectionFixture {
    static final ElectionTiming TIMING = new ElectionTiming(30, 330, 1000, 5000);
    private static final HistoryClaim CLAIM = new HistoryClaim(new EnsembleId(1), false, Zxid.ZERO, null);

    final FastLeaderElection election;
    FastElectionAttempt attempt;
    private final List<Effect> effects = new ArrayList<>();
    private final Set<Long> matriarchPeers = new TreeSet<>();
    private long millis;

    ElectionFixture(long self, int voters) {
        this(
                self,
                new MajorityVerifier(LongStream.rangeClosed(1, voters)
                        .mapToObj(ServerId::new)
                        .toList()));
    }

    ElectionFixture(long self, QuorumVerifier verifier) {
        this(new Membership(new ServerId(self), members(self, verifier), members(self, verifier), voters -> verifier));
    }

    ElectionFixture(Membership membership) {
        this(membership, true);
    }

    private ElectionFixture(Membership membership, boolean stands) {
        election = new FastLeaderElection(membership.self(), stands, membership, TIMING, effects::add, new Random(7));
    }

    /** A server that is configured not to lead. */
    static ElectionFixture declining(long self, int voters) {
        return new ElectionFixture(new ElectionFixture(self, voters).election.membership(), false);
    }

    /** The voters, and ourselves as an observer if we are none of them. */
    private static Configuration members(long self, QuorumVerifier verifier) {
        Set<ServerId> sids = new TreeSet<>(verifier.voters());
        sids.add(new ServerId(self));
        return Configuration.of(
                0,
                sids.stream()
                        .map(sid -> Member.at(sid, verifier.isVoter(sid), new MemberAddress("h", 1, 2)))
                        .toList(),
                null);
    }

    static Vote vote(long leader, long zxid, long peerEpoch) {
        return new Vote(new ServerId(leader), new Zxid(zxid), peerEpoch);
    }

    /** Makes these peers send a history claim (ELECTION-2.6). All other peers appear to be ZooKeeper servers. */
    ElectionFixture withMatriarchPeers(long... peers) {
        LongStream.of(peers).forEach(matriarchPeers::add);
        return this;
    }

    /** Enters LOOKING with this history and forgets what it said. */
    ElectionFixture looking(Vote own) {
        return starts(own).forget();
    }

    /** Looks for a leader, or looks anew, with this history. */
    ElectionFixture starts(Vote own) {
        attempt = election.start(now(), own, "test");
        return this;
    }

    /** It decided for {@code leader}, and tried for 4 seconds to join it. */
    ElectionFixture couldNotJoin(ServerId leader) {
        election.reachability().triedToJoin(now(), leader, 4_000, 0, "refused");
        attempt.abandon(now(), "server " + leader + " could not be joined in time");
        return this;
    }

    ElectionFixture looks(long from, Vote vote, long round) {
        return word(from, PeerState.LOOKING, vote, round);
    }

    ElectionFixture follows(long from, Vote vote, long round) {
        return word(from, PeerState.FOLLOWING, vote, round);
    }

    ElectionFixture leads(long from, Vote vote, long round) {
        return word(from, PeerState.LEADING, vote, round);
    }

    ElectionFixture refuses(long peer) {
        attempt.refused(now(), new ServerId(peer));
        return this;
    }

    ElectionFixture afterMillis(long passed) {
        millis += passed;
        attempt.timePassed(now());
        return this;
    }

    /** What was said to {@code to} since {@link #forget}, as "STATE (leader, zxid, epoch) round". */
    List<String> saidTo(long to) {
        List<String> said = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendNotification send && send.to().equals(new ServerId(to))) {
                Notification n = send.notification();
                said.add(n.state() + " (" + n.leader() + ", " + n.zxid().value() + ", " + n.peerEpoch() + ") round "
                        + n.round());
            }
        }
        return said;
    }

    /** Returns the notifications sent since the last call. */
    List<Effect.SendNotification> takeSent() {
        List<Effect.SendNotification> sent = effects.stream()
                .filter(Effect.SendNotification.class::isInstance)
                .map(Effect.SendNotification.class::cast)
                .toList();
        effects.removeIf(Effect.SendNotification.class::isInstance);
        return sent;
    }

    /** Forgets what was said so far. */
    ElectionFixture forget() {
        effects.clear();
        return this;
    }

    /** The trace events of this type since {@link #forget}. */
    <T extends TraceEvent> List<T> traced(Class<T> type) {
        return effects.stream()
                .filter(Effect.Trace.class::isInstance)
                .map(effect -> ((Effect.Trace) effect).event())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /** The candidates that the trace reports as dropped. */
    List<Long> gaveUp() {
        return traced(TraceEvent.DecisionDropped.class).stream()
                .map(dropped -> dropped.vote().leader().value())
                .toList();
    }

    /** The traced duration of the election; -1 if there is no decision. */
    long decidedAfterMillis() {
        return traced(TraceEvent.LeaderDecided.class).stream()
                .mapToLong(TraceEvent.LeaderDecided::millisSinceStart)
                .findFirst()
                .orElse(-1);
    }

    long millisUntilDeadline() {
        return attempt.deadlineNanos() / 1_000_000 - millis;
    }

    TraceEvent.DecisionRule decidedBy() {
        Decision decision = attempt.decision();
        return decision == null ? null : decision.rule();
    }

    Long decidedFor() {
        Decision decision = attempt.decision();
        return decision == null ? null : decision.vote().leader().value();
    }

    Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    static Notification notification(PeerState state, Vote vote, long round, int version) {
        return new Notification(state, vote.leader(), vote.zxid(), round, vote.peerEpoch(), version, null);
    }

    ElectionFixture receives(long from, Notification n) {
        attempt.received(now(), new ServerId(from), matriarchPeers.contains(from) ? n.with(CLAIM) : n);
        return this;
    }

    private ElectionFixture word(long from, PeerState state, Vote vote, long round) {
        return receives(from, notification(state, vote, round, Notification.VERSION));
    }
}
