package io.matriarch.server.election;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.PollDatagram;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.election.VoteDatagram.Kind;
import org.jspecify.annotations.Nullable;

/** Converts election datagrams to notifications, for diagnostics and the election journal. */
final class DatagramVotes {
    private DatagramVotes() {}

    /** Returns the sender's state and vote, or null if the datagram contains neither. */
    static @Nullable Notification of(ElectionAlgorithm algorithm, Bytes datagram) {
        try {
            return algorithm == ElectionAlgorithm.POLLS
                    ? ofPoll(PollDatagram.decode(datagram))
                    : ofVote(VoteDatagram.decode(datagram));
        } catch (MalformedException e) {
            return null;
        }
    }

    private static @Nullable Notification ofPoll(PollDatagram datagram) {
        return datagram instanceof PollDatagram.Answer answer
                ? word(PeerState.LOOKING, answer.leader(), answer.zxid(), 0)
                : null;
    }

    /** Ignores the vote in an ack from a looking server, because that vote is stale. */
    private static @Nullable Notification ofVote(VoteDatagram datagram) {
        boolean isVote =
                datagram.kind() == Kind.VOTE || (datagram.kind() == Kind.ACK && datagram.state() != PeerState.LOOKING);
        return isVote ? word(datagram.state(), datagram.leader(), datagram.zxid(), datagram.round()) : null;
    }

    private static Notification word(PeerState state, ServerId leader, Zxid zxid, long round) {
        return new Notification(state, leader, zxid, round, zxid.epoch(), 0, null);
    }
}
