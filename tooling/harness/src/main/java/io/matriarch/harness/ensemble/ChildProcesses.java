package io.matriarch.harness.ensemble;

import io.matriarch.harness.process.ExitCleanup;
import io.matriarch.harness.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tracks running child processes. When this JVM exits, including on Ctrl-C, it kills them and deletes their temporary directories. */
public final class ChildProcesses {
    private ChildProcesses() {}

    /** Returns the command that runs a class of this JVM's class path in another JVM, with only the given flags. */
    public static List<String> javaCommand(List<String> flags, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessCommand.JAVA);
        command.addAll(flags);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return command;
    }

    /** Registers a process to be killed when this JVM exits. */
    public static void started(Process process) {
        ExitCleanup.register(process);
    }

    /** Unregisters a process that has exited. */
    public static void ended(Process process) {
        ExitCleanup.unregister(process);
    }

    /** Creates a temporary directory that is deleted when this JVM exits. */
    public static Path temporaryDirectory(String prefix) throws IOException {
        return temporaryDirectory(Path.of(System.getProperty("java.io.tmpdir")), prefix);
    }

    /** Like {@link #temporaryDirectory(String)}, in an existing directory. */
    public static Path temporaryDirectory(Path parent, String prefix) throws IOException {
        Path directory = Files.createTempDirectory(parent, prefix);
        ExitCleanup.afterProcesses(() -> delete(directory.toFile()));
        return directory;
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
