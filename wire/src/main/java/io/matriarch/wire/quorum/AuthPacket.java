package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One step of a SASL exchange between servers, on either port (ELECTION-1.10, ZAB-2.3). Packets have no length prefix.
 *
 * <pre>
 * magic long | status int: 0 in progress, 1 success, -1 error | token buffer: length int, -1 for none | bytes
 * </pre>
 *
 * @param token the token of the SASL mechanism; null if there is none
 */
public record AuthPacket(Status status, @Nullable Bytes token) {
    /** The first bytes of every packet. They are neither a valid notification length nor a quorum packet type. */
    public static final long MAGIC = 0x5F24_3501_3501_EDCCL;
    /** The maximum token size. DIGEST-MD5 and Kerberos tokens are much smaller. */
    public static final int MAX_TOKEN_BYTES = 64 * 1024;

    private static final int HEADER_BYTES = 16;

    /** The state of the exchange according to the sender. */
    public enum Status {
        /** A further token is expected. */
        IN_PROGRESS(0),
        /** The connecting server is authenticated. */
        SUCCESS(1),
        /** The connecting server failed authentication or violated the protocol. */
        ERROR(-1);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        private static Status of(int code) {
            for (Status status : values()) {
                if (status.code == code) {
                    return status;
                }
            }
            throw new MalformedException("unknown status " + code + " of an authentication packet");
        }
    }

    public AuthPacket {
        Objects.requireNonNull(status, "status");
    }

    /** Whether {@code first} can be the first byte of an authentication packet. No other message between servers starts with it. */
    public static boolean canBeginWith(byte first) {
        return first == (byte) (MAGIC >>> 56);
    }

    /**
     * Reads a packet and advances {@code in} past it. If the packet is incomplete, returns null and leaves the position unchanged.
     *
     * @throws MalformedException if the input is not an authentication packet or its token is too long
     */
    public static @Nullable AuthPacket tryDecode(JuteReader in) {
        int start = in.position();
        if (in.remaining() < HEADER_BYTES) {
            return null;
        }
        if (in.readLong() != MAGIC) {
            throw new MalformedException("an authentication packet was expected", start);
        }
        Status status = Status.of(in.readInt());
        int length = in.readInt();
        if (length < -1 || length > MAX_TOKEN_BYTES) {
            throw new MalformedException("invalid token length: " + length + " bytes", in.position() - 4);
        }
        if (length > in.remaining()) {
            in.seek(start);
            return null;
        }
        return new AuthPacket(status, length < 0 ? null : in.readRaw(length));
    }

    /** Encodes the packet. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter();
        out.writeLong(MAGIC);
        out.writeInt(status.code);
        if (token == null) {
            out.writeInt(-1);
        } else {
            out.writeBuffer(token);
        }
        return out.toBytes();
    }
}
