package io.matriarch.server.history;

import io.matriarch.wire.Zxid;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts about one session in one server's transaction log and snapshots.
 *
 * @param opened the createSession transaction; null if it was not found
 * @param lastWrite the last write request; null if none was found
 * @param ended the closeSession transaction; null if it was not found
 * @param timeoutMillis the timeout with which the session was opened; 0 if unknown
 * @param ephemerals the session's znodes when it ended, or now if it is alive; null if unknown
 * @param omitted the number of further ones, which the reader may not see or which exceed the limit
 * @param searchedFrom the search covered the transactions after this zxid
 * @param searchedTo the newest zxid that the search saw
 * @param limitation why the search is incomplete; empty if it is complete
 */
public record SessionHistory(
        State state,
        @Nullable Mark opened,
        @Nullable Mark lastWrite,
        @Nullable Mark ended,
        int timeoutMillis,
        @Nullable List<Ephemeral> ephemerals,
        int omitted,
        Zxid searchedFrom,
        Zxid searchedTo,
        String limitation) {

    /** The state of the session at the end of the log. */
    public enum State {
        ALIVE,
        /** Its client, or the witness of its last will, closed it. */
        CLOSED,
        /** A server ended it, at its timeout or for an operator. */
        EXPIRED,
        /** It is not alive, and no end was found. It may never have existed. */
        ABSENT,
        UNKNOWN
    }

    /** The position of a transaction, with the leader's time. */
    public record Mark(Zxid zxid, long timeMillis) {}

    /**
     * An ephemeral znode.
     *
     * @param position its place among the ephemeral sequential children of its parent, from 1; 0 if it is not one, or if that is unknown
     * @param nextSession for the first, the next other session in that queue; otherwise 0
     */
    public record Ephemeral(String path, int position, long nextSession) {}
}
