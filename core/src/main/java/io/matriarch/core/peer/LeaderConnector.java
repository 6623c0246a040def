package io.matriarch.core.peer;

import io.matriarch.core.election.Decision;
import io.matriarch.core.election.Election;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.learner.Learner;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Connects to an elected or designated leader, and retries until LEADERINFO arrives or the timeout expires. */
final class LeaderConnector implements LinkOwner {
    /** The initial retry delay, which then doubles. The leader's port may open just after this server decides. */
    private static final int FIRST_RETRY_MILLIS = 1;

    private static final int MAX_RETRY_MILLIS = 16;

    private final ZabContext zab;
    private final LearnerMasters masters;
    private final ServerId leader;
    private long sinceNanos;
    private String lastFailure = "its quorum port does not respond";
    private long giveUpNanos;
    private long withLeaderNanos;

    private Deque<LearnerMasters.Target> round;
    private LearnerMasters.Target target;
    private @Nullable LinkId link;
    private boolean isConnected;
    /** The leader's first packet; null until it arrives. Its arrival makes this server a learner. */
    private @Nullable QuorumPacket leaderInfo;
    /** Whether FOLLOWERINFO is withheld until {@link #startHandshake} is called. */
    private boolean isSilent;

    private boolean hasDialed;
    private long dialedNanos;

    /** The longest time that one of the finished attempts took. */
    private long longestAttemptMillis;

    private long retryNanos = Long.MAX_VALUE;
    private int retryMillis = FIRST_RETRY_MILLIS;

    /** Connects immediately, or after the reconnect delay if this server is an observer. */
    LeaderConnector(ZabContext zab, LearnerMasters masters, ServerId leader) {
        this(zab, masters, leader, false);
    }

    /** Connects to a server that does not lead yet. Nothing is sent until {@link #startHandshake} is called. */
    static LeaderConnector silent(ZabContext zab, LearnerMasters masters, ServerId leader) {
        return new LeaderConnector(zab, masters, leader, true);
    }

    private LeaderConnector(ZabContext zab, LearnerMasters masters, ServerId leader, boolean isSilent) {
        this.zab = zab;
        this.masters = masters;
        this.leader = leader;
        this.isSilent = isSilent;
        this.round = masters.round(leader, false);
        this.target = round.removeFirst();
        long delayMillis = masters.connectDelayMillis();
        restartTimeout(delayMillis);
        if (delayMillis == 0) {
            dial();
        } else {
            retryNanos = zab.now().plusMillis(delayMillis);
        }
    }

    /** Restarts the timeout, beginning {@code delayMillis} from now. */
    private void restartTimeout(long delayMillis) {
        long budgetMillis = zab.joinTimeout().standardMillis();
        sinceNanos = zab.now().plusMillis(delayMillis);
        giveUpNanos = zab.now().plusMillis(delayMillis + budgetMillis);
        // A new leader that needs this observer for a pending configuration waits only for initLimit.
        long mastersMillis = Math.min(budgetMillis, zab.limits().initMillis()) / 2;
        withLeaderNanos = zab.now().plusMillis(delayMillis + mastersMillis);
    }

    /** Shortens the timeout, because only Matriarch servers take part in the election (ELECTION-F14). */
    void expectPromptResponse() {
        giveUpNanos = sinceNanos + zab.joinTimeout().failoverMillis() * 1_000_000;
    }

    /**
     * Closes the connection and records the failure, so that the next timeout is longer. The leader is passed over once the failures add up
     * to half of the standard timeout.
     */
    void giveUp(Election election, String reason) {
        long limitMillis = zab.joinTimeout().initialStandardMillis() / 2;
        election.reachability().triedToJoin(zab.now(), leader, triedMillis(), limitMillis, lastFailure());
        zab.joinTimeout().failed(Math.min(triedMillis(), Math.max(longestAttemptMillis, attemptMillis())));
        zab.joinTimeout().refused(triedMillis());
        abandon(reason);
    }

    private long attemptMillis() {
        return link == null ? 0 : zab.now().millisSince(dialedNanos);
    }

    /** The time spent on connection attempts so far. */
    private long triedMillis() {
        return Math.max(0, zab.now().millisSince(sinceNanos));
    }

    /** The reason why the last attempt failed, for logs. */
    private String lastFailure() {
        return isConnected ? "its quorum port accepts connections but does not respond" : lastFailure;
    }

    ServerId leader() {
        return leader;
    }

    boolean owns(LinkId other) {
        return other.equals(link);
    }

    boolean isConnected() {
        return isConnected;
    }

    /** Handles an established connection by sending FOLLOWERINFO or OBSERVERINFO, unless that is withheld. */
    void linkUp(LinkId up) {
        isConnected = true;
        if (!isSilent) {
            introduce(up);
        }
    }

    /** Sends the withheld FOLLOWERINFO, now that the target is the leader. */
    void startHandshake() {
        isSilent = false;
        restartTimeout(0);
        if (link != null && isConnected) {
            introduce(link);
        }
    }

    private void introduce(LinkId up) {
        zab.out().emit(new Effect.SendPacket(up, Learner.learnerInfo(zab, leader)));
    }

    @Override
    public void linkDown(LinkId down, String reason) {
        lastFailure = reason;
        failed();
    }

    @Override
    public void received(LinkId from, QuorumPacket packet) {
        if (isSilent) {
            return; // nothing has been sent, so no packet is expected
        }
        if (packet.type() == PacketType.LEADERINFO) {
            leaderInfo = packet;
        } else {
            zab.out().emit(new Effect.CloseLink(from, PacketType.name(packet.type()) + " instead of LEADERINFO"));
            failed();
        }
    }

    /** Returns the role that follows the leader and takes over the connection; null until LEADERINFO has arrived. */
    @Nullable
    Following following(Election election, Decision decision) {
        LinkId answered = link;
        QuorumPacket info = leaderInfo;
        if (answered == null || info == null) {
            return null;
        }
        link = null;
        Learner learner = new Learner(zab, answered, leader, target.sid());
        PeerState state = zab.isObserver() ? PeerState.OBSERVING : PeerState.FOLLOWING;
        return new Following(zab, election, decision, learner, info, state);
    }

    private void dial() {
        LinkId dialed = zab.packets().nextDialed();
        link = dialed;
        hasDialed = true;
        dialedNanos = zab.now().nanos();
        retryNanos = Long.MAX_VALUE;
        zab.out()
                .emit(
                        target.isMaster()
                                ? new Effect.ConnectToObserverMaster(dialed, target.sid())
                                : new Effect.ConnectToLeader(dialed, target.sid()));
    }

    /** Tries the next target immediately, or schedules a retry if all targets have been tried. */
    private void failed() {
        longestAttemptMillis = Math.max(longestAttemptMillis, attemptMillis());
        link = null;
        isConnected = false;
        if (round.isEmpty()) {
            retryNanos = zab.now().plusMillis(Math.max(retryMillis, masters.connectDelayMillis()));
            retryMillis = Math.min(MAX_RETRY_MILLIS, 2 * retryMillis);
        } else {
            target = round.removeFirst();
            dial();
        }
    }

    void timePassed(Now now) {
        if (!now.isAtOrAfter(retryNanos)) {
            return;
        }
        if (hasDialed) {
            round = masters.round(leader, now.isAtOrAfter(withLeaderNanos));
            target = round.removeFirst();
        }
        dial();
    }

    /** Whether the timeout for joining the leader has expired. */
    boolean isOverdue(Now now) {
        return now.isAtOrAfter(giveUpNanos);
    }

    /** The time of the next attempt; Long.MAX_VALUE while a connection is open or being opened. */
    long retryNanos() {
        return retryNanos;
    }

    long deadlineNanos() {
        return Math.min(giveUpNanos, retryNanos);
    }

    void abandon(String reason) {
        if (link != null) {
            zab.out().emit(new Effect.CloseLink(link, reason));
            link = null;
        }
    }
}
