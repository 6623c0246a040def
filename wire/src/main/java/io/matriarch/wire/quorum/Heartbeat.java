package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of a fast heartbeat: a PING from a Matriarch leader to a Matriarch learner that announced the capability. ZooKeeper's pings have
 * no data. The zxid field carries the negated heartbeat number, so that a response cannot be confused with the response to an ordinary
 * ping.
 *
 * <pre>
 * timeout in milliseconds          int
 * minimum timeout in milliseconds  int, only if it is less than the timeout
 * </pre>
 *
 * @param silenceLimitMillis how long the learner waits for the next heartbeat before it starts an election; at least 1
 * @param minTimeoutMillis how long it waits even if the leader's host is unreachable (ZAB-R29); from 1 to {@code silenceLimitMillis}
 */
public record Heartbeat(int silenceLimitMillis, int minTimeoutMillis) {
    private static final int LENGTH = 8;

    /** Rejects inconsistent timeouts. */
    public Heartbeat {
        if (minTimeoutMillis < 1 || minTimeoutMillis > silenceLimitMillis) {
            throw new MalformedException("invalid heartbeat timeouts: minimum " + minTimeoutMillis + " ms, maximum "
                    + silenceLimitMillis + " ms");
        }
    }

    /** Creates a heartbeat whose minimum timeout equals its timeout. */
    public Heartbeat(int silenceLimitMillis) {
        this(silenceLimitMillis, silenceLimitMillis);
    }

    /**
     * Decodes the packet's data and ignores trailing bytes.
     *
     * @throws MalformedException if the data is missing or a timeout is invalid
     */
    public static Heartbeat decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("a heartbeat without data");
        }
        JuteReader in = new JuteReader(data);
        int timeoutMillis = in.readInt();
        return new Heartbeat(timeoutMillis, data.length() < LENGTH ? timeoutMillis : in.readInt());
    }

    /** The packet's data. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(LENGTH);
        out.writeInt(silenceLimitMillis);
        if (minTimeoutMillis < silenceLimitMillis) {
            out.writeInt(minTimeoutMillis);
        }
        return out.toBytes();
    }

    /** Returns the value of the zxid field for a heartbeat. {@code number} starts at 1. */
    public static long zxidOf(long number) {
        return -number;
    }

    /** Returns the heartbeat number in a zxid field; the inverse of {@link #zxidOf}. */
    public static long numberOf(long zxid) {
        return -zxid;
    }
}
