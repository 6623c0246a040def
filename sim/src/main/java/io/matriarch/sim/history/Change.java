package io.matriarch.sim.history;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.text.Hex;
import org.jspecify.annotations.Nullable;

/**
 * An acknowledged change to a znode.
 * @param above an exclusive lower bound of the change's zxid
 * @param zxid an inclusive upper bound of the change's zxid; exact if {@code above} is the preceding zxid
 * @param type a {@link io.matriarch.wire.client.WatchEvent} type
 * @param data the znode's data after the change; null after a delete
 * @param version {@code Stat.version} after the change; -1 after a delete
 */
record Change(long above, long zxid, int type, @Nullable Bytes data, int version, Call cause) {
    static final int DELETED = -1;

    static Change at(long zxid, int type, @Nullable Bytes data, int version, Call cause) {
        return new Change(zxid - 1, zxid, type, data, version, cause);
    }

    boolean isDeletion() {
        return version == DELETED;
    }

    @Override
    public String toString() {
        return "[" + cause + "] at " + Hex.of(zxid);
    }
}
