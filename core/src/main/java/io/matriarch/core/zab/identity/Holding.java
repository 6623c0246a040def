package io.matriarch.core.zab.identity;

import io.matriarch.wire.Provenance;

/** The history that one server holds. */
record Holding(Content content, Provenance provenance, HistoryEnd end) {
    /** The data that the server would lose with that history. */
    enum Content {
        /** It has never joined a leader. */
        EMPTY,
        /** It has joined a leader, but has stored no transaction. */
        EPOCH,
        /** It has transactions, but no users' data. */
        SESSIONS,
        /** It has users' data. */
        ZNODES,
        /** It has never joined a leader, and holds a provisional copy of another voter's history with users' data. */
        COPY,
        /** It is damaged, or runs software that does not tell. */
        UNKNOWN
    }

    /** Whether the server has no transaction, so that it can follow any leader. */
    boolean isBlank() {
        return content == Content.EMPTY || content == Content.EPOCH;
    }

    /** Whether the server is known to have no users' data. */
    boolean isUnused() {
        return isBlank() || content == Content.SESSIONS;
    }

    boolean hasZnodes() {
        return content == Content.ZNODES || isCopy();
    }

    boolean isCopy() {
        return content == Content.COPY;
    }

    boolean hasId() {
        return provenance.ensemble().isKnown();
    }

    boolean conflictsWith(Holding other) {
        return provenance.conflictsWith(other.provenance);
    }

    /** Whether {@code other} was forked from this history, has all of it, and would win an election against it. */
    boolean isPrefixOf(Holding other) {
        return other.provenance.continues(provenance, end.zxid()) && other.end.isAfter(end);
    }
}
