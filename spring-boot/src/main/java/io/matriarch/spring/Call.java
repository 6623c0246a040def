package io.matriarch.spring;

import io.matriarch.candidate.Leadership;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** One running invocation of an annotated method. Created and ended on the invoking thread. */
final class Call {
    private static final ThreadLocal<@Nullable Call> CURRENT = new ThreadLocal<>();

    private final Thread thread = Thread.currentThread();
    private final @Nullable Call outer = CURRENT.get();
    private final Leadership leadership;
    private volatile boolean isInterrupted;
    private boolean hasEnded;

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
