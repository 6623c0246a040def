package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;

/** What servers with {@code electionAlg=0} send each other over UDP: a question, and the vote of who is asked (ELECTION-9.1). */
public sealed interface PollDatagram {
    /** All bytes. */
    Bytes encode();

    /**
     * Reads a datagram.
     *
     * @throws MalformedException if it is neither, and to be ignored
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

    /** Four bytes: {@code xid}, which the answer has to repeat. */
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
     * <pre>
     * 0 xid int | 4 sid long | 12 leader long | 20 zxid long | 28 eight bytes without a meaning
     * </pre>
     *
     * @param sid who answers
     * @param leader whom it votes for or follows, or itself
     * @param zxid of that vote; of a leader the last that it proposed; of a follower 0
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
