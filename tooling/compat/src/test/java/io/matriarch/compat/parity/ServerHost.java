package io.matriarch.compat.parity;

import io.matriarch.compat.fault.MachineFaults;
import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;

/** One server on its own host, with its own disk, host name and resolver. Overlapping events may call it concurrently. */
public final class ServerHost {
    public static final int CLIENT_PORT = 2181;
    static final int SECURE_PORT = 2281;

    /** The time that the start of a JVM may take. */
    static final Duration STARTUP_ALLOWANCE = Duration.ofSeconds(3);

    /** The data is in memory, so each fsync gets the latency of a fast disk. */
    private static final int FSYNC_MILLIS = 1;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STARTUP_POLL_INTERVAL = Duration.ofMillis(200);
    private static final String AS_OWN_HOST =
            "mount --bind hosts /etc/hosts && mount --bind resolv.conf /etc/resolv.conf"
                    + " && echo \"$0\" > /proc/sys/kernel/hostname && exec \"$@\"";

    /** The state that the events have put the server in. A server that exits by itself remains RUNNING. */
    private enum State {
        STOPPED,
        RUNNING,
        FROZEN
    }

    private final ServerProcess process;
    private final HostNetwork network;
    private final MachineFaults disk;
    private final Timeline timeline;
    private final ResourceUse resources = new ResourceUse();
    private volatile State state = State.STOPPED;
    private volatile CompletableFuture<Void> startup = new CompletableFuture<>();
    private volatile long startNanos;

    /** The time since which the process certainly cannot respond. Unlike the state, it is set after a signal has taken effect. */
    private volatile OptionalLong absentSinceNanos = OptionalLong.of(System.nanoTime());

    ServerHost(ServerProcess process, HostNetwork network, Path faultLibrary, Timeline timeline) throws IOException {
        this.process = process;
        this.network = network;
        this.timeline = timeline;
        disk = MachineFaults.using(faultLibrary, process.directory());
        slowDisk(0);
    }

    public int id() {
        return process.sid();
    }

    Path directory() {
        return process.directory();
    }

    /** Returns whether the server has stored a membership that lacks it. */
    public boolean isRemovedInItsDynamicFile() {
        String dynamic = properties(directory().resolve("zoo.cfg")).getProperty("dynamicConfigFile");
        return dynamic != null && !properties(Path.of(dynamic)).containsKey("server." + id());
    }

    private static Properties properties(Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties properties = new Properties();
            properties.load(reader);
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public InetSocketAddress address(int port) {
        return new InetSocketAddress(network.address(id()), port);
    }

    ResourceUse resources() {
        return resources;
    }

    boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Returns whether the server runs and has opened its client port. The time until then depends mostly on the machine's load. */
    boolean hasStarted() {
        return isRunning() && startup.isDone();
    }

    /** Returns whether clients expect the server to serve. A start that takes long, for example because of DNS, is downtime. */
    boolean isExpected() {
        return hasStarted() || (isRunning() && System.nanoTime() - startNanos > STARTUP_ALLOWANCE.toNanos());
    }

    /** Returns whether the process was dead or frozen for the whole time since then. */
    public boolean isAbsentSince(long nanos) {
        return absentSinceNanos.stream().anyMatch(since -> since - nanos <= 0);
    }

    public synchronized void start() {
        if (state != State.STOPPED) {
            return;
        }
        network.addHost(id());
        String name = HostNetwork.name(id());
        write("hosts", "127.0.0.1 localhost\n" + network.address(id()).getHostAddress() + " " + name + "\n");
        // The default timeout of 5 s would be long in proportion to the events.
        write("resolv.conf", "nameserver " + network.nameServerAddress() + "\nsearch .\noptions timeout:1\n");
        List<String> wrapper = new ArrayList<>(network.wrapper(id()));
        wrapper.addAll(List.of("unshare", "--mount", "--uts", "sh", "-c", AS_OWN_HOST, name));
        wrapper.addAll(disk.words());
        absentSinceNanos = OptionalLong.empty();
        process.startWithWrapper(wrapper);
        startNanos = System.nanoTime();
        resources.follow(process.pid());
        startup = Background.run(() -> Await.isTrueWithin(
                STARTUP_TIMEOUT,
                STARTUP_POLL_INTERVAL,
                () -> !process.isAlive() || !send("srvr").isEmpty()));
        enter(State.RUNNING, "started");
    }

    /** Sends SIGTERM, and SIGKILL after ten seconds. */
    public synchronized void stop() {
        thaw();
        if (state == State.RUNNING) {
            resources.sample();
            enter(State.STOPPED, "gets SIGTERM");
            try {
                process.stop();
            } catch (IllegalStateException killed) {
                timeline.note("server " + id() + " did not exit, and was killed");
            }
            absentSinceNanos = OptionalLong.of(System.nanoTime());
        }
    }

    synchronized void kill() {
        if (state != State.STOPPED) {
            resources.sample();
            enter(State.STOPPED, process.isAlive() ? "gets SIGKILL" : "had exited by itself");
            process.kill();
            absentSinceNanos = OptionalLong.of(System.nanoTime());
        }
    }

    synchronized void freeze() {
        if (state == State.RUNNING && process.isAlive()) {
            process.pause();
            absentSinceNanos = OptionalLong.of(System.nanoTime());
            enter(State.FROZEN, "is frozen");
        }
    }

    synchronized void thaw() {
        if (state == State.FROZEN) {
            absentSinceNanos = OptionalLong.empty();
            process.resume();
            enter(State.RUNNING, "continues");
        }
    }

    /** Stops the server, does something to its host, and starts it. */
    synchronized void restart(Runnable whileStopped) {
        stop();
        whileStopped.run();
        start();
    }

    /** Applies a change that needs a restart, and returns whether the server restarted. A server that is down stays down. */
    synchronized boolean deploy(Runnable change) {
        if (state == State.STOPPED) {
            change.run();
            return false;
        }
        restart(change);
        return true;
    }

    /** Deletes the data of a stopped server, and writes myid as its provisioning would. */
    void replaceDisk() {
        File data = directory().resolve("data").toFile();
        ChildProcesses.delete(data);
        data.mkdir();
        write("data/myid", id() + "\n");
        timeline.note("server " + id() + " has an empty disk");
    }

    void slowDisk(int millis) {
        disk.forceTakes(Duration.ofMillis(FSYNC_MILLIS + (long) millis));
    }

    boolean answersRuok() {
        return send("ruok").startsWith("imok");
    }

    /** Returns the response to {@code srvr}, or empty if the server is not serving. */
    Optional<ServerStatus> status() {
        return ServerStatus.parse(send("srvr"));
    }

    void write(String file, String content) {
        try {
            Files.writeString(directory().resolve(file), content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String send(String word) {
        try {
            return FourLetterWord.send(address(CLIENT_PORT), word, PROBE_TIMEOUT);
        } catch (IOException notListening) {
            return "";
        }
    }

    private void enter(State next, String description) {
        state = next;
        timeline.note("server " + id() + " " + description);
    }
}
