package io.matriarch.supervisor.elect;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.supervisor.LeasePromise;
import io.matriarch.supervisor.metrics.MetricsEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of {@code elect}: a session, an election or a job, and the command that runs while this instance leads. Start it only once. */
public final class ElectRun implements AutoCloseable {
    /** The exit status if the command cannot be started. */
    public static final int NOT_STARTED = CommandProcess.NOT_STARTED;

    /** The part of the time to stop that is reserved for SIGKILL. A quarter of the session timeout must be longer. */
    public static final Duration STOP_MARGIN = CommandProcess.MARGIN;

    /** The time at a stop in which a run that has just finished is still recorded as such. */
    private static final Duration RECORDING_TIME = Duration.ofSeconds(1);

    private final ElectSettings settings;
    private final ElectOutput output;
    private final String path;
    private final Duration timeout;
    private final @Nullable CommandLauncher launcher;

    /** The cleanup actions, in reverse order of opening. */
    private final Deque<Runnable> opened = new ArrayDeque<>();

    /** Null without a command. */
    private volatile @Nullable CommandRunner runner;

    public ElectRun(ElectSettings settings, ElectOutput output) {
        this.settings = settings;
        this.output = output;
        this.path = settings.path();
        this.timeout = settings.session().timeout();
        ElectSettings.Program program = settings.program();
        this.launcher = program == null
                ? null
                : new CommandLauncher(
                        program, settings.variables(), settings.stop().signal(), output::info);
    }

    /** Returns why the command cannot be started now, if that is known. */
    public Optional<String> obstacle() {
        return launcher == null ? Optional.empty() : launcher.obstacle();
    }

    /** Returns the exit status for a process that a signal has stopped. Call it after {@link #close}. */
    public int lastStatus() {
        CommandRunner stopped = runner;
        return stopped == null ? CommandRunner.TERMINATED : stopped.lastStatus();
    }

    /** Prepares the command, if there is one, and returns the builder of the session that guards it. */
    private ElectionSession.Builder prepare(String servers) {
        ElectionSession.Builder session = settings.session().builder(servers);
        if (launcher == null) {
            LeasePromise.disableLastWill();
            return session;
        }
        CommandGuard guard = new CommandGuard(settings.session().access().login(), output::error);
        opened.push(guard::stop);
        CommandRunner prepared = new CommandRunner(launcher, guard, settings.stop(), output::error);
        runner = prepared;
        SignalForwarding.start(prepared::signal, output);
        return session.witness(() -> guard);
    }

    /** Joins a job, which needs a command. The result completes with the exit status if this process should exit. */
    public synchronized CompletableFuture<Integer> startJob(String servers, CronSettings cron) {
        CompletableFuture<Integer> status = new CompletableFuture<>();
        long startNanos = System.nanoTime();
        ElectionSession session = prepare(servers)
                .onWarning(unlessAboutWill(output::error))
                .denied(why -> {
                    output.error(why);
                    // A later denial is retried, because the credentials have probably worked before.
                    if (System.nanoTime() - startNanos < timeout.toNanos()) {
                        status.complete(CommandSupervisor.CANNOT_JOIN);
                    }
                })
                .start();
        opened.push(session::close);
        CommandRunner prepared = Objects.requireNonNull(runner);
        CronMetrics runs = new CronMetrics(path);
        serveMetrics(session).ifPresent(endpoint -> endpoint.add(runs));
        ScheduledJob job = new CronWork(prepared, runs, output::info, output::error).start(cron.job(session, path));
        // The command is stopped by then, so an unreachable server need not delay the exit.
        opened.push(() -> {
            boolean isClosed = closeAsync(job, RECORDING_TIME)
                    .thenApply(nothing -> true)
                    .completeOnTimeout(false, CommandSupervisor.RECONNECTION_SECONDS, TimeUnit.SECONDS)
                    .join();
            if (!isClosed) {
                output.error(
                        "stopping without a server: a run that has ended since the connection was lost counts as abandoned");
            }
        });
        opened.push(prepared::close);
        // Runs first. A job that is being closed shortens its reservation, in case this process is killed.
        opened.push(() -> {
            CompletableFuture<Void> _ = closeAsync(job, ChronoUnit.FOREVER.getDuration());
        });
        cron.followSchedule(
                session, path, known -> output.info("the next scheduled time is " + known.next(Instant.now())));
        return status;
    }

    private static CompletableFuture<Void> closeAsync(ScheduledJob job, Duration timeout) {
        return CompletableFuture.runAsync(() -> job.close(timeout), task -> {
            Thread closer = new Thread(task, "matriarch-job-close");
            closer.setDaemon(true);
            closer.start();
        });
    }

    /** Call it before joining, so that a port conflict cannot cause an unnecessary leader change. */
    private Optional<MetricsEndpoint> serveMetrics(ElectionSession session) {
        if (settings.metrics() == null) {
            return Optional.empty();
        }
        MetricsEndpoint endpoint = MetricsEndpoint.start(settings.metrics(), session, output::info);
        opened.push(endpoint::close);
        return Optional.of(endpoint);
    }

    /** The guard reports a missing last will itself. */
    private static Consumer<String> unlessAboutWill(Consumer<String> output) {
        return warning -> {
            if (!warning.startsWith("no last will")) {
                output.accept(warning);
            }
        };
    }

    /**
     * Joins an election. The result completes with the exit status when this process should exit.
     *
     * @throws IOException if the address of {@code GET /leader} cannot be bound
     */
    public synchronized CompletableFuture<Integer> startElection(String servers, CandidacySettings own)
            throws IOException {
        ExecutorService listeners = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "service");
            thread.setDaemon(true);
            return thread;
        });

        ElectionSession.Builder builder = prepare(servers);
        LeasePromise reportedLease = new LeasePromise();
        CommandSupervisor service =
                new CommandSupervisor(own.exit(), runner, reportedLease, output::info, output::error);
        ElectionSession session = builder.onWarning(unlessAboutWill(service::warn))
                .denied(why -> listeners.execute(() -> service.denied(why)))
                .start();
        opened.push(session::close);
        AtomicReference<LeaderEndpoint.KnownLeader> first = new AtomicReference<>(LeaderEndpoint.KnownLeader.NOTHING);
        ElectionFollower follower = session.follow(path)
                .listener(leader -> first.set(new LeaderEndpoint.KnownLeader(true, leader.orElse(null))))
                .start();
        opened.push(follower::close);
        AtomicReference<@Nullable Candidacy> standing = new AtomicReference<>();
        if (own.http() != null) {
            // Bind before joining, so that a port conflict cannot cause an unnecessary leader change.
            LeaderEndpoint endpoint = new LeaderEndpoint(
                    own.http(),
                    path,
                    () -> Optional.ofNullable(standing.get())
                            .flatMap(Candidacy::leadership)
                            .filter(service::isServing),
                    reportedLease,
                    first::get,
                    LocalUsers.of(settings.session().access(), List.of()));
            opened.push(endpoint::close);
            output.info("serving GET /leader on port " + endpoint.port());
        }
        Optional<MetricsEndpoint> exported = serveMetrics(session);
        Candidacy candidacy = join(session, own, service, listeners);
        exported.ifPresent(endpoint -> endpoint.addCandidacy(candidacy));
        standing.set(candidacy);

        opened.push(() -> service.leave(candidacy, timeout));
        opened.push(() -> standing.set(null)); // load balancers must see a drain at once
        service.setCandidacy(candidacy);
        if (own.exit().skipStatus() != null) {
            CompletableFuture.delayedExecutor(timeout.toMillis(), TimeUnit.MILLISECONDS, listeners)
                    .execute(() -> service.joinTimedOut(timeout));
        }
        return service.status();
    }

    private Candidacy join(
            ElectionSession session, CandidacySettings own, CommandSupervisor service, ExecutorService listeners) {
        return withHealth(session.candidacy(path), own.health())
                .layout(own.layout())
                .priority(own.priority())
                .content(own.content())
                .executor(listeners)
                .listener(service)
                .drain(service::drain)
                .overrun(service::overrun)
                .start();
    }

    private CandidacyBuilder withHealth(CandidacyBuilder candidacy, CandidacySettings.@Nullable Health health) {
        if (health == null) {
            return candidacy;
        }
        HealthCommand healthCommand =
                new HealthCommand(health.command(), settings.variables(), health.timeout(), output::error);
        opened.push(healthCommand::close);
        // The command's own timeout expires first. The library's timeout also covers a slow start or kill.
        return candidacy.healthy(
                healthCommand, health.interval(), health.timeout().plusSeconds(1));
    }

    /** Stops the command and leaves. Also call it after a failed start. A concurrent caller blocks until the cleanup has finished. */
    @Override
    public synchronized void close() {
        while (!opened.isEmpty()) {
            opened.pop().run();
        }
    }
}
