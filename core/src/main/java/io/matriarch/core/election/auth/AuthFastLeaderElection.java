package io.matriarch.core.election.auth;

import io.matriarch.core.election.DatagramElection;
import io.matriarch.core.election.Decision;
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
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * AuthFastLeaderElection, which exchanges votes over UDP (ELECTION-9.2). In every state, a server acknowledges each vote, including
 * duplicates, and issues challenges. The round is incremented on entering LOOKING and again on leaving it.
 */
public final class AuthFastLeaderElection extends DatagramElection {
    /** Compat: ZooKeeper 3.4 numbers its tags from 0 and confuses them with equal tags from other servers. */
    private static final long FIRST_TAG = 1L << 32;

    private final boolean isChallenging;
    /** The secret from which challenges are derived, so that they need not be stored. */
    private final long secret;

    /** The servers identified as ZooKeeper 3.4, by their tags or challenges. */
    private final Set<ServerId> serversOf34 = new TreeSet<>();

    private long nextTag;

    /** Creates the election state. If {@code isChallenging}, a vote counts only if it carries its receiver's challenge. */
    public AuthFastLeaderElection(Membership membership, boolean isChallenging, EffectSink out, Random random) {
        super(membership, out);
        this.isChallenging = isChallenging;
        this.secret = random.nextLong();
        this.nextTag = FIRST_TAG + (random.nextLong() >>> 4);
    }

    @Override
    protected ElectionAttempt begin(Now now, Vote ownVote, String trigger) {
        AuthElectionAttempt attempt = new AuthElectionAttempt(this, ownVote);
        attempt.begin(now, trigger);
        return attempt;
    }

    @Override
    public void finish(Decision decision) {
        super.finish(decision);
        setRound(round() + 1);
    }

    /** Compat: ZooKeeper 3.4 servers are slow to join, especially with challenges. */
    @Override
    public boolean isJoinedLate() {
        return !serversOf34.isEmpty();
    }

    @Override
    public void answer(Event.DatagramReceived datagram, LeaderReport settled) {
        VoteDatagram heard = read(datagram);
        if (heard != null) {
            answer(datagram.from(), heard, settled.state(), settled.decision().vote());
        }
    }

    // --- datagrams -----------------------------------------------------------------------------------------------

    /** Decodes a datagram from another member. Returns null if the datagram must be ignored. */
    @Nullable
    VoteDatagram read(Event.DatagramReceived datagram) {
        if (isStranger(datagram.from())) {
            return null;
        }
        try {
            return VoteDatagram.decode(datagram.body());
        } catch (MalformedException e) {
            return null; // ignore it; the next datagram may be valid
        }
    }

    /** Whether the sender is this server, or matches no member's address and port. */
    private boolean isStranger(@Nullable ServerId from) {
        return from == null || from.equals(membership().self());
    }

    /**
     * Sends the replies that are required in every state: a challenge for a request, an acknowledgment for a vote.
     *
     * @param vote this server's vote, or the leader that it follows
     * @return whether {@code heard} may be processed; false for a vote without the correct challenge
     */
    boolean answer(@Nullable ServerId from, VoteDatagram heard, PeerState state, Vote vote) {
        if (from == null) {
            return false;
        }
        long tag = heard.tag();
        if (heard.kind() == VoteDatagram.Kind.REQUEST) {
            noteRelease(from, tag);
            send(from, VoteDatagram.challenge(tag, state, challenge(from, tag)));
        } else if (heard.kind() == VoteDatagram.Kind.VOTE) {
            if (!isAdmitted(from, heard)) {
                return false;
            }
            noteRelease(from, tag);
            send(from, VoteDatagram.ack(tag, state, vote.leader(), vote.zxid(), round()));
        } else if (heard.kind() == VoteDatagram.Kind.CHALLENGE && isChallengeOf34(heard.challenge())) {
            serversOf34.add(from);
        }
        return true;
    }

    private void noteRelease(ServerId from, long tag) {
        if (tag < FIRST_TAG) {
            serversOf34.add(from);
        } else {
            serversOf34.remove(from);
        }
    }

    /** ZooKeeper 3.4 puts a counter in the upper 32 bits of a challenge and 31 random bits in the lower 32. */
    private static boolean isChallengeOf34(long challenge) {
        return challenge >>> 48 == 0 && (int) challenge >= 0;
    }

    private boolean isAdmitted(ServerId from, VoteDatagram vote) {
        return !isChallenging || vote.challenge() == challenge(from, vote.tag());
    }

    /** Derives the challenge from the sender and the tag, so that duplicate and delayed requests are harmless. */
    private long challenge(ServerId from, long tag) {
        long mixed = secret ^ (from.value() * 0x9E3779B97F4A7C15L) ^ Long.rotateLeft(tag, 17);
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    void send(ServerId to, VoteDatagram datagram) {
        out().emit(new Effect.SendDatagram(to, datagram.encode()));
    }

    // --- used by the attempt -------------------------------------------------------------------------------------

    long nextTag() {
        return nextTag++;
    }

    /** The tag that {@link #nextTag} returns next. */
    long tagsEnd() {
        return nextTag;
    }

    /** Whether {@code server} has been identified as ZooKeeper 3.4. */
    boolean isOf34(ServerId server) {
        return serversOf34.contains(server);
    }

    boolean isChallenging() {
        return isChallenging;
    }
}
