package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/** Signals that the JDK's process API cannot send. */
public enum ProcessSignal {
    /** Suspends the process until CONT or SIGKILL. Its files and connections stay open. */
    STOP,
    /** Resumes the process. */
    CONT;

    private static final int BOUND_SECONDS = 10;

    /**
     * Sends the signal and waits until it has been sent.
     * @throws IllegalStateException if there is no such process
     */
    public void sendTo(long pid) {
        try {
            Process signal = new ProcessBuilder("kill", "-" + name(), Long.toString(pid)).start();
            if (!signal.waitFor(BOUND_SECONDS, TimeUnit.SECONDS) || signal.exitValue() != 0) {
                throw new IllegalStateException("SIG" + name() + " could not be sent to process " + pid);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot send SIG" + name() + " to process " + pid, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while SIG" + name() + " was sent to process " + pid, e);
        }
    }
}
