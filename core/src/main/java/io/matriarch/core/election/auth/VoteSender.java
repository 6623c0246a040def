package io.matriarch.core.election.auth;

import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.VoteDatagram;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends this server's vote to every other voter, repeatedly, while the server is looking. Datagrams can be lost, and an acknowledgment does
 * not mean that the vote was counted (ELECTION-9.3). If challenges are enabled, a challenge is requested first. Sending never blocks on a
 * reply.
 */
final class VoteSender {
    private static final int REPEAT_MILLIS = 400;
    /** The resend interval for the candidate itself, which reports that it leads only in reply to a vote. */
    private static final int URGENT_MILLIS = 100;

    /** The retry interval while no challenge has arrived. */
    private static final int REQUEST_MILLIS = 100;

    private static final class Delivery {
        private long tag;
        /** The voter's challenge for this tag; null until it arrives. */
        private @Nullable Long challenge;
        /** Whether the voter has acknowledged the last vote. If not, it may have forgotten the challenge. */
        private boolean isAnswered;

        private long dueNanos;
    }

    private final AuthFastLeaderElection election;
    private final Map<ServerId, Delivery> deliveries = new TreeMap<>();
    private Vote vote;
    private long round;

    VoteSender(AuthFastLeaderElection election, Vote vote) {
        this.election = election;
        this.vote = vote;
        for (ServerId voter : election.membership().active().voters()) {
            if (!voter.equals(election.membership().self())) {
                deliveries.put(voter, new Delivery());
            }
        }
    }

    /** Starts sending this vote to all voters. A vote of round 0 is acknowledged but never counted. */
    void announce(Now now, Vote next, long inRound) {
        vote = next;
        round = inRound;
        deliveries.forEach((voter, delivery) -> {
            if (!election.isChallenging() || delivery.tag == 0) {
                delivery.tag = election.nextTag();
            }
            send(now, voter, delivery);
        });
    }

    private void send(Now now, ServerId to, Delivery delivery) {
        if (!election.isChallenging()) {
            sendVote(now, to, delivery, 0);
            return;
        }
        if (!delivery.isAnswered) {
            election.send(to, VoteDatagram.request(delivery.tag));
            delivery.dueNanos = now.plusMillis(REQUEST_MILLIS);
        }
        if (delivery.challenge != null) {
            sendVote(now, to, delivery, delivery.challenge);
        }
    }

    private void sendVote(Now now, ServerId to, Delivery delivery, long challenge) {
        election.send(to, VoteDatagram.vote(delivery.tag, vote.leader(), vote.zxid(), round, challenge));
        delivery.isAnswered = false;
        delivery.dueNanos = now.plusMillis(vote.leader().equals(to) ? URGENT_MILLIS : REPEAT_MILLIS);
    }

    /** Handles a challenge issued by {@code from}. */
    void challenged(Now now, ServerId from, VoteDatagram given) {
        Delivery delivery = deliveries.get(from);
        if (delivery != null && delivery.tag == given.tag()) {
            boolean isNew = delivery.challenge == null || delivery.challenge != given.challenge();
            delivery.challenge = given.challenge();
            if (isNew) {
                sendVote(now, from, delivery, given.challenge());
            }
        }
    }

    /** Handles the acknowledgment of a vote. */
    void acknowledged(ServerId from, VoteDatagram ack) {
        Delivery delivery = deliveries.get(from);
        if (delivery != null && delivery.tag == ack.tag()) {
            delivery.isAnswered = true;
        }
    }

    /** Sends the vote immediately to a voter that does not know it yet. */
    void tellNow(Now now, ServerId voter) {
        Delivery delivery = deliveries.get(voter);
        if (delivery != null) {
            send(now, voter, delivery);
        }
    }

    void timePassed(Now now) {
        deliveries.forEach((voter, delivery) -> {
            if (now.isAtOrAfter(delivery.dueNanos)) {
                send(now, voter, delivery);
            }
        });
    }

    long deadlineNanos() {
        long first = Long.MAX_VALUE;
        for (Delivery delivery : deliveries.values()) {
            first = Math.min(first, delivery.dueNanos);
        }
        return first;
    }
}
