package io.matriarch.candidate.internal.sql;

import io.matriarch.candidate.EndReason;
import io.matriarch.candidate.FencedException;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Decides from a leadership alone whether a transaction may begin or commit. Each check throws {@link FencedException}. */
public final class LeaseCheck {
    /** After these, the candidate keeps its znode until its work has stopped. */
    private static final Set<EndReason> ORDERLY =
            Set.of(EndReason.RESIGNED, EndReason.HANDED_OVER, EndReason.UNHEALTHY, EndReason.CLOSED);

    private LeaseCheck() {}

    /** Rejects a leadership that has ended. */
    public static void requireCurrent(Leadership leadership) {
        if (!leadership.isCurrent()) {
            throw ended(leadership, null);
        }
    }

    /**
     * Also accepts a leader that is stepping down, so that a deployment repeats no work. The caller's work must delay the handover. The lease
     * is not renewed meanwhile, so the servers must confirm the znode once it has run out.
     */
    public static void requireExclusive(Leadership leadership) {
        if (!leadership.endReason().map(ORDERLY::contains).orElse(true)) {
            throw ended(leadership, null);
        }
        if (leadership.timeToStop().isZero() && !confirmZnode(leadership)) {
            throw rejection(leadership, "another candidate may lead by now", null);
        }
    }

    /** Also queries the servers, because a lease outlives a deleted znode. Without a response, the lease decides. */
    static void requireZnode(Leadership leadership) {
        requireExclusive(leadership);
        if (!confirmZnode(leadership)) {
            requireExclusive(leadership);
        }
    }

    /** As {@link #requireZnode}, for work that may not have delayed the handover. Without a response, it is rejected. */
    static void requireConfirmedZnode(Leadership leadership) {
        requireExclusive(leadership);
        if (!confirmZnode(leadership)) {
            throw ended(leadership, null);
        }
    }

    /** Returns false without a response. */
    private static boolean confirmZnode(Leadership leadership) {
        boolean isInterrupted = Thread.interrupted(); // by the end of the leadership
        try {
            leadership.multi(List.of());
            return true;
        } catch (KeeperException.NoNodeException e) {
            throw rejection(leadership, "its znode was deleted", e);
        } catch (InterruptedException e) {
            isInterrupted = true;
            return false;
        } catch (KeeperException | UnsupportedOperationException e) {
            return false;
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns the exception for a transaction that did not reach its commit before its leadership ended. */
    public static FencedException ended(Leadership leadership, @Nullable Throwable cause) {
        String reason = leadership.endReason().map(Enum::name).orElse("unknown");
        return rejection(leadership, "its lease has ended (" + reason + ")", cause);
    }

    static FencedException superseded(Leadership leadership, FenceKey.Row row, long storedToken) {
        return rejection(
                leadership,
                "a later leader has begun, with token " + storedToken
                        + ". If the servers have lost their data, stop all instances and delete the row '"
                        + row.election() + "' from matriarch_fence",
                null);
    }

    private static FencedException rejection(Leadership leadership, String why, @Nullable Throwable cause) {
        return new FencedException(
                "The transaction of " + ZnodePaths.parentOf(leadership.path()) + " with token "
                        + leadership.fencingToken() + " is rolled back: " + why + ".",
                cause);
    }
}
