package io.matriarch.harness.process;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Kills child processes and their descendants when this JVM exits, including on Ctrl-C. */
public final class ExitCleanup {
    /** A killed process stops writing files well within this time. */
    private static final long EXIT_SECONDS = 10;

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Set<Runnable> FINAL_TASKS = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ExitCleanup::run, "kill-child-processes"));
    }

    private ExitCleanup() {}

    /** Registers a process. {@link ProcessCommand} does this for every process that it starts. */
    public static void register(Process process) {
        RUNNING.add(process);
    }

    public static void unregister(Process process) {
        RUNNING.remove(process);
    }

    /** Registers a task that runs after the processes have exited. */
    public static void afterProcesses(Runnable task) {
        FINAL_TASKS.add(task);
    }

    static void killTree(Process process) {
        // The ID of a process that has exited may belong to another process by now.
        List<ProcessHandle> descendants =
                process.isAlive() ? process.descendants().toList() : List.of();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        // A test that was interrupted by its timeout must also wait.
        boolean wasInterrupted = Thread.interrupted();
        try {
            process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            wasInterrupted = true;
        }
        unregister(process);
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static void run() {
        RUNNING.forEach(ExitCleanup::killTree);
        FINAL_TASKS.forEach(Runnable::run);
    }
}
