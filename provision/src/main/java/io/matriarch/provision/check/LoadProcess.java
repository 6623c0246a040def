package io.matriarch.provision.check;

import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.StopReason;
import io.matriarch.server.json.Json;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import tools.jackson.core.JacksonException;

/**
 * Runs a {@link TrialLoad} in a JVM that has the server's heap. The result then does not depend on the heap of the command, and running out
 * of memory is a finding. The request goes through standard input, because system properties can contain passwords.
 */
public final class LoadProcess {
    private static final String PROGRESS = "progress ";
    private static final String RESULT = "result ";
    private static final long PROGRESS_NANOS = 100_000_000;

    /** The launcher limits the young generation to this size, and to a fifth of the heap. */
    private static final long MAX_YOUNG_BYTES = 96L << 20;

    private static final int MAX_ERROR_LINES = 8;
    private static final int YOUNG_DIVISOR = 5;

    /** The exit code of -XX:+ExitOnOutOfMemoryError. */
    private static final int EXIT_OUT_OF_MEMORY = 3;

    /** The exit code after SIGKILL, and of a server that runs out of memory. */
    private static final int EXIT_KILLED = 137;

    private final PrintStream out =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private long reportedNanos = System.nanoTime() - PROGRESS_NANOS;

    /** The configuration, and the system properties of the command. */
    record LoadRequest(ConfigSource source, Map<String, String> properties) {}

    private LoadProcess() {}

    public static TrialLoad run(ConfigSource source, ServerHeap heap, LongConsumer progress) {
        return run(new SizedJvm(source, heap), heap, progress);
    }

    public static TrialLoad run(ServerJvm jvm, ServerHeap heap, LongConsumer progress) {
        try {
            Process process = jvm.start(LoadProcess.class.getName());
            try {
                return receive(process, jvm, heap, progress);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException | JacksonException e) {
            return TrialLoad.unknown("The process that loads the database gave no result: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return TrialLoad.unknown("Loading the database was interrupted.");
        }
    }

    /** This process's JVM with the server's heap, for a server whose start command is unknown. */
    private record SizedJvm(ConfigSource source, ServerHeap heap) implements ServerJvm {
        @Override
        public Process start(String mainClass) throws IOException {
            Process process = builder(heap, mainClass).start();
            send(process, source);
            return process;
        }

        @Override
        public String failure(String output) {
            return "A JVM with a heap of " + heap + " could not load the database: " + output
                    + " Check the free memory, or run this command on a copy of the files on another machine.";
        }
    }

    /** Uses those of the launcher's options that decide how much data fits. */
    private static ProcessBuilder builder(ServerHeap heap, String mainClass) {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + heap.loadBytes(),
                "-XX:MaxNewSize=" + Math.min(MAX_YOUNG_BYTES, heap.loadBytes() / YOUNG_DIVISOR),
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+UseCompactObjectHeaders",
                "-Xlog:disable",
                "-cp",
                System.getProperty("java.class.path"),
                mainClass);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // These could override the heap, or start an agent that binds a port.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return builder;
    }

    private static void send(Process process, ConfigSource source) {
        Map<String, String> properties = new HashMap<>();
        System.getProperties().stringPropertyNames().forEach(name -> properties.put(name, System.getProperty(name)));
        // PrintStream ignores a broken pipe. The output of a JVM that did not start has the reason.
        new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8)
                .println(Json.MAPPER.writeValueAsString(new LoadRequest(source, properties)));
    }

    private static TrialLoad receive(Process process, ServerJvm jvm, ServerHeap heap, LongConsumer progress)
            throws IOException, InterruptedException {
        List<String> last = new ArrayList<>();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(RESULT)) {
                    process.waitFor();
                    return Json.MAPPER.readValue(line.substring(RESULT.length()), TrialLoad.class);
                } else if (line.matches(PROGRESS + "[0-9]+")) {
                    progress.accept(Long.parseLong(line.substring(PROGRESS.length())));
                } else if (!line.matches("\t.*|Error: (Could not create the Java|A fatal exception).*")) {
                    last.add(line);
                    last.subList(0, Math.max(0, last.size() - MAX_ERROR_LINES)).clear();
                }
            }
        }
        int exitCode = process.waitFor();
        if (exitCode == EXIT_KILLED) {
            return TrialLoad.unknown(
                    "The process that loads the database was killed. Check the free memory, or run this"
                            + " command on a copy of the files on another machine.");
        }
        return exitCode == EXIT_OUT_OF_MEMORY
                ? TrialLoad.failed(
                        Restriction.HEAP_SIZE,
                        "The database does not fit in a heap of " + heap
                                + ". Raise -Xmx. To find the size that it needs, repeat this command with a larger --heap.",
                        EXIT_KILLED)
                : notLoaded(jvm, String.join(" ", last) + " (exit code " + exitCode + ").");
    }

    /** Only the failure of the server's own JVM shows that the server would not start. */
    private static TrialLoad notLoaded(ServerJvm jvm, String output) {
        return jvm instanceof SizedJvm
                ? TrialLoad.unknown(jvm.failure(output))
                : TrialLoad.failed(null, jvm.failure(output), StopReason.EXIT_UNEXPECTED);
    }

    private static ServerConfig requestedConfig() throws IOException {
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        LoadRequest request = Json.MAPPER.readValue(in.readLine(), LoadRequest.class);
        request.properties().forEach(System.getProperties()::putIfAbsent);
        return request.source().read().config().orElseThrow();
    }

    /** Loads the zoo.cfg in the argument as a server does, or else reads one request. Prints the progress and the result. */
    public static void main(String[] args) throws IOException {
        preferAsOomVictim();
        LoadProcess process = new LoadProcess();
        TrialLoad load;
        try {
            ServerConfig config = args.length == 0 ? requestedConfig() : ServerConfig.load(Path.of(args[0]));
            load = TrialLoad.inThisProcess(config, (records, heapBytes) -> process.report(records));
        } catch (ConfigException e) {
            load = TrialLoad.failed(
                    null,
                    "As user " + System.getProperty("user.name") + ": " + String.join("; ", e.problems()),
                    e.exitCode());
        }
        process.out.println(RESULT + Json.MAPPER.writeValueAsString(load));
        // A custom authentication scheme may have started threads.
        System.exit(0);
    }

    private void report(long records) {
        if (System.nanoTime() - reportedNanos >= PROGRESS_NANOS) {
            reportedNanos = System.nanoTime();
            out.println(PROGRESS + records);
            if (out.checkError()) {
                throw new IllegalStateException("the command that started this process has exited");
            }
        }
    }

    /** If the machine runs out of memory, Linux must kill this process and not the running server. */
    private static void preferAsOomVictim() {
        try {
            Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000", StandardOpenOption.WRITE);
        } catch (IOException notLinux) {
            // Other systems have no such setting.
        }
    }
}
