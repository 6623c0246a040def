package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/**
 * A UDP message of {@code electionAlg} 1 or 2 (ELECTION-9.2). It always has 48 bytes and does not identify its sender.
 *
 * <pre>
 *  0 kind int | 4 tag long | 12 state int | 16 leader long, or the challenge of a CHALLENGE
 * 24 zxid long | 32 round long | 40 challenge long of a VOTE
 * </pre>
 *
 * @param tag chosen by the voter and echoed in the response
 * @param state the sender's state; always LOOKING in a vote
 * @param leader the server that the sender votes for or follows
 * @param zxid the last zxid that this server claimed
 * @param round the round of the vote, or the sender's current round
 * @param challenge the challenge that the receiver issued for this tag; 0 if challenges are not used
 */
public record VoteDatagram(
        Kind kind, long tag, PeerState state, ServerId leader, Zxid zxid, long round, long challenge) {
    /** The size of every datagram. */
    public static final int BYTES = 48;

    private static final ServerId NO_LEADER = new ServerId(0);

    /** The message type. The ordinal is the wire value. */
    public enum Kind {
        /** Requests the challenge that a vote with this tag must carry. */
        REQUEST,
        /** The response to a challenge request. */
        CHALLENGE,
        /** The vote of a looking server. */
        VOTE,
        /** Acknowledges a vote, and carries the state and vote of the acknowledging server. */
        ACK;

        private static final Kind[] ALL = values();
    }

    /** Returns a challenge request for {@code tag}. */
    public static VoteDatagram request(long tag) {
        return new VoteDatagram(Kind.REQUEST, tag, PeerState.LOOKING, NO_LEADER, Zxid.ZERO, 0, 0);
    }

    /** Returns a challenge from a server in the given state. */
    public static VoteDatagram challenge(long tag, PeerState state, long challenge) {
        return new VoteDatagram(Kind.CHALLENGE, tag, state, NO_LEADER, Zxid.ZERO, 0, challenge);
    }

    /** Returns a vote. {@code challenge} is 0 if challenges are not used. */
    public static VoteDatagram vote(long tag, ServerId leader, Zxid zxid, long round, long challenge) {
        return new VoteDatagram(Kind.VOTE, tag, PeerState.LOOKING, leader, zxid, round, challenge);
    }

    /** Returns the acknowledgment of a vote. */
    public static VoteDatagram ack(long tag, PeerState state, ServerId leader, Zxid zxid, long round) {
        return new VoteDatagram(Kind.ACK, tag, state, leader, zxid, round, 0);
    }

    /**
     * Decodes a datagram. Bytes after the first 48 are ignored.
     *
     * @throws MalformedException if the datagram must be ignored, for example because it has a state that 3.4 servers never send
     */
    public static VoteDatagram decode(Bytes datagram) {
        if (datagram.length() < BYTES) {
            throw new MalformedException("invalid vote length: " + datagram.length() + " bytes");
        }
        JuteReader in = new JuteReader(datagram);
        int number = in.readInt();
        if (number < 0 || number >= Kind.ALL.length) {
            throw new MalformedException("unknown datagram kind " + number);
        }
        Kind kind = Kind.ALL[number];
        long tag = in.readLong();
        PeerState state = PeerState.of(in.readInt());
        if (state == PeerState.OBSERVING) {
            throw new MalformedException("vote from an observer");
        }
        long first = in.readLong();
        return kind == Kind.CHALLENGE
                ? challenge(tag, state, first)
                : new VoteDatagram(
                        kind,
                        tag,
                        state,
                        new ServerId(first),
                        new Zxid(in.readLong()),
                        in.readLong(),
                        kind == Kind.VOTE ? in.readLong() : 0);
    }

    /** Encodes the 48-byte datagram. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(BYTES);
        out.writeInt(kind.ordinal());
        out.writeLong(tag);
        out.writeInt(state.code());
        out.writeLong(kind == Kind.CHALLENGE ? challenge : leader.value());
        out.writeLong(zxid.value());
        out.writeLong(round);
        out.writeLong(kind == Kind.VOTE ? challenge : 0);
        return out.toBytes();
    }
}
