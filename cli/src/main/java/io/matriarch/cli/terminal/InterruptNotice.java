package io.matriarch.cli.terminal;

import java.io.PrintWriter;

/** Tells the operator what a command has changed and how to continue, if Ctrl-C or another signal stops it. Thread-safe. */
public final class InterruptNotice implements AutoCloseable {
    private final Thread hook;
    private String state = "Nothing was changed.";
    private boolean isPrinted;

    /** Starts in the state in which nothing was changed. {@code command} is the prefix of the notice. */
    public InterruptNotice(String command, PrintWriter err) {
        hook = new Thread(() -> print(command, err), "interrupt-notice");
        ShutdownHooks.add(hook);
    }

    private synchronized void print(String command, PrintWriter err) {
        isPrinted = true;
        err.println();
        err.println(command + ": interrupted. " + state);
        err.flush();
    }

    /** Call this before the step that makes the former state untrue. After the notice, it blocks until the process has exited. */
    public synchronized void enter(String nextState) throws InterruptedException {
        while (isPrinted) {
            wait();
        }
        state = nextState;
    }

    public synchronized String state() {
        return state;
    }

    @Override
    public void close() {
        ShutdownHooks.remove(hook);
    }
}
