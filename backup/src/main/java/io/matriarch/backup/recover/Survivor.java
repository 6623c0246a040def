package io.matriarch.backup.recover;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A surviving server, or a copy of its data.
 *
 * @param sid the server id, or null if it is unknown
 * @param source the path or address that was examined
 * @param history the end of its history, or null if that cannot be determined
 * @param problem why the history is unknown and what to do, or ""
 */
record Survivor(
        @Nullable ServerId sid, String source, @Nullable History history, String problem) {
    /**
     * The end of a history.
     *
     * @param highestEpoch the highest epoch that the server has accepted or has in its tree
     * @param lastWritten the time of the last transaction, or null if it is unknown
     * @param ensemble the ensemble ID, which running servers do not report
     * @param leaseMillis the longest timeout of a session that owns an ephemeral znode; 0 for a running server
     * @param hasPolicy whether the tree has an isolation policy; false for a running server
     */
    record History(
            long currentEpoch,
            Zxid last,
            long highestEpoch,
            @Nullable Instant lastWritten,
            EnsembleId ensemble,
            int leaseMillis,
            boolean hasPolicy) {
        /** The order of votes in an election (ELECTION-3.3), without the server id, which only breaks ties. */
        static final Comparator<History> BY_VOTE =
                Comparator.comparingLong(History::currentEpoch).thenComparing(History::last);

        boolean isEmpty() {
            return last.value() <= 0;
        }
    }

    static Survivor of(@Nullable ServerId sid, String source, History history) {
        return new Survivor(sid, source, history, "");
    }

    static Survivor unknown(@Nullable ServerId sid, String source, String problem) {
        return new Survivor(sid, source, null, problem);
    }

    String name() {
        return sid == null ? source : "server " + sid + " (" + source + ")";
    }
}
