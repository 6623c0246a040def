package io.matriarch.core.zab.role;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a server is in Zab once it has decided for a leader: that leader itself, or a learner of it. What stands here holds for a
 * server that still looks for one.
 */
public interface ZabRole extends LinkOwner {
    /** No leader is decided for. */
    ZabRole NONE = new ZabRole() {};

    /** Election, discovery, synchronization or broadcast. */
    default String phaseName() {
        return "election";
    }

    /** Whether clients are served. */
    default boolean isServing() {
        return false;
    }

    /** Observers that get everything from this server as it is committed. */
    default List<ObserverLink> observerLinks() {
        return List.of();
    }

    /**
     * Lets another server lead, without an election, or asks the leader to.
     *
     * @param server which one; null for the one that is fit best
     * @param isLeaving whether this server will not follow it: it stops
     * @param requester told what becomes of it, perhaps before this returns
     */
    default void transfer(@Nullable ServerId server, boolean isLeaving, TransferRequester requester) {
        requester.answered(false, "this server has no leader");
    }

    /** Who is to lead soon, as it was announced last; null if nobody is announced. */
    default @Nullable NextLeader announced() {
        return null;
    }

    /** This server can turn to {@code next} at once. */
    default void prepared(NextLeader next) {}

    /** A piece of the log that was asked for. */
    default void logRead(Event.LogRead read) {}

    /** The tree was rebuilt from disk. */
    default void reloaded() {}

    default void timePassed(Now now) {}

    default long deadlineNanos() {
        return Long.MAX_VALUE;
    }
}
