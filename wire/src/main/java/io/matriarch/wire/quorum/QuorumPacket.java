package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One message between a learner and its leader (ZAB-3). Packets are sent back to back, without framing.
 *
 * <pre>
 * type int | zxid long | data buffer | authinfo vector of Id
 * </pre>
 *
 * @param type a {@link PacketType}, possibly an unknown one
 * @param zxid a value whose meaning depends on the type
 * @param data the record for this type, or null
 * @param auth the client's identities, required in REQUEST; otherwise null
 */
public record QuorumPacket(
        int type, long zxid, @Nullable Bytes data, @Nullable List<Id> auth) {
    /** The size of a packet without data and auth. */
    public static final int MIN_BYTES = 20;

    /** ZooKeeper's default size limit for one buffer or string (ZAB-1). */
    public static final int DEFAULT_LENGTH_LIMIT = 2_097_150;

    /** A sanity limit, above the number of identities that any connection has. */
    private static final int MAX_IDS = 4096;

    /** Returned by {@link #sizeIfComplete} if more input is needed. */
    public static final int INCOMPLETE = -1;

    /** A packet without data. */
    public static QuorumPacket of(int type, long zxid) {
        return new QuorumPacket(type, zxid, null, null);
    }

    /** A packet with data. */
    public static QuorumPacket of(int type, long zxid, @Nullable Bytes data) {
        return new QuorumPacket(type, zxid, data, null);
    }

    /** As {@link #sizeIfComplete(Bytes, int)} with {@link #DEFAULT_LENGTH_LIMIT}. */
    public static int sizeIfComplete(Bytes received) {
        return sizeIfComplete(received, DEFAULT_LENGTH_LIMIT);
    }

    /**
     * Returns the size of the packet at the start of {@code received}, or {@link #INCOMPLETE}. It reads only lengths, so repeated calls are
     * cheap. A packet larger than twice {@code lengthLimit} is rejected, which bounds the buffer of a stream decoder.
     *
     * @throws MalformedException as soon as a length is negative or exceeds {@code lengthLimit}
     */
    public static int sizeIfComplete(Bytes received, int lengthLimit) {
        JuteReader in = new JuteReader(received, lengthLimit);
        if (in.remaining() < 16) {
            return INCOMPLETE;
        }
        in.seek(12);
        if (!in.trySkipBuffer() || in.remaining() < 4) {
            return INCOMPLETE;
        }
        int ids = in.readInt();
        if (ids < -1 || ids > MAX_IDS) {
            throw new MalformedException("invalid authinfo count " + ids, in.position() - 4);
        }
        for (int i = 0; i < 2 * ids; i++) {
            if (!in.trySkipBuffer()) {
                return INCOMPLETE;
            }
            if (in.position() > 2L * lengthLimit) {
                throw new MalformedException("packet larger than " + 2L * lengthLimit + " bytes", in.position());
            }
        }
        return in.position();
    }

    /**
     * Reads one packet and advances {@code in} past it. If the packet is incomplete, returns null and leaves the position unchanged. The
     * data is a slice of the reader's range, so a caller that reuses its receive buffer must copy the bytes before decoding.
     *
     * @throws MalformedException if the input is not the start of a valid packet
     */
    public static @Nullable QuorumPacket tryDecode(JuteReader in) {
        int start = in.position();
        int size = sizeIfComplete(in.readRest());
        in.seek(start);
        return size == INCOMPLETE ? null : decode(in);
    }

    /** Reads one packet that is known to be complete. */
    public static QuorumPacket decode(Bytes packet) {
        return decode(new JuteReader(packet));
    }

    /** Reads one packet that is known to be complete, and advances {@code in} past it. */
    public static QuorumPacket decode(JuteReader in) {
        int type = in.readInt();
        long zxid = in.readLong();
        Bytes data = in.readBuffer();
        int count = in.readVectorCount(Id.MIN_BYTES);
        if (count <= 0) {
            return new QuorumPacket(type, zxid, data, count < 0 ? null : List.of());
        }
        Id[] ids = new Id[count];
        for (int i = 0; i < count; i++) {
            ids[i] = Id.decode(in);
        }
        return new QuorumPacket(type, zxid, data, Collections.unmodifiableList(Arrays.asList(ids)));
    }

    /** Writes the packet. */
    public void encode(JuteWriter out) {
        out.writeInt(type);
        out.writeLong(zxid);
        out.writeBuffer(data);
        if (auth == null) {
            out.writeInt(-1);
            return;
        }
        out.writeInt(auth.size());
        for (int i = 0; i < auth.size(); i++) {
            auth.get(i).encode(out);
        }
    }

    /** The packet's bytes. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(MIN_BYTES + (data == null ? 0 : data.length()));
        encode(out);
        return out.toBytes();
    }

    @Override
    public String toString() {
        return PacketType.name(type) + " 0x" + Long.toHexString(zxid)
                + (data == null || type == PacketType.SESSIONSECRET ? "" : " " + data)
                + (auth == null ? "" : " " + auth);
    }
}
