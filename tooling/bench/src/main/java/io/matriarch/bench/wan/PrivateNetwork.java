package io.matriarch.bench.wan;

import io.matriarch.bench.run.Programs;
import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Moves a benchmark into its own network namespace, so that it needs no root and leaves the machine's network unchanged. */
public final class PrivateNetwork {
    static final String ENTERED = "matriarch.bench.privateNetwork";

    private PrivateNetwork() {}

    /** Returns whether {@link #run} started this JVM. */
    public static boolean isEntered() {
        return Boolean.getBoolean(ENTERED);
    }

    /** Runs a main class in a new namespace, with the standard streams of this process, and returns its exit code. */
    public static int run(Class<?> main, List<String> arguments) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-D" + ENTERED + "=true"));
        for (String name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith("matriarch.") || name.equals("java.io.tmpdir")) {
                flags.add("-D" + name + "=" + System.getProperty(name));
            }
        }
        Process process = new ProcessBuilder(
                        Programs.concat(unshare(), ChildProcesses.javaCommand(flags, main, arguments)))
                .inheritIO()
                .start();
        // SIGTERM, unlike SIGKILL, lets that JVM stop its servers.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            process.destroy();
            process.onExit().join();
        }));
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while the benchmark ran");
        }
    }

    /**
     * Returns the wrapper command that creates the namespace.
     * @throws IOException if this machine cannot emulate a network
     */
    static List<String> unshare() throws IOException {
        Path tun = Path.of("/dev/net/tun");
        if (!Files.isWritable(tun)) {
            throw new IOException("cannot write to " + tun + "; --rtt requires Linux and access to this device");
        }
        // Root keeps its privileges without a user namespace, so that the emulation can use real-time priority.
        List<String> asRoot = List.of("unshare", "--net");
        try {
            Programs.run(Programs.concat(asRoot, List.of("true")), "");
            return asRoot;
        } catch (IOException notRoot) {
            List<String> asUser = List.of("unshare", "--map-root-user", "--net");
            try {
                Programs.run(Programs.concat(asUser, List.of("true")), "");
            } catch (IOException e) {
                throw new IOException(e.getMessage() + "; enable unprivileged user namespaces, or run as root", e);
            }
            return asUser;
        }
    }
}
