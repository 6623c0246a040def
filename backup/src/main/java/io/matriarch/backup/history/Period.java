package io.matriarch.backup.history;

import io.matriarch.backup.archive.Moment;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/** The bounds of {@code --since} and {@code --until}, both inclusive. Each transaction is judged by its own zxid and time. */
record Period(@Nullable Moment since, @Nullable Moment until) {
    boolean isBefore(Zxid zxid, long timeMillis) {
        return compare(zxid, timeMillis, since) < 0;
    }

    /** Whether {@code --since} was given, and precedes this transaction. */
    boolean startsBefore(Zxid zxid, long timeMillis) {
        return compare(zxid, timeMillis, since) > 0;
    }

    boolean isAfter(Zxid zxid, long timeMillis) {
        return compare(zxid, timeMillis, until) > 0;
    }

    /** Whether the bounds are of the same kind and in the wrong order. */
    boolean isReversed() {
        if (since instanceof Moment.AtZxid at) {
            return until instanceof Moment.AtZxid end && at.zxid().isAfter(end.zxid());
        }
        return since instanceof Moment.AtTime at && until instanceof Moment.AtTime end && at.millis() > end.millis();
    }

    private static int compare(Zxid zxid, long timeMillis, @Nullable Moment bound) {
        if (bound instanceof Moment.AtZxid at) {
            return zxid.compareTo(at.zxid());
        }
        return bound instanceof Moment.AtTime at ? Long.compare(timeMillis, at.millis()) : 0;
    }
}
