package io.matriarch.core.zab.identity;

/** The relation of a server's data directory to the other servers. */
enum HistoryState {
    /** Has not joined a leader, and no voter knows of an earlier disk. It is empty, or holds a provisional copy. */
    NEW,
    /** Like NEW, but a voter knows of an earlier disk, which may have acknowledged writes. */
    LOST,
    /** Has joined a leader. Zab alone protects its writes. */
    MEMBER,
    /** Runs without other members. */
    ALONE,
    /** Wrote its whole history alone, and has not seen another server store it. */
    ORIGINAL,
    /** Like ORIGINAL, but another history is known to exist, whose servers may have no ID to show that. */
    FORKED,
    /** Has no users' data of its own, and is about to discard its history for one that has. */
    OBSOLETE;

    boolean isUnjoined() {
        return this == NEW || this == LOST;
    }

    boolean isUnshared() {
        return this == ORIGINAL || this == FORKED;
    }

    /** Returns {@code next}. Throws IllegalStateException if a running server cannot make that transition. */
    HistoryState to(HistoryState next) {
        boolean isLegal = switch (this) {
            case NEW, LOST -> next == LOST || next == MEMBER || next == OBSOLETE;
            case ALONE -> next == MEMBER;
            case MEMBER, ORIGINAL, FORKED -> next == MEMBER || next == FORKED || next == OBSOLETE;
            case OBSOLETE -> next == NEW;
        };
        if (next != this && !isLegal) {
            throw new IllegalStateException("a history cannot go from " + this + " to " + next);
        }
        return next;
    }
}
