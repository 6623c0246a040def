package io.matriarch.supervisor.elect;

import io.matriarch.supervisor.MessageOutput;

/** Receives the messages of {@link ElectRun}, one line each, on any thread. A call that blocks delays a stop: see {@link MessageOutput}. */
public interface ElectOutput {
    /** Reports normal progress, such as the start of a leadership. */
    void info(String message);

    /** Reports a problem. */
    void error(String message);

    /** Reports that the terminal has been closed. The receiver must stop the run, as after SIGTERM. */
    void terminalClosed();
}
