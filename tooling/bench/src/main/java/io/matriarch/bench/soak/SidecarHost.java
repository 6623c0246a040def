package io.matriarch.bench.soak;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ProcessSignal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An unmodified {@link ExampleService} and its {@code matriarch sidecar}. Passes the service's output to the {@link LeadershipChecker}. */
final class SidecarHost extends CandidateHost {
    private static final Pattern LINE = Pattern.compile("([0-9.]+) (?:leading with token (\\d+)|not leading)");

    /** Services print the wall clock, which is the only clock that all languages share. A step of that clock is reported. */
    private static final long WALL_OFFSET_NANOS = wallOffsetNanos();

    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ExampleService example;
    private final SoakSettings settings;
    private final LeadershipChecker witness;
    private @Nullable Process service;
    private @Nullable Process sidecar;

    SidecarHost(
            String name,
            ExampleService example,
            SoakSettings settings,
            List<Integer> ports,
            LeadershipChecker witness) {
        super(name, ports);
        this.example = example;
        this.settings = settings;
        this.witness = witness;
    }

    private static long wallOffsetNanos() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano() - System.nanoTime();
    }

    @Override
    void start() {
        String socket = settings.directory().resolve(name() + ".sock").toString();
        if (sidecar == null || !sidecar.isAlive()) {
            sidecar = launch(List.of(
                    Installation.launcher().toString(),
                    "sidecar",
                    "--servers=" + connectString(),
                    "--listen=" + socket,
                    "--session-timeout=" + settings.timeoutMillis() + "ms"));
        }
        if (service == null || !service.isAlive()) {
            List<String> command = new ArrayList<>(example.command(settings.directory()));
            command.addAll(List.of(socket, Soak.PATH));
            Process started = launch(command);
            service = started;
            Thread reader = new Thread(() -> read(started), "reads " + name());
            reader.setDaemon(true);
            reader.start();
        }
    }

    private Process launch(List<String> command) {
        try {
            Process started = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.appendTo(
                            settings.directory().resolve(name() + ".log").toFile()))
                    .start();
            ChildProcesses.started(started);
            return started;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + name(), e);
        }
    }

    private static void end(@Nullable Process process, boolean isKilled) {
        if (process != null) {
            // The handle keeps the output open, whose last lines are evidence.
            boolean _ = isKilled
                    ? process.toHandle().destroyForcibly()
                    : process.toHandle().destroy();
            process.onExit().join();
            ChildProcesses.ended(process);
        }
    }

    @Override
    void kill() {
        long at = System.nanoTime();
        end(service, true);
        witness.killed(prefix(), at);
    }

    void killSidecar() {
        end(sidecar, true);
        breakConnections();
    }

    /** Sends SIGTERM. The sidecar exits by itself. */
    void stopSidecar() {
        if (sidecar != null) {
            sidecar.toHandle().destroy();
        }
    }

    /** Kills a sidecar that is still stopping, as a supervisor would, and starts a new one. */
    void restartSidecar() {
        killSidecar();
        start();
    }

    @Override
    void pause() {
        signal(service, ProcessSignal.STOP);
    }

    void pauseSidecar() {
        signal(sidecar, ProcessSignal.STOP);
    }

    @Override
    void resume() {
        signal(service, ProcessSignal.CONT);
        signal(sidecar, ProcessSignal.CONT);
    }

    private static void signal(@Nullable Process process, ProcessSignal signal) {
        if (process != null && process.isAlive()) {
            signal.sendTo(process.pid());
        }
    }

    /** A service resigns by exiting. */
    @Override
    void resign() {
        if (witness.leader().filter(this::has).isPresent()) {
            long at = System.nanoTime();
            end(service, false);
            witness.ended(prefix(), at, LeadershipPeriod.RESIGNED);
            start();
        }
    }

    @Override
    Size size() {
        List<Long> pids = sidecar == null ? List.of() : List.of(sidecar.pid());
        return new Size(
                -1, Footprint.of(pids).map(Footprint::threads).orElse(0L).intValue());
    }

    @Override
    Optional<Integer> exitCode() {
        return Stream.of(service, sidecar)
                .filter(process -> process != null && !process.isAlive())
                .findFirst()
                .map(Process::exitValue);
    }

    @Override
    void killAll() {
        kill();
        killSidecar();
    }

    private void read(Process from) {
        String candidate = prefix() + example;
        String token = null;
        long grantedNanos = 0;
        try (BufferedReader lines = from.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Matcher words = LINE.matcher(line);
                if (!words.matches()) {
                    witness.cannotJudge(candidate + " printed an unknown line: " + line);
                    continue;
                }
                long atNanos = new BigDecimal(words.group(1)).movePointRight(9).longValue() - WALL_OFFSET_NANOS;
                if (token != null && !token.equals(words.group(2))) {
                    witness.ceased(candidate, grantedNanos, atNanos, "its lease ended");
                    token = null;
                }
                if (words.group(2) != null) {
                    grantedNanos = token == null ? atNanos : grantedNanos;
                    token = words.group(2);
                    witness.leads(candidate, Long.parseLong(token), grantedNanos, atNanos);
                }
            }
        } catch (IOException e) {
            // The process was killed.
        }
        if (Math.abs(wallOffsetNanos() - WALL_OFFSET_NANOS) > MAX_STEP_NANOS) {
            witness.cannotJudge("the wall clock was changed");
        }
    }
}
