package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakProcess;
import io.matriarch.harness.ensemble.Installation;
import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.process.ProcessCommand;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An unmodified {@link ExampleService} and its {@code matriarch sidecar}. Passes the service's output to the {@link LeadershipHistory}. */
final class SidecarHost extends CandidateHost {
    private static final Pattern LINE = Pattern.compile("([0-9.]+) (?:leading with token (\\d+)|not leading)");

    /** Services print the wall clock, which is the only clock that all languages share. A step of that clock is reported. */
    private static final long WALL_OFFSET_NANOS = wallOffsetNanos();

    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final String candidate;
    private final SoakProcess service;
    private final SoakProcess sidecar;

    SidecarHost(
            String name,
            ExampleService example,
            SoakSettings settings,
            List<Integer> ports,
            LeadershipHistory history) {
        super(name, ports, history);
        Path directory = settings.run().directory();
        String socket = directory.resolve(name + ".sock").toString();
        candidate = prefix() + example;
        service = new SoakProcess(
                name, ProcessCommand.of(example.command(directory)).arguments(socket, Soak.PATH), directory);
        sidecar = new SoakProcess(
                name + "-sidecar",
                ProcessCommand.of(
                        Installation.launcher().toString(),
                        "sidecar",
                        "--servers=" + connectString(),
                        "--listen=" + socket,
                        "--session-timeout=" + settings.timeoutMillis() + "ms"),
                directory);
    }

    private static long wallOffsetNanos() {
        Instant now = Instant.now();
        return TimeUnit.SECONDS.toNanos(now.getEpochSecond()) + now.getNano() - System.nanoTime();
    }

    @Override
    SoakProcess process() {
        return service;
    }

    @Override
    void start() {
        sidecar.start();
        service.start(new OutputParser());
    }

    @Override
    void inject(Fault fault) {
        switch (fault) {
            case KILL_SIDECAR -> killSidecar();
            case STOP_SIDECAR -> sidecar.terminate();
            case FREEZE_SIDECAR -> sidecar.signal(ProcessSignal.STOP);
            default -> super.inject(fault);
        }
    }

    @Override
    void heal(Fault fault) {
        switch (fault) {
            case KILL_SIDECAR, STOP_SIDECAR -> {
                killSidecar(); // if it is still stopping, as a supervisor would
                start();
            }
            case FREEZE_SIDECAR -> sidecar.signal(ProcessSignal.CONT);
            default -> super.heal(fault);
        }
    }

    private void killSidecar() {
        sidecar.kill();
        breakConnections();
    }

    /** A service resigns by exiting. */
    @Override
    void resign() {
        if (history.leader().filter(this::has).isPresent()) {
            long atNanos = System.nanoTime();
            service.stop();
            history.ended(prefix(), atNanos, LeadershipPeriod.RESIGNED);
            start();
        }
    }

    @Override
    Size size() {
        return new Size(
                -1,
                Footprint.of(List.of(sidecar.pid()))
                        .map(Footprint::threads)
                        .orElse(0L)
                        .intValue());
    }

    @Override
    Optional<Integer> exitCode() {
        return service.exitCode().or(sidecar::exitCode);
    }

    @Override
    public void close() {
        super.close();
        sidecar.close();
        if (Math.abs(wallOffsetNanos() - WALL_OFFSET_NANOS) > MAX_STEP_NANOS) {
            history.cannotJudge("the wall clock was changed");
        }
    }

    /** Follows the output of one process of the service. */
    private final class OutputParser implements Consumer<String> {
        private @Nullable String token;
        private long grantedNanos;

        @Override
        public void accept(String line) {
            Matcher words = LINE.matcher(line);
            if (!words.matches()) {
                history.cannotJudge(candidate + " printed an unknown line: " + line);
                return;
            }
            long atNanos = new BigDecimal(words.group(1)).movePointRight(9).longValue() - WALL_OFFSET_NANOS;
            String current = words.group(2);
            if (!Objects.equals(token, current)) {
                if (token != null) {
                    history.ceased(candidate, grantedNanos, atNanos, "its lease ended");
                }
                token = current;
                grantedNanos = atNanos;
            }
            if (current != null) {
                history.leads(candidate, Long.parseLong(current), grantedNanos, atNanos);
            }
        }
    }
}
