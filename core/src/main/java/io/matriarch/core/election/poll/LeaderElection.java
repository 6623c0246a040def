package io.matriarch.core.election.poll;

import io.matriarch.core.election.DatagramElection;
import io.matriarch.core.election.ElectionAttempt;
import io.matriarch.core.election.LeaderReport;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PollDatagram;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * LeaderElection, in which servers poll each other over UDP (ELECTION-9.1). A server responds to polls in every state. The algorithm has no
 * rounds; {@link #round} counts how often this server has started looking.
 */
public final class LeaderElection extends DatagramElection {
    private final Random random;

    /** Creates the election state. {@code random} generates the xids that responses must echo. */
    public LeaderElection(Membership membership, EffectSink out, Random random) {
        super(membership, out);
        this.random = random;
    }

    @Override
    protected ElectionAttempt begin(Now now, Vote ownVote, String trigger) {
        PollingAttempt attempt = new PollingAttempt(this, ownVote);
        attempt.begin(now, trigger);
        return attempt;
    }

    /** Compat: a leader reports the last zxid of its history, and a follower always reports 0. */
    @Override
    public void answer(Event.DatagramReceived datagram, LeaderReport settled) {
        if (read(datagram) instanceof PollDatagram.Question question) {
            answer(datagram, question, settled.decision().leader(), settled.lastProposed());
        }
    }

    /** Decodes a datagram. Returns null if it is malformed. */
    @Nullable
    PollDatagram read(Event.DatagramReceived datagram) {
        try {
            return PollDatagram.decode(datagram.body());
        } catch (MalformedException e) {
            return null; // ignore it; the next datagram may be valid
        }
    }

    void answer(Event.DatagramReceived asked, PollDatagram.Question question, ServerId leader, Zxid zxid) {
        PollDatagram.Answer answer =
                new PollDatagram.Answer(question.xid(), membership().self(), leader, zxid);
        out().emit(new Effect.AnswerDatagram(asked.address(), answer.encode()));
    }

    /** Polls {@code voter}. Returns the fresh xid that the response must echo. */
    int ask(ServerId voter) {
        int xid = random.nextInt();
        ask(voter, xid);
        return xid;
    }

    void ask(ServerId voter, int xid) {
        out().emit(new Effect.SendDatagram(voter, new PollDatagram.Question(xid).encode()));
    }
}
