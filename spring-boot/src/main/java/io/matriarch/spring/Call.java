package io.matriarch.spring;

import io.matriarch.candidate.FencedException;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.sql.LeaseCheck;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One running invocation of an annotated method. Created and ended on the invoking thread. */
final class Call {
    private static final ThreadLocal<@Nullable Call> CURRENT = new ThreadLocal<>();

    private final Thread thread = Thread.currentThread();
    private final @Nullable Call outer = CURRENT.get();
    private final Leadership leadership;
    private volatile boolean isInterrupted;
    private volatile boolean isIncomplete;
    private volatile boolean isFenced;
    private volatile boolean hasLostTransaction;
    private volatile boolean hasEnded;

    private Call(Leadership leadership) {
        this.leadership = leadership;
    }

    static Call begin(Leadership leadership) {
        Call call = new Call(leadership);
        CURRENT.set(call);
        return call;
    }

    static @Nullable Call current() {
        return CURRENT.get();
    }

    Leadership leadership() {
        return leadership;
    }

    /** Whether the end of the leadership has interrupted this call. */
    boolean isInterrupted() {
        return isInterrupted;
    }

    /** Whether this call, or a call around it, is one of those. */
    boolean isWithin(Set<Call> calls) {
        return calls.contains(this) || (outer != null && outer.isWithin(calls));
    }

    /** Whether a part of this call's work was left out, because its leadership had ended. */
    boolean isIncomplete() {
        return isIncomplete;
    }

    /** Records that a guarded method was not entered during this call. */
    void noteSkippedWork() {
        if (hasLostLease()) {
            isIncomplete = true;
        }
        if (outer != null) {
            outer.noteSkippedWork();
        }
    }

    /** Whether this call has run a fenced transaction. */
    boolean isFenced() {
        return isFenced;
    }

    void noteFencedTransaction() {
        isFenced = true;
    }

    /** Records that a fenced transaction did not reach its commit before the leadership ended. */
    void noteLostTransaction() {
        hasLostTransaction = true;
    }

    /** Names the true cause if the connection of a fenced transaction was ended, by this instance or by its successor. */
    RuntimeException explain(RuntimeException failure) {
        for (Throwable cause = failure; hasLostTransaction && cause != null; cause = cause.getCause()) {
            if (cause instanceof FencedException) {
                break;
            } else if (cause instanceof SQLException) {
                return LeaseCheck.ended(leadership, failure);
            }
        }
        return failure;
    }

    /** Throws unless a transaction without a fence may commit. A handover waits for this call, but not for its caller. */
    void requireLeaseForCommit() {
        if (hasEnded) {
            LeaseCheck.requireCurrent(leadership);
        } else {
            LeaseCheck.requireExclusive(leadership);
        }
    }

    boolean hasLostLease() {
        return isInterrupted || !leadership.isCurrent();
    }

    /** Throws if the lease has ended, so that a transaction rolls back. Also interrupts again, which ends the backoff of a retry. */
    void requireLease(Method method) {
        if (hasLostLease()) {
            noteSkippedWork();
            if (thread.equals(Thread.currentThread())) {
                isInterrupted = true;
                thread.interrupt();
            }
            throw new NotLeaderException(method, null);
        }
    }

    boolean isExiting() {
        return isExiting(thread);
    }

    /** Whether the thread is inside {@code System.exit}. It waits there for the shutdown hooks, and never returns. */
    static boolean isExiting(@Nullable Thread thread) {
        return thread != null
                && Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")
                                && frame.getMethodName().equals("exit"));
    }

    /** Interrupts the thread at most once, so that cleanup code is not interrupted again, and never after {@link #end}. */
    synchronized void interrupt() {
        if (!hasEnded && !isInterrupted) {
            isInterrupted = true;
            thread.interrupt();
        }
    }

    /** Clears this call's interrupt: the thread belongs to the caller, for example to a web server. */
    synchronized void end() {
        hasEnded = true;
        if (outer == null) {
            CURRENT.remove();
        } else {
            CURRENT.set(outer);
        }
        if (isInterrupted && Thread.interrupted() && isOuterInterrupted()) {
            thread.interrupt();
        }
    }

    private boolean isOuterInterrupted() {
        return outer != null && (outer.isInterrupted || outer.isOuterInterrupted());
    }
}
