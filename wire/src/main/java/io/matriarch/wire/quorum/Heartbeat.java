package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of a short heartbeat, a PING from a leader of ours to a learner of ours that asked for it; Apache's pings carry
 * none. In the place of the zxid is the heartbeat's number with its sign changed, so that no answer to it can be taken for one to an ordinary
 * ping.
 *
 * <pre>
 * patienceMillis int
 * leastMillis    int, only if it is less
 * </pre>
 *
 * @param patienceMillis how long the learner is to wait for another heartbeat before it looks for a leader, at least 1
 * @param leastMillis how long it waits even if the leader's machine does not answer (ZAB-R29), 1 to {@code patienceMillis}
 */
public record Heartbeat(int patienceMillis, int leastMillis) {
    private static final int LENGTH = 8;

    /** Refuses times that contradict each other. */
    public Heartbeat {
        if (leastMillis < 1 || leastMillis > patienceMillis) {
            throw new MalformedException(
                    "invalid heartbeat timeouts: minimum " + leastMillis + " ms, maximum " + patienceMillis + " ms");
        }
    }

    /** One whose receiver waits for so long in any case. */
    public Heartbeat(int patienceMillis) {
        this(patienceMillis, patienceMillis);
    }

    /**
     * Reads the packet's data; bytes behind are ignored.
     *
     * @throws MalformedException if there is none, or no time to wait
     */
    public static Heartbeat decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("a heartbeat without data");
        }
        JuteReader in = new JuteReader(data);
        int patienceMillis = in.readInt();
        return new Heartbeat(patienceMillis, data.length() < LENGTH ? patienceMillis : in.readInt());
    }

    /** The packet's data. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(LENGTH);
        out.writeInt(patienceMillis);
        if (leastMillis < patienceMillis) {
            out.writeInt(leastMillis);
        }
        return out.toBytes();
    }

    /** What stands in the place of the zxid; {@code number} counts from 1. */
    public static long zxidOf(long number) {
        return -number;
    }

    /** The number behind what {@link #zxidOf} made. */
    public static long numberOf(long zxid) {
        return -zxid;
    }
}
