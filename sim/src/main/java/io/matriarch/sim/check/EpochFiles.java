package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.wire.Bytes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks a server's two epoch files, as they would be after a power loss at this moment. */
public final class EpochFiles {
    private final int sid;
    private final Function<String, @Nullable Bytes> durableFile;
    private long highestAccepted;
    private long highestCurrent;
    private long lostCurrent;

    /** {@code durableFile} returns the durable content of {@code acceptedEpoch} or {@code currentEpoch}, or null if the file is missing. */
    public EpochFiles(int sid, Function<String, @Nullable Bytes> durableFile) {
        this.sid = sid;
        this.durableFile = durableFile;
    }

    /** Returns the durable acceptedEpoch, or 0 if the file is missing. */
    long accepted() {
        return read("acceptedEpoch");
    }

    /** Returns the durable currentEpoch, or 0 if the file is missing. */
    long current() {
        return read("currentEpoch");
    }

    /** Returns whether currentEpoch has reached {@code epoch}, on this disk or on one that was lost. */
    boolean hasReached(long epoch) {
        return Math.max(current(), lostCurrent) >= epoch;
    }

    /** Resets the checks after the disk was replaced. */
    void diskLost() {
        historyDiscarded();
        highestAccepted = 0;
    }

    /** Allows currentEpoch to start over, because the server discards a history without znodes (ZAB-20). */
    void historyDiscarded() {
        lostCurrent = Math.max(lostCurrent, highestCurrent);
        highestCurrent = 0;
    }

    /** Checks the epochs. Call this whenever the disk may have changed. */
    public void check(ServerLog log) {
        long accepted = accepted();
        long current = current();
        require(
                accepted >= highestAccepted && current >= highestCurrent,
                Invariant.EPOCHS_ON_DISK,
                () -> "server " + sid + " has acceptedEpoch " + accepted + " and currentEpoch " + current
                        + " on disk after " + highestAccepted + " and " + highestCurrent);
        require(
                current <= accepted,
                Invariant.EPOCHS_ON_DISK,
                () -> "server " + sid + " has currentEpoch " + current + " above acceptedEpoch " + accepted
                        + " on disk");
        long logged = Zxids.epoch(log.lastForced());
        require(
                logged <= accepted,
                Invariant.EPOCHS_ON_DISK,
                () -> "server " + sid + " has fsynced " + Zxids.show(log.lastForced()) + " with acceptedEpoch "
                        + accepted + " on disk");
        highestAccepted = accepted;
        highestCurrent = current;
    }

    private long read(String name) {
        Bytes content = durableFile.apply(name);
        if (content == null || content.isEmpty()) {
            return 0;
        }
        String text = content.asUtf8().strip();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new InvariantViolation(
                    Invariant.EPOCHS_ON_DISK, "server " + sid + " has '" + text + "' in " + name, e);
        }
    }
}
