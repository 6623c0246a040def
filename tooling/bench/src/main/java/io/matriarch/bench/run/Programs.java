package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compiles and runs the external programs that emulate a network or a disk. */
public final class Programs {
    private Programs() {}

    /** Compiles the wrapper that replaces a command's fsync calls by waits. See the header of fixed-fsync.c. */
    public static Path compileFixedFsync(Path directory) throws IOException {
        return compile(Programs.class, "fixed-fsync", directory);
    }

    /** Compiles the C source with this name among the resources of the owner's package, and returns the executable. */
    public static Path compile(Class<?> owner, String name, Path directory) throws IOException {
        Path program = directory.resolve(name).toAbsolutePath();
        try (InputStream source = owner.getResourceAsStream(name + ".c")) {
            if (source == null) {
                throw new IOException(name + ".c is missing from the class path: rebuild the bench module");
            }
            run(
                    List.of("cc", "-O2", "-o", program.toString(), "-x", "c", "-"),
                    new String(source.readAllBytes(), StandardCharsets.UTF_8));
        }
        return program;
    }

    public static List<String> concat(List<String> wrapper, List<String> command) {
        List<String> all = new ArrayList<>(wrapper);
        all.addAll(command);
        return all;
    }

    /** Starts a process that is killed when this JVM exits. Its standard error is merged into its output. */
    public static Process start(List<String> command) throws IOException {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            ChildProcesses.started(process);
            return process;
        } catch (IOException e) {
            throw new IOException(
                    "cannot run " + command.get(0)
                            + "; this benchmark requires Linux with cc, and --rtt also ip, unshare and nsenter",
                    e);
        }
    }

    /** Runs a command with this input, and returns its output if it succeeds. */
    public static String run(List<String> command, String input) throws IOException {
        Process process = start(command);
        try {
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(command.get(0) + " failed: " + output);
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while " + command.get(0) + " ran");
        } finally {
            stop(process);
        }
    }

    public static void stop(Process process) {
        process.destroyForcibly().onExit().join();
        ChildProcesses.ended(process);
    }
}
