package io.matriarch.core.zab.role;

import io.matriarch.wire.ServerId;

/**
 * The successor that the current leader has announced for a leadership transfer.
 *
 * @param untilNanos the time at which the announcement expires if no transfer has happened
 */
public record NextLeader(ServerId sid, long untilNanos) {
    /** Longer than a transfer in which every phase reaches its timeout. */
    public static final int VALID_MILLIS = 3_000;

    public static NextLeader from(ZabContext zab, ServerId sid) {
        return new NextLeader(sid, zab.now().plusMillis(VALID_MILLIS));
    }
}
