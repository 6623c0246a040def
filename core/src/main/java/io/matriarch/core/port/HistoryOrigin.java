package io.matriarch.core.port;

import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a recovered history that tell whether other servers can have more of it (ZAB-20, ZAB-21).
 *
 * @param isDeclaredNew whether an operator has declared that this empty server never had data, so that it may vote at once
 * @param record null if no release that records admissions has used the directory
 */
public record HistoryOrigin(
        StandaloneMark mark,
        boolean isDeclaredNew,
        @Nullable DirectoryRecord record) {
    /** An ordinary member of an ensemble. */
    public static final HistoryOrigin MEMBER = new HistoryOrigin(StandaloneMark.NONE, false, null);

    /**
     * The content of the file {@code admissions}.
     *
     * @param directory the random identity of this data directory
     * @param isCopy whether the history is a provisional copy, which may lack writes that this server has acknowledged
     */
    public record DirectoryRecord(long directory, Provenance provenance, boolean isCopy) {
        /** The record of a server that holds no provisional copy. */
        public DirectoryRecord(long directory, Provenance provenance) {
            this(directory, provenance, false);
        }
    }

    /**
     * Marks a history that one server has continued without any other member.
     *
     * @param epoch the last epoch in which the server ran alone. Other servers may have the history once currentEpoch is higher
     * @param sharedUpTo the last zxid from before it ran alone, which former peers may also have; {@link Zxid#NONE} for an ensemble of one
     *     without former peers
     * @param sharedEpoch its currentEpoch from before it ran alone
     */
    public record StandaloneMark(long epoch, Zxid sharedUpTo, Kind kind, long sharedEpoch) {
        public static final StandaloneMark NONE = new StandaloneMark(-1, Zxid.NONE, Kind.STANDALONE);

        /** The mode in which the server last ran alone. */
        public enum Kind {
            STANDALONE,
            /** An ensemble of one. Its next ID is related to its last one, so that its backups continue. */
            ONLY_MEMBER,
            /** Probably standalone, according to the files of an older release. A member of an ensemble can have the same files. */
            GUESSED
        }

        /** A mark for a server whose last epoch with its peers had a transaction. */
        public StandaloneMark(long epoch, Zxid sharedUpTo, Kind kind) {
            this(epoch, sharedUpTo, kind, Math.max(0, sharedUpTo.epoch()));
        }

        /** Whether the server logged {@code zxid}, which is in its history, while it ran alone. */
        public boolean covers(Zxid zxid) {
            return zxid.isAfter(sharedUpTo) && zxid.epoch() <= epoch;
        }

        public boolean isGuessed() {
            return kind == Kind.GUESSED;
        }
    }
}
