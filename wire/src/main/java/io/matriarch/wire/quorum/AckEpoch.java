package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of ACKEPOCH (ZAB-4): epoch int.
 *
 * @param epoch the learner's currentEpoch, or {@link #DO_NOT_COUNT} if it has already accepted the new epoch
 */
public record AckEpoch(int epoch) {
    /** The learner accepted this epoch earlier. It follows the leader, but does not count toward the quorum for the epoch. */
    public static final int DO_NOT_COUNT = -1;

    /**
     * Decodes the packet's data.
     *
     * @throws MalformedException if the data is missing
     */
    public static AckEpoch decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("ACKEPOCH without data");
        }
        return new AckEpoch(new JuteReader(data).readInt());
    }

    /** The packet's data: 4 bytes. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16);
        out.writeInt(epoch);
        return out.toBytes();
    }
}
