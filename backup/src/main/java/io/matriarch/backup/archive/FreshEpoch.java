package io.matriarch.backup.archive;

import io.matriarch.core.zab.log.Epochs;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The epoch of a restored or recovered database, whose old ensemble cannot be asked for its epoch.
 *
 * <p>The old ensemble may have held any number of elections since the files were written, and may have been restored or recovered. No file
 * records that, so the epoch comes from the clock: it is the number of seconds since 2026. An ensemble stays below that number unless it
 * averages more than one epoch per second. The range lasts until 2093.
 *
 * @param doubt a sentence for the operator if the clock seems wrong; otherwise null
 */
public record FreshEpoch(long epoch, @Nullable String doubt) {
    /** The highest usable epoch. It leaves room for the elections of the new ensemble. */
    public static final long HIGHEST = Epochs.LAST - 1_000_000;

    private static final Instant ORIGIN = Instant.parse("2026-01-01T00:00:00Z");

    /** The room for elections that the files do not show, if the clock is of no use. */
    private static final long MARGIN = 1_000;

    private static final Duration MAX_SKEW = Duration.ofMinutes(1);

    /**
     * Chooses an epoch above {@code highestUsed}. The caller must reject one above {@link #HIGHEST}.
     *
     * @param lastWritten the time of the newest known transaction; null if it is unknown
     * @param maxAge the age of that transaction above which the clock is suspected to be ahead
     */
    public static FreshEpoch after(long highestUsed, @Nullable Instant lastWritten, Duration maxAge, Instant now) {
        long byClock = Duration.between(ORIGIN, now).toSeconds() + 1;
        String clock = "This machine's clock shows " + now + ", which is ";
        if (byClock <= highestUsed || (lastWritten != null && lastWritten.isAfter(now.plus(MAX_SKEW)))) {
            long epoch = Math.max(byClock, highestUsed + MARGIN);
            return new FreshEpoch(
                    epoch,
                    clock + "behind the data's epoch " + highestUsed
                            + " or its last transaction. Zxids can repeat if the old"
                            + " ensemble, or an earlier restore or recovery, reached epoch " + epoch + ".");
        } else if (lastWritten != null && now.isAfter(lastWritten.plus(maxAge))) {
            return new FreshEpoch(
                    byClock,
                    clock
                            + Duration.between(lastWritten, now).toHours()
                            + " hours after the last transaction. If the clock is ahead, a later restore or recovery can"
                            + " choose a lower epoch than " + byClock + ".");
        }
        return new FreshEpoch(byClock, null);
    }

    /** Waits for the next second, so that a later command chooses a higher epoch. Call it before the epoch is stored. */
    public static void reserve() throws InterruptedException {
        Thread.sleep(1_000 - System.currentTimeMillis() % 1_000);
    }
}
