package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/**
 * What servers with {@code electionAlg} 1 or 2 send each other over UDP, always 48 bytes (ELECTION-9.2). It does not name its sender.
 *
 * <pre>
 *  0 kind int | 4 tag long | 12 state int | 16 leader long, or the challenge of a CHALLENGE
 * 24 zxid long | 32 round long | 40 challenge long of a VOTE
 * </pre>
 *
 * @param tag chosen by who votes; whoever answers says it again
 * @param state what the sender is doing; LOOKING in a vote, whatever it does
 * @param leader whom it votes for or follows
 * @param zxid what that leader claimed as its last one
 * @param round in which the vote was cast, or the sender is
 * @param challenge that the receiver gave out for this tag; 0 without challenges
 */
public record VoteDatagram(
        Kind kind, long tag, PeerState state, ServerId leader, Zxid zxid, long round, long challenge) {
    /** The length of each. */
    public static final int BYTES = 48;

    private static final ServerId NO_LEADER = new ServerId(0);

    /** What it is, by its number on the wire. */
    public enum Kind {
        /** Asks for the challenge that a vote with this tag has to carry. */
        REQUEST,
        /** The challenge. */
        CHALLENGE,
        /** A vote of a server that looks for a leader. */
        VOTE,
        /** A vote arrived; with the state and the vote of who got it. */
        ACK;

        private static final Kind[] ALL = values();
    }

    /** Asks for the challenge for {@code tag}. */
    public static VoteDatagram request(long tag) {
        return new VoteDatagram(Kind.REQUEST, tag, PeerState.LOOKING, NO_LEADER, Zxid.ZERO, 0, 0);
    }

    /** Gives it, from a server in this state. */
    public static VoteDatagram challenge(long tag, PeerState state, long challenge) {
        return new VoteDatagram(Kind.CHALLENGE, tag, state, NO_LEADER, Zxid.ZERO, 0, challenge);
    }

    /** A vote; {@code challenge} is 0 where none is asked for. */
    public static VoteDatagram vote(long tag, ServerId leader, Zxid zxid, long round, long challenge) {
        return new VoteDatagram(Kind.VOTE, tag, PeerState.LOOKING, leader, zxid, round, challenge);
    }

    /** The answer to a vote. */
    public static VoteDatagram ack(long tag, PeerState state, ServerId leader, Zxid zxid, long round) {
        return new VoteDatagram(Kind.ACK, tag, state, leader, zxid, round, 0);
    }

    /**
     * Reads a datagram; what is behind 48 bytes is ignored.
     *
     * @throws MalformedException if the datagram is to be ignored, with a state that servers of 3.4 do not send among others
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

    /** All 48 bytes. */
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
