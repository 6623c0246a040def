package io.matriarch.server.history;

import io.matriarch.wire.Zxid;

/**
 * A change to one znode.
 *
 * @param zxid the transaction that made the change
 * @param index the position among the changes of that transaction that the reader is allowed to see
 */
public record Change(Zxid zxid, int index, Kind kind, String path) {
    /** The type of change. CHANGED means that the data was set. */
    public enum Kind {
        CREATED,
        CHANGED,
        DELETED
    }
}
