package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import java.util.List;

/**
 * A request for log records, or its response, on the election port (DISK-12). It is sent only to a server whose notifications
 * carry a {@link HistoryClaim}.
 *
 * <p>Records are requested backward from a zxid that the requester is known to have had. Two histories that contain the same zxid
 * are equal up to it, so the response cannot contain a proposal from another branch.
 *
 * <pre>
 * request:  "MRP?" int | before long | after long
 * response: "MRP!" int | before long | predecessor long | count int | count buffers
 * </pre>
 */
public sealed interface RepairMessage permits RepairMessage.Request, RepairMessage.Response, CopyMessage {
    int REQUEST_MAGIC = 0x4D52503F;
    int RESPONSE_MAGIC = 0x4D525021;

    /** A response holds this many bytes of records at most, or a single larger record. */
    int BATCH_BYTES = 4 << 20;

    /** The longest frame of a response. */
    int MAX_BYTES = LogFormat.MAX_PAYLOAD_BYTES + 64;

    /** The body of one frame. */
    default Bytes encode() {
        JuteWriter out = new JuteWriter();
        encode(out);
        return out.toBytes();
    }

    /** Appends the body of one frame. */
    void encode(JuteWriter out);

    /** Whether this is a response, which may be as long as {@link #MAX_BYTES}. */
    default boolean isResponse() {
        return false;
    }

    /**
     * Requests the records that precede {@code before} in its epoch. If {@code before} is the first zxid of its epoch, requests
     * only the zxid of its predecessor.
     *
     * @param after records up to this zxid are not needed
     */
    record Request(Zxid before, Zxid after) implements RepairMessage {
        @Override
        public void encode(JuteWriter out) {
            out.writeInt(REQUEST_MAGIC);
            out.writeLong(before.value());
            out.writeLong(after.value());
        }
    }

    /**
     * The response to a request.
     *
     * @param predecessor the zxid directly before {@code before}; {@link Zxid#NONE} if the sender cannot help
     * @param records consecutive transactions that end with {@code predecessor}, oldest first
     */
    record Response(Zxid before, Zxid predecessor, List<Bytes> records) implements RepairMessage {
        /** Copies the list. */
        public Response {
            records = List.copyOf(records);
        }

        @Override
        public boolean isResponse() {
            return true;
        }

        /** The response of a server that has no intact copy. */
        public static Response unavailable(Zxid before) {
            return new Response(before, Zxid.NONE, List.of());
        }

        @Override
        public void encode(JuteWriter out) {
            out.writeInt(RESPONSE_MAGIC);
            out.writeLong(before.value());
            out.writeLong(predecessor.value());
            RecordList.encode(records, out);
        }
    }

    /** Whether a frame holds a repair message rather than a notification. */
    static boolean isOne(Bytes body) {
        int magic = body.length() < Integer.BYTES ? 0 : new JuteReader(body).readInt();
        return magic == REQUEST_MAGIC || magic == RESPONSE_MAGIC || magic == CopyMessage.MAGIC;
    }
}
