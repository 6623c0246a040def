package io.matriarch.core.zab.role;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A server's role in Zab once it has a leader: the leader itself or a learner. The default methods describe a looking server. */
public interface ZabRole extends LinkOwner {
    /** The role of a server that has no leader. */
    ZabRole NONE = new ZabRole() {};

    /** The phase: election, discovery, synchronization or broadcast. */
    default String phaseName() {
        return "election";
    }

    /** Whether this server is serving clients. */
    default boolean isServing() {
        return false;
    }

    /** The up-to-date observers that are connected to this server. */
    default List<ObserverLink> observerLinks() {
        return List.of();
    }

    /**
     * Transfers leadership without an election, or asks the leader to do so.
     *
     * @param server the target; null for the most suitable server
     * @param isLeaving whether this server is stopping, and so will not follow the new leader
     * @param requester receives the result, possibly before this method returns
     */
    default void transfer(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {
        requester.answered(false, "this server has no leader");
    }

    /** The next leader, as last announced; null if none is announced. */
    default @Nullable NextLeader announced() {
        return null;
    }

    /** Reports that this server is ready to switch to {@code next}. */
    default void prepared(NextLeader next) {}

    /** Handles a batch of entries read from the log. */
    default void logRead(Event.LogRead read) {}

    /** Called after the tree was rebuilt from disk. */
    default void reloaded() {}

    /** Called when storage has written a piece of any snapshot. */
    default void snapshotPieceWritten(long snapshotId) {}

    /** Receives in each step whether this server must take no transactions until its own snapshot has advanced (ZAB-R36). */
    default void setSnapshotBehind(boolean isBehind) {}

    /** Whether the host should stop reading from the leader for now. */
    default boolean isSaturated() {
        return false;
    }

    default void timePassed(Now now) {}

    default long deadlineNanos() {
        return Long.MAX_VALUE;
    }
}
