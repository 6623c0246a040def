package io.matriarch.core.election;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** One server that holds its elections with datagrams, its clock, and what it sent since the last look. */
public final class DatagramFixture {
    private final Election election;
    private @Nullable ElectionAttempt attempt;
    private final List<Effect> effects = new ArrayList<>();
    private long millis = 10_000;

    /** Server {@code self} of {@code voters}. */
    public DatagramFixture(long self, int voters, BiFunction<Membership, EffectSink, Election> algorithm) {
        Configuration members = Configuration.of(
                0,
                LongStream.rangeClosed(1, voters)
                        .mapToObj(sid -> Member.at(new ServerId(sid), true, new MemberAddress("h", 1, 2)))
                        .toList(),
                null);
        election = algorithm.apply(Membership.of(new ServerId(self), members), effects::add);
    }

    /** Begins to look, with this history. */
    public DatagramFixture looks(long self, Zxid zxid, long epoch) {
        attempt = election.start(now(), new Vote(new ServerId(self), zxid, epoch), "test");
        return this;
    }

    /** Follows or leads by the decision that it has. */
    public DatagramFixture settles() {
        Decision decided = attempt().decision();
        if (decided == null) {
            throw new IllegalStateException("no decision");
        }
        election.finish(decided);
        attempt = null;
        return this;
    }

    public DatagramFixture hears(@Nullable Long from, Bytes datagram) {
        ServerId sid = from == null ? null : new ServerId(from);
        attempt().received(now(), new Event.DatagramReceived("10.0.0.9:" + from, sid, datagram));
        return this;
    }

    /** These servers of 3.4 have connected to follow it. */
    public DatagramFixture awaitedBy(long... learners) {
        attempt()
                .awaitedBy(
                        now(), LongStream.of(learners).mapToObj(ServerId::new).toList());
        return this;
    }

    /** Excludes {@code candidate}, as if it had been elected and could not be joined. */
    public DatagramFixture excludes(long candidate) {
        election.reachability().triedToJoin(now(), new ServerId(candidate), 4_000, 0, "refused");
        return this;
    }

    public DatagramFixture abandonsRound() {
        attempt().abandon(now(), "test");
        return this;
    }

    public long millisUntilDeadline() {
        return attempt().deadlineNanos() / 1_000_000 - millis;
    }

    public List<TraceEvent> traced() {
        return effects.stream()
                .filter(Effect.Trace.class::isInstance)
                .map(effect -> ((Effect.Trace) effect).event())
                .toList();
    }

    /** What it warned of. */
    public List<String> warnings() {
        return effects.stream()
                .filter(effect -> effect instanceof Effect.Trace trace && trace.event() instanceof TraceEvent.Warning)
                .map(effect -> ((Effect.Trace) effect).event().sentence())
                .toList();
    }

    /** The same while it follows or leads {@code leader}. */
    public DatagramFixture hearsSettled(long from, Bytes datagram, PeerState state, Vote vote, Zxid last) {
        election.answer(
                new Event.DatagramReceived("10.0.0.9:" + from, new ServerId(from), datagram),
                new LeaderReport(state, new Decision(vote, 1, DecisionRule.ALL_HEARD), last));
        return this;
    }

    /** Lets time pass up to each deadline in turn, as a host does. */
    public DatagramFixture afterMillis(long passed) {
        long end = millis + passed;
        while (millis < end) {
            long deadlineMillis = attempt().deadlineNanos() / 1_000_000;
            millis = Math.min(end, Math.max(millis + 1, deadlineMillis));
            attempt().timePassed(now());
        }
        return this;
    }

    public Election election() {
        return election;
    }

    public ElectionAttempt attempt() {
        if (attempt == null) {
            throw new IllegalStateException("it does not look");
        }
        return attempt;
    }

    public Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    /** Whom it would lead or follow now; null for nobody. */
    public @Nullable Long decidedFor() {
        Decision decision = attempt().decision();
        return decision == null ? null : decision.leader().value();
    }

    /** What was sent to {@code to} since {@link #forget}. */
    public List<Bytes> sentTo(long to) {
        return effects.stream()
                .filter(effect ->
                        effect instanceof Effect.SendDatagram sent && sent.to().equals(new ServerId(to)))
                .map(effect -> ((Effect.SendDatagram) effect).body())
                .toList();
    }

    /** What was answered to whoever asked. */
    public List<Bytes> answered() {
        return effects.stream()
                .filter(Effect.AnswerDatagram.class::isInstance)
                .map(effect -> ((Effect.AnswerDatagram) effect).body())
                .toList();
    }

    public DatagramFixture forget() {
        effects.clear();
        return this;
    }
}
