package io.matriarch.bench.soak.recipes;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.ensemble.ServerStatus;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Server processes, and the faults that strike all of them. Not thread-safe. */
final class FaultyEnsemble implements AutoCloseable {
    static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final String ADMINISTRATOR = "admin:soak";

    /** A step of the trial that runs while no quorum exists. */
    interface OutageCheck {
        void run() throws InterruptedException;
    }

    private final EnsembleProcess ensemble;
    private final Path directory;
    private final Duration timeout;
    private final Random random;
    private final Map<Integer, Integer> adminPorts = new HashMap<>();
    private long restorePoint;

    FaultyEnsemble(ProgressSettings settings, Fault fault, Path directory, Random random) throws IOException {
        this.directory = directory;
        this.timeout = settings.timeout();
        this.random = random;
        EnsembleOptions options = options(settings, directory)
                .withSetting("tickTime", Long.toString(timeout.toMillis() / 10))
                .withSetting("initLimit", "30")
                .withSetting("syncLimit", "10");
        if (fault == Fault.RESTORE) {
            options = options.withSetting("admin.enableServer", "true")
                    .withSetting("admin.serverAddress", "127.0.0.1")
                    .withJvmFlag("-Dzookeeper.DigestAuthenticationProvider.superDigest=" + administratorDigest());
        }
        ensemble = EnsembleProcess.create(options);
        for (ServerProcess server : ensemble.servers()) {
            int port = FreePorts.next();
            adminPorts.put(server.sid(), port);
            Files.writeString(config(server), "admin.serverPort=" + port + "\n", StandardOpenOption.APPEND);
        }
    }

    /** Returns the options that all trials share. */
    static EnsembleOptions options(ProgressSettings settings, Path directory) {
        return EnsembleOptions.of(directory, settings.flavor(), settings.servers())
                // A killed process loses no written data, and a busy disk must not count against a recipe.
                .withSetting("forceSync", "no")
                .withJvmFlag(
                        "-XX:TieredStopAtLevel=1") // the servers are too short-lived to repay the optimizing compiler
                .withJvmFlag("-XX:+UseSerialGC");
    }

    private static String administratorDigest() {
        try {
            return DigestAuthenticationProvider.generateDigest(ADMINISTRATOR);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    void start() {
        ensemble.startAll();
        ensemble.awaitServing(START_TIMEOUT);
    }

    String connectString() {
        return ensemble.connectString();
    }

    /** Chooses the present as the state that {@link Fault#RESTORE} brings back. */
    void markRestorePoint() {
        restorePoint = ensemble.leader().awaitServing(START_TIMEOUT).zxid();
    }

    /**
     * Injects the fault, and returns as soon as it has ended: a quorum serves again, or the command has returned.
     *
     * @param duringOutage runs near the end of an outage that lasts for at least two session timeouts
     * @return the connect string of the servers that are serving
     */
    String inject(Fault fault, OutageCheck duringOutage) throws IOException, InterruptedException {
        List<ServerProcess> all = new ArrayList<>(ensemble.servers());
        Collections.shuffle(all, random);
        switch (fault) {
            case OUTAGE_HALF -> outage(all, timeout.dividedBy(2), () -> {});
            case OUTAGE_1 -> outage(all, timeout, () -> {});
            case OUTAGE_2 -> outage(all, timeout.multipliedBy(2), duringOutage);
            case OUTAGE_4 -> outage(all, timeout.multipliedBy(4), duringOutage);
            case LOST_QUORUM -> outage(all.subList(0, all.size() / 2 + 1), timeout.multipliedBy(2), duringOutage);
            case ROLLING_RESTART -> {
                for (ServerProcess server : all) {
                    server.stop();
                    start();
                }
            }
            case RESTORE -> restore();
            case RECOVER -> {
                kill(all);
                run("recover", config(all.get(0)).toString(), "--yes");
                all.get(0).start();
            }
            case EMPTY, EMPTY_REJOIN -> {
                kill(all);
                all.forEach(server -> ChildProcesses.delete(
                        server.directory().resolve("data/version-2").toFile()));
                ensemble.startAll();
            }
            default -> throw new IllegalArgumentException(fault + " is not a fault of all servers");
        }
        return awaitQuorum();
    }

    private void outage(List<ServerProcess> victims, Duration duration, OutageCheck check) throws InterruptedException {
        kill(victims);
        Thread.sleep(duration.toMillis());
        check.run();
        ensemble.startAll();
    }

    static void kill(List<ServerProcess> victims) {
        victims.forEach(ServerProcess::signalKill);
        victims.forEach(ServerProcess::kill);
    }

    private void restore() throws IOException, InterruptedException {
        ServerProcess leader = ensemble.leader();
        Path secret = Files.writeString(directory.resolve("secret"), ADMINISTRATOR);
        String admins = adminPorts.values().stream()
                .map(port -> "http://127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        run(
                "restore",
                "--from=" + config(leader),
                "--at=" + Hex.of(restorePoint),
                "--servers=" + connectString(),
                "--admin=" + admins,
                "--auth=digest:" + secret,
                "--yes");
    }

    /** A server reports that it is the leader only when it has a quorum. */
    private String awaitQuorum() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() - deadlineNanos < 0) {
            for (ServerProcess server : ensemble.running()) {
                if (server.status().filter(ServerStatus::isLeader).isPresent()) {
                    return EnsembleProcess.connectString(List.of(server));
                }
            }
            Thread.sleep(50);
        }
        throw new IllegalStateException("no quorum is serving after " + START_TIMEOUT + "\n" + ensemble.logTails());
    }

    private void run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Installation.launcher().toString()));
        command.addAll(List.of(arguments));
        Path log = directory.resolve(arguments[0] + ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().remove("JVMFLAGS");
        builder.environment().put("MATRIARCH_BUILD", "never");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        ChildProcesses.started(process);
        try {
            if (!process.waitFor(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + " failed:\n" + Files.readString(log));
            }
        } finally {
            process.destroyForcibly();
            ChildProcesses.ended(process);
        }
    }

    static Path config(ServerProcess server) {
        return server.directory().resolve("zoo.cfg");
    }

    @Override
    public void close() {
        ensemble.close();
    }
}
