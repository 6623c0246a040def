package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The data of TRANSFER, which moves leadership to another server without an election. It is sent only between Matriarch servers that
 * announced the capability. The zxid field carries a number that the requester chooses and the response echoes.
 *
 * <pre>
 * kind int (0 ask, 1 answer, 2 go, 3 prepare, 4 prepared) | server long | isDone boolean | text ustring
 * </pre>
 *
 * @param kind the message type
 * @param server the new leader
 * @param isDone in a response, whether that server is now the leader, as far as the old leader knows
 * @param text in a response, a human-readable description of the outcome; otherwise empty
 */
public record LeadTransfer(Kind kind, ServerId server, boolean isDone, String text) {
    /** The maximum size of the packet's data, in bytes. */
    private static final int MAX_BYTES = 4096;

    /** The message types of TRANSFER. */
    public enum Kind {
        /** Learner to leader: requests a transfer to {@code server}. */
        ASK,
        /** Leader to learner: the outcome of the request. */
        ANSWER,
        /**
         * Leader to learner: follow {@code server}. The leader has stepped down, and all its proposals are committed on this connection.
         */
        GO,
        /** Leader to learner: connect to {@code server}, which will soon lead. If the learner is that server, it opens its quorum port. */
        PREPARE,
        /** Learner to leader: the preparation is complete. */
        PREPARED
    }

    /** Returns a request to transfer leadership to {@code server}. */
    public static LeadTransfer ask(ServerId server) {
        return new LeadTransfer(Kind.ASK, server, false, "");
    }

    /** Returns the response to a transfer request. */
    public static LeadTransfer answer(ServerId server, boolean isDone, String text) {
        return new LeadTransfer(Kind.ANSWER, server, isDone, text);
    }

    /** Returns the instruction to follow {@code server}. */
    public static LeadTransfer go(ServerId server) {
        return new LeadTransfer(Kind.GO, server, false, "");
    }

    /** Returns the announcement that {@code server} will soon lead. */
    public static LeadTransfer prepare(ServerId server) {
        return new LeadTransfer(Kind.PREPARE, server, false, "");
    }

    /** Returns the confirmation that the learner can switch to {@code server} immediately. */
    public static LeadTransfer prepared(ServerId server) {
        return new LeadTransfer(Kind.PREPARED, server, false, "");
    }

    /**
     * Decodes the packet's data.
     *
     * @throws MalformedException if the data is missing or too long, or the message type is unknown
     */
    public static LeadTransfer decode(@Nullable Bytes data) {
        if (data == null || data.length() > MAX_BYTES) {
            throw new MalformedException("invalid TRANSFER length: " + (data == null ? 0 : data.length()) + " bytes");
        }
        JuteReader in = new JuteReader(data);
        int kind = in.readInt();
        if (kind < 0 || kind >= Kind.values().length) {
            throw new MalformedException("unknown TRANSFER kind " + kind);
        }
        ServerId server = new ServerId(in.readLong());
        boolean isDone = in.readBoolean();
        String text = in.readString();
        return new LeadTransfer(Kind.values()[kind], server, isDone, text == null ? "" : text);
    }

    /** The packet's data. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(32 + text.length());
        out.writeInt(kind.ordinal());
        out.writeLong(server.value());
        out.writeBoolean(isDone);
        out.writeString(text);
        return out.toBytes();
    }
}
