package io.matriarch.harness.ensemble;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.time.Duration;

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
        // Benchmarks time this call, so it does not capture the output in files.
        try (ChildProcess kill =
                ProcessCommand.of("kill", "-" + name(), Long.toString(pid)).start()) {
            if (kill.awaitExit(Duration.ofSeconds(BOUND_SECONDS)) != 0) {
                throw new IllegalStateException("SIG" + name() + " could not be sent to process " + pid);
            }
        }
    }
}
