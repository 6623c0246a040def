package io.matriarch.backup.history;

import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An output format of {@code matriarch history}. */
public interface HistoryPrinter {
    /** A znode's data and ACL before a change. Both are empty before a create. */
    record Previous(@Nullable Bytes data, List<Acl> acl) {
        static final Previous NONE = new Previous(null, List.of());
    }

    /** Prints nothing, for a scan that only collects the summary. */
    HistoryPrinter SILENT = new HistoryPrinter() {};

    /** Prints the start of a stretch of history without a gap. */
    default void range(RestorableRange range) {}

    /** Prints the reason why the history after {@code range} is missing. */
    default void gap(RestorableRange range, String problem) {}

    default void change(ZnodeChange change, Previous previous, @Nullable SessionClient client) {}

    /** Prints a deletion or an overwrite, and the command that undoes it. */
    default void incident(Incident incident, @Nullable SessionClient client, String command) {}
}
