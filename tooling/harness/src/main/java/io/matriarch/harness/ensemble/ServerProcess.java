package io.matriarch.harness.ensemble;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One server's directory, ports and configuration, and its current process, if any. The directory outlives the process, so a killed server
 * can be restarted as either implementation. Not thread-safe.
 */
public final class ServerProcess implements AutoCloseable {
    static final String LOGBACK_FILE = "logback.xml";
    static final String LOG4J_FILE = "log4j.properties";
    private static final Duration ANSWER_BOUND = Duration.ofSeconds(2);
    private static final Duration STOP_BOUND = Duration.ofSeconds(10);

    private final int sid;
    private final Path directory;
    private final InetSocketAddress clientAddress;
    private final Optional<Path> apacheLibrary;
    private final Optional<Path> launcher;
    private final List<String> jvmFlags;
    private final Map<Flavor, List<String>> flavorJvmFlags;
    private Flavor flavor;
    private @Nullable Process process;
    private boolean isEndWanted;

    ServerProcess(
            int sid, Path directory, InetSocketAddress clientAddress, EnsembleOptions options, List<String> jvmFlags) {
        this.sid = sid;
        this.directory = directory;
        this.clientAddress = clientAddress;
        this.flavor = options.flavors().get(sid - 1);
        this.apacheLibrary = Optional.ofNullable(options.apacheLibraries().get(sid));
        this.launcher = options.launcher();
        this.jvmFlags = jvmFlags;
        this.flavorJvmFlags = options.flavorJvmFlags();
    }

    /** Returns the server id; 1 for a standalone server. */
    public int sid() {
        return sid;
    }

    /** Returns the implementation that ran last, which the next {@link #start()} also uses. */
    public Flavor flavor() {
        return flavor;
    }

    /** Returns the directory that contains zoo.cfg, server.log, and data/ with myid and version-2/. */
    public Path directory() {
        return directory;
    }

    /** Returns the file that collects the output of this server's processes. */
    public Path log() {
        return directory.resolve("server.log");
    }

    /** Returns the address of the client port. */
    public InetSocketAddress clientAddress() {
        return clientAddress;
    }

    /** Starts the server with its current implementation, without waiting. */
    public void start() {
        startWithWrapper(List.of());
    }

    /** Starts the server through a wrapper command that execs its arguments, such as {@code nsenter}. */
    public void startWithWrapper(List<String> words) {
        if (isAlive()) {
            throw new IllegalStateException(this + " already runs as process " + pid());
        }
        List<String> flags = new ArrayList<>(jvmFlags);
        flags.addAll(flavorJvmFlags.getOrDefault(flavor, List.of()));
        process = ProcessCommand.of(flavor.command(
                        configFile(), directory, flavor == Flavor.APACHE ? apacheLibrary : launcher, flags))
                .wrappedIn(words)
                .in(directory)
                .withoutEnv(List.of("JVMFLAGS", "SERVER_JVMFLAGS", "JAVA_TOOL_OPTIONS")::contains)
                .env(flavor.environment(flags))
                .appendOutputTo(log())
                .start()
                .process();
        isEndWanted = false;
    }

    /** Starts another implementation on the same directory and ports. */
    public void startAs(Flavor other) {
        flavor = other;
        start();
    }

    /** Configures the documented step that lets sessions survive a change to ZooKeeper. Call it once, before a start. */
    public void useZooKeeperPasswords() throws IOException {
        Path file = Files.writeString(directory().resolve("session-secrets").toAbsolutePath(), "zookeeper\n");
        Files.writeString(
                directory().resolve("zoo.cfg"),
                "\nmatriarch.session.secretFile=" + file + "\n",
                StandardOpenOption.APPEND);
    }

    /** Sends SIGKILL and waits for the process to exit. */
    public void kill() {
        signalKill();
        awaitEnd(STOP_BOUND);
    }

    /** Sends SIGKILL without waiting. */
    public void signalKill() {
        isEndWanted = true;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Sends SIGSTOP. The connections stay open, and {@link #kill} still works. */
    public void pause() {
        ProcessSignal.STOP.sendTo(pid());
    }

    /** Sends SIGCONT to continue after {@link #pause}. */
    public void resume() {
        ProcessSignal.CONT.sendTo(pid());
    }

    /**
     * Waits until the process exits on its own.
     * @return the exit code
     * @throws IllegalStateException if it is still running after {@code bound}
     */
    public int awaitOwnEnd(Duration bound) {
        if (process == null || !awaitEnd(bound)) {
            throw new IllegalStateException(this + " did not exit within " + bound + "; " + logTail());
        }
        // This exit is expected, so waiting for the other servers must not report it as a failure.
        isEndWanted = true;
        return process.exitValue();
    }

    /**
     * Sends SIGTERM and waits for the process to exit.
     *
     * @return the exit code; 143 if the signal terminated the JVM
     * @throws IllegalStateException if the process did not exit within ten seconds and had to be killed
     */
    public int stop() {
        if (process == null) {
            throw new IllegalStateException(this + " was not started");
        }
        isEndWanted = true;
        process.destroy();
        if (!awaitEnd(STOP_BOUND)) {
            kill();
            throw new IllegalStateException(this + " did not exit within " + STOP_BOUND + " of SIGTERM; " + logTail());
        }
        return process.exitValue();
    }

    /** Returns whether the process is running. */
    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns whether the process exited unexpectedly. */
    public boolean hasExitedUnexpectedly() {
        return process != null && !process.isAlive() && !isEndWanted;
    }

    /** The running process's id. */
    public long pid() {
        if (process == null) {
            throw new IllegalStateException(this + " was not started");
        }
        return process.pid();
    }

    /** Returns the CPU time that the process has used, or zero if none is running. */
    public Duration cpuTime() {
        return process == null
                ? Duration.ZERO
                : process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Returns the status that the server reports, or empty if it is not serving. */
    public Optional<ServerStatus> status() {
        if (!isAlive()) {
            return Optional.empty();
        }
        try {
            return ServerStatus.parse(FourLetterWord.send(clientAddress(), "srvr", ANSWER_BOUND));
        } catch (IOException notListening) {
            return Optional.empty();
        }
    }

    /**
     * Waits until the server is serving clients.
     * @throws IllegalStateException on timeout or if the process exits; the message includes the log tail
     */
    public ServerStatus awaitServing(Duration bound) {
        boolean decided = Await.isTrueWithin(bound, () -> !isAlive() || status().isPresent());
        Optional<ServerStatus> status = status();
        if (!decided || status.isEmpty()) {
            String what = isAlive() ? " is not serving after " + bound : " exited during startup";
            throw new IllegalStateException(this + what + "; " + logTail());
        }
        return status.get();
    }

    /** Returns the last lines of the log, with a heading. */
    public String logTail() {
        try {
            List<String> lines = Files.readAllLines(log(), StandardCharsets.ISO_8859_1);
            List<String> last = lines.subList(Math.max(0, lines.size() - 15), lines.size());
            return "end of " + log() + ":\n  " + String.join("\n  ", last);
        } catch (IOException e) {
            return "no log: " + e.getMessage();
        }
    }

    /** Kills the process if one runs. */
    @Override
    public void close() {
        kill();
    }

    @Override
    public String toString() {
        return "server " + sid + " (" + flavor.label() + ", " + connectString() + ")";
    }

    /** Returns the address of this server alone for a ZooKeeper client. */
    public String connectString() {
        return clientAddress.getAddress().getHostAddress() + ":" + clientAddress.getPort();
    }

    private Path configFile() {
        return directory.resolve("zoo.cfg");
    }

    private boolean awaitEnd(Duration bound) {
        if (process == null) {
            return true;
        }
        boolean wasInterrupted = false;
        long deadlineNanos = System.nanoTime() + bound.toNanos();
        while (true) {
            try {
                boolean ended = process.waitFor(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (ended) {
                    ChildProcesses.ended(process);
                }
                return ended;
            } catch (InterruptedException e) {
                // Keep waiting, so that an interrupted test leaves no child process behind.
                wasInterrupted = true;
            } finally {
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** Writes zoo.cfg, myid and the logging configuration for ZooKeeper. */
    void writeFiles(List<String> configLines, String apacheLogLevel) throws IOException {
        Path data = directory.resolve("data");
        Files.createDirectories(data);
        List<String> lines = new ArrayList<>();
        lines.add("dataDir=" + data);
        lines.add("clientPort=" + clientAddress.getPort());
        lines.addAll(configLines);
        Files.write(configFile(), lines);
        Files.writeString(data.resolve("myid"), sid + "\n");
        Files.writeString(directory.resolve(LOGBACK_FILE), """
                <configuration>
                  <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%%d{HH:mm:ss.SSS} %%-5level [%%thread] %%logger{0} - %%msg%%n</pattern></encoder>
                  </appender>
                  <root level="%s"><appender-ref ref="OUT"/></root>
                </configuration>
                """.formatted(apacheLogLevel));
        Files.writeString(directory.resolve(LOG4J_FILE), """
                log4j.rootLogger=%s, OUT
                log4j.appender.OUT=org.apache.log4j.ConsoleAppender
                log4j.appender.OUT.layout=org.apache.log4j.PatternLayout
                log4j.appender.OUT.layout.ConversionPattern=%%d{HH:mm:ss.SSS} %%-5p [%%t] %%c{1} - %%m%%n
                """.formatted(apacheLogLevel));
    }
}
