package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/** A UDP message of {@code electionAlg=0}: a query, or the vote of the queried server (ELECTION-9.1). */
public sealed interface PollDatagram {
    /** Encodes the datagram. */
    Bytes encode();

    /**
     * Decodes a datagram.
     *
     * @throws MalformedException if it is neither a query nor a response and must be ignored
     */
    static PollDatagram decode(Bytes datagram) {
        int length = datagram.length();
        if (length != Question.BYTES && length < Answer.LEAST_BYTES) {
            throw new MalformedException("invalid poll length: " + length + " bytes");
        }
        JuteReader in = new JuteReader(datagram);
        int xid = in.readInt();
        return length == Question.BYTES
                ? new Question(xid)
                : new Answer(xid, new ServerId(in.readLong()), new ServerId(in.readLong()), new Zxid(in.readLong()));
    }

    /** A query. It consists of the four-byte {@code xid}, which the response echoes. */
    record Question(int xid) implements PollDatagram {
        static final int BYTES = 4;

        @Override
        public Bytes encode() {
            JuteWriter out = new JuteWriter(BYTES);
            out.writeInt(xid);
            return out.toBytes();
        }
    }

    /**
     * The response to a query.
     *
     * <pre>
     * 0 xid int | 4 sid long | 12 leader long | 20 zxid long | 28 eight unused bytes
     * </pre>
     *
     * @param sid the responding server
     * @param leader the server that it votes for or follows; its own id if it is the leader
     * @param zxid the zxid of that vote; a leader sends its last proposed zxid, and a follower sends 0
     */
    record Answer(int xid, ServerId sid, ServerId leader, Zxid zxid) implements PollDatagram {
        static final int LEAST_BYTES = 28;
        private static final int BYTES = 36;

        @Override
        public Bytes encode() {
            JuteWriter out = new JuteWriter(BYTES);
            out.writeInt(xid);
            out.writeLong(sid.value());
            out.writeLong(leader.value());
            out.writeLong(zxid.value());
            out.writeLong(0);
            return out.toBytes();
        }
    }
}
