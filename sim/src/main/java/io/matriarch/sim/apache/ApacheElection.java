package io.matriarch.sim.apache;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.TreeMap;

/**
 * Models ZooKeeper's FastLeaderElection (ELECTION-2.4, ELECTION-3.6 to ELECTION-3.8). The finalize wait lasts 200 ms from the last message
 * and discards every message that is not a better vote. The resend interval doubles and is never reset. A worse vote in the same round gets
 * no response.
 */
final class ApacheElection {
    private static final long MILLI = 1_000_000;
    private static final long FINAL_WAIT_MILLIS = 200;
    private static final long FIRST_INTERVAL_MILLIS = 200;
    private static final long LAST_INTERVAL_MILLIS = 60_000;
    private static final int VERSION = 2;

    private final ApacheServer server;
    private final ApacheMembership membership;
    private final FinalizeWaitChecks finalWait;
    private final Map<Integer, ApacheVote> received = new TreeMap<>();
    private final Map<Integer, ApacheVote> outOfElection = new TreeMap<>();

    private long round;
    private boolean isLooking;
    /**
     * True after the server learned of a membership change. It then receives nothing, and the election loop notices when its wait ends
     * (ELECTION-3.11).
     */
    private boolean isStopped;

    private ApacheVote ownVote;
    private ApacheVote proposal;
    /** The last decision, which is sent in response to notifications while this server is not looking. */
    private ApacheVote current;

    private boolean isFinal;
    private long intervalMillis;
    private int timer;

    ApacheElection(ApacheServer server, ApacheMembership membership, ApacheVote selfVote) {
        this.server = server;
        this.membership = membership;
        this.finalWait = new FinalizeWaitChecks(server);
        this.ownVote = selfVote;
        this.proposal = selfVote;
        this.current = startUpVote(selfVote);
    }

    private static ApacheVote startUpVote(ApacheVote own) {
        return new ApacheVote(PeerState.LOOKING, own.leader(), own.zxid(), own.peerEpoch(), -1, VERSION);
    }

    long round() {
        return round;
    }

    /** Returns the leader from the last decision. */
    int leader() {
        return (int) current.leader();
    }

    /** Restarts the election and its connections after a membership change (ELECTION-3.11). */
    void restart() {
        round = 0;
        isStopped = false;
        received.clear();
        outOfElection.clear();
        finalWait.forgetAll();
        server.around().restartElection();
    }

    /** Records the leader that a reconfiguration designated (ELECTION-4.4). */
    void name(int designated, Zxid reconfiguration) {
        current = new ApacheVote(PeerState.LOOKING, designated, reconfiguration.value(), -1, -1, VERSION);
    }

    /** Enters LOOKING with this initial vote. */
    void look(ApacheVote vote) {
        isLooking = true;
        round++;
        ownVote = vote;
        proposal = vote;
        received.clear();
        outOfElection.clear();
        isFinal = false;
        intervalMillis = FIRST_INTERVAL_MILLIS;
        broadcast();
        arm(intervalMillis);
    }

    /** Updates the epoch that notifications report, after synchronization (ELECTION-2.3). */
    void refreshEpoch(long epoch) {
        current = new ApacheVote(current.state(), current.leader(), current.zxid(), epoch, current.round(), VERSION);
    }

    // --- receiving ---------------------------------------------------------------------------------------------------

    /** Handles a notification (ELECTION-2.4). */
    void heard(int from, Notification notification) {
        if (isStopped) {
            return;
        }
        if (isLooking && membership.learn(notification.config())) {
            isStopped = true;
            return;
        }
        if (!membership.isVoter(from)) {
            Notification answer = notification(isLooking ? PeerState.LOOKING : server.state(), current, round);
            server.around().checks().respondedToNonVoter(answer);
            server.around().sendNotification(from, answer);
            return;
        }
        if (isLooking) {
            ApacheVote word = ApacheVote.of(notification);
            boolean isBehind = word.state() == PeerState.LOOKING && word.round() < round;
            take(from, word);
            if (isBehind && isLooking) {
                say(from, PeerState.LOOKING, proposal, round);
            }
        } else if (notification.state() == PeerState.LOOKING) {
            say(from, server.state(), current, current.round());
        }
    }

    /** Forgets a peer's notifications after its connection closed. */
    void forgetWords(int peer) {
        finalWait.forget(peer);
    }

    private void take(int from, ApacheVote word) {
        if (isFinal) {
            if (beats(word, proposal)) {
                isFinal = false;
                finalWait.ended();
            } else {
                finalWait.consumed(from, word);
                arm(FINAL_WAIT_MILLIS);
                return;
            }
        }
        arm(intervalMillis);
        if (!isElectable(word)) {
            return;
        }
        switch (word.state()) {
            case LOOKING -> looking(from, word);
            case FOLLOWING, LEADING -> settled(from, word);
            case OBSERVING -> {}
        }
    }

    private boolean isElectable(ApacheVote word) {
        return word.leader() >= 1 && membership.isVoter((int) word.leader());
    }

    private void looking(int from, ApacheVote word) {
        if (word.zxid() == -1) {
            return;
        }
        finalWait.heard(from, word);
        if (word.round() > round) {
            round = word.round();
            received.clear();
            proposal = beats(word, ownVote) ? word : ownVote;
            broadcast();
        } else if (word.round() < round) {
            return;
        } else if (beats(word, proposal)) {
            proposal = word;
            broadcast();
        }
        received.put(from, word.inVersion(0));
        ApacheVote proposed =
                new ApacheVote(PeerState.LOOKING, proposal.leader(), proposal.zxid(), proposal.peerEpoch(), round, 0);
        if (membership.isVoter(server.sid()) && isQuorum(received, proposed)) {
            isFinal = true;
            finalWait.began(proposed);
            arm(FINAL_WAIT_MILLIS);
        }
    }

    /** Handles a notification from a server that is following or leading (ELECTION-3.8). */
    private void settled(int from, ApacheVote word) {
        boolean isLeadersWordLate = server.release() == ApacheRelease.R3_5_10;
        if (word.round() == round) {
            received.put(from, word.inVersion(0));
            Map<Integer, ApacheVote> witnesses = isLeadersWordLate ? outOfElection : received;
            if (isQuorum(received, word) && isLeaderSeen(witnesses, word)) {
                decide(word, round);
                return;
            }
        }
        outOfElection.put(from, word);
        if (isQuorum(outOfElection, word) && isLeaderSeen(outOfElection, word)) {
            round = word.round();
            decide(word, round);
        }
    }

    private boolean isLeaderSeen(Map<Integer, ApacheVote> words, ApacheVote word) {
        if (word.leader() == server.sid()) {
            return round == word.round();
        }
        ApacheVote leaders = words.get((int) word.leader());
        return leaders != null && leaders.state() == PeerState.LEADING;
    }

    private boolean isQuorum(Map<Integer, ApacheVote> words, ApacheVote word) {
        return membership.isQuorum(sid -> {
            ApacheVote theirs = words.get(sid);
            return theirs != null && theirs.agreesWith(word);
        });
    }

    private boolean beats(ApacheVote word, ApacheVote other) {
        boolean hasWeight = word.leader() >= 1 && membership.weight((int) word.leader()) > 0;
        return hasWeight && word.isGreaterThan(other);
    }

    // --- time --------------------------------------------------------------------------------------------------------

    private void arm(long millis) {
        int mine = ++timer;
        server.around().after(millis * MILLI, () -> {
            if (mine == timer && isLooking) {
                silence();
            }
        });
    }

    private void silence() {
        if (isStopped) {
            finalWait.ended();
            restart();
            server.look();
            current = startUpVote(ownVote);
            return;
        }
        if (isFinal) {
            decide(proposal, round);
            return;
        }
        broadcast();
        intervalMillis = Math.min(2 * intervalMillis, LAST_INTERVAL_MILLIS);
        arm(intervalMillis);
    }

    private void decide(ApacheVote vote, long inRound) {
        isLooking = false;
        isFinal = false;
        timer++;
        finalWait.ended();
        PeerState joining = server.isObserver() ? PeerState.OBSERVING : PeerState.FOLLOWING;
        PeerState as = vote.leader() == server.sid() ? PeerState.LEADING : joining;
        current = new ApacheVote(as, vote.leader(), vote.zxid(), vote.peerEpoch(), inRound, VERSION);
        server.decided(as, (int) vote.leader());
    }

    // --- sending -----------------------------------------------------------------------------------------------------

    private void broadcast() {
        for (int voter : membership.voters()) {
            if (voter != server.sid()) {
                say(voter, PeerState.LOOKING, proposal, round);
            }
        }
        if (membership.isVoter(server.sid())) {
            ApacheVote own = new ApacheVote(
                    PeerState.LOOKING, proposal.leader(), proposal.zxid(), proposal.peerEpoch(), round, VERSION);
            server.around().after(0, () -> {
                if (isLooking && !isStopped) {
                    take(server.sid(), own);
                }
            });
        }
    }

    private void say(int to, PeerState state, ApacheVote vote, long inRound) {
        Notification said = notification(state, vote, inRound);
        server.around().checks().candidacy(said);
        server.around().sendNotification(to, said);
    }

    private Notification notification(PeerState state, ApacheVote vote, long inRound) {
        return new Notification(
                state,
                new ServerId(vote.leader()),
                new Zxid(vote.zxid()),
                inRound,
                vote.peerEpoch(),
                VERSION,
                membership.committed().text());
    }
}
