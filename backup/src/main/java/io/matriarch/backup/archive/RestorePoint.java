package io.matriarch.backup.archive;

import io.matriarch.wire.Zxid;
import java.util.List;

/**
 * A resolved {@link Moment}.
 *
 * @param zxid the last transaction that the state includes
 * @param timeMillis the time of that transaction, by the clock of its leader
 * @param warnings sentences for the operator about doubts, such as a clock that went backward
 * @param mayBeUncommitted whether the zxid is so near the end of a server's log that only its ensemble can show that it was committed
 */
public record RestorePoint(Zxid zxid, long timeMillis, List<String> warnings, boolean mayBeUncommitted) {
    public RestorePoint {
        warnings = List.copyOf(warnings);
    }
}
