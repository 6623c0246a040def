package io.matriarch.harness.ensemble;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Tracks running child processes. When this JVM exits, including on Ctrl-C, it kills them and deletes their temporary directories. */
public final class ChildProcesses {
    /** A killed process stops writing files well within this time. */
    private static final long ENDING_MILLIS = 2_000;

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();
    private static final Set<Path> DIRECTORIES = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ChildProcesses::end, "kill-child-processes"));
    }

    private ChildProcesses() {}

    /** Returns the command that runs a class of this JVM's class path in another JVM. */
    public static List<String> javaCommand(List<String> flags, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return command;
    }

    /** Registers a process to be killed when this JVM exits. */
    public static void started(Process process) {
        RUNNING.add(process);
    }

    /** Unregisters a process that has exited. */
    public static void ended(Process process) {
        RUNNING.remove(process);
    }

    /** Creates a temporary directory that is deleted when this JVM exits. */
    public static Path temporaryDirectory(String prefix) throws IOException {
        return temporaryDirectory(Path.of(System.getProperty("java.io.tmpdir")), prefix);
    }

    /** Like {@link #temporaryDirectory(String)}, in an existing directory. */
    public static Path temporaryDirectory(Path parent, String prefix) throws IOException {
        Path directory = Files.createTempDirectory(parent, prefix);
        DIRECTORIES.add(directory);
        return directory;
    }

    private static void end() {
        RUNNING.forEach(Process::destroyForcibly);
        try {
            for (Process process : RUNNING) {
                process.waitFor(ENDING_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        DIRECTORIES.forEach(directory -> delete(directory.toFile()));
    }

    /** Deletes a file or a directory tree, as far as possible. */
    public static void delete(File file) {
        File[] inside = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        if (inside != null) {
            for (File one : inside) {
                delete(one);
            }
        }
        file.delete(); // best effort
    }
}
