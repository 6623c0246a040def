package io.matriarch.cli.elect;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Layout;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.cli.contact.AclOption;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.metrics.MetricsEndpoint;
import io.matriarch.cli.metrics.MetricsOption;
import io.matriarch.cli.option.ListenAddress;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.sidecar.LeasePromise;
import io.matriarch.cli.terminal.MessageOutput;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch elect}: runs a command only while this instance leads. */
@Command(
        name = "elect",
        mixinStandardHelpOptions = true,
        description = {
            "Run COMMAND only while this instance leads.%n",
            "Joins the election at --path on Matriarch or ZooKeeper servers. Starts COMMAND when this instance"
                    + " becomes the leader, and stops it before another instance can lead: first with SIGTERM, then"
                    + " with SIGKILL. Leadership is a lease of half the session timeout. The next quarter of the"
                    + " timeout is reserved for stopping COMMAND. A voluntary stop may take as long as --grace.%n",
            "COMMAND receives MATRIARCH_TERM and MATRIARCH_FENCING_TOKEN in its environment. A downstream service can"
                    + " reject any token that is lower than the highest it has seen. Child processes of COMMAND are"
                    + " stopped with it, even if this process stalls or gets SIGKILL. SIGHUP, SIGUSR1, SIGUSR2, SIGWINCH and"
                    + " SIGALRM are forwarded to COMMAND.%n",
            "Exit status: that of COMMAND if it exits by itself or because this process received SIGTERM; 127 if"
                    + " COMMAND cannot be started; 143 if it never ran; 2 for invalid arguments or credentials, or if"
                    + " --no-wait reaches no server."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch elect --servers zk1:2181,zk2:2181 --path /billing -- ./billing --port 8080",
            "  matriarch elect --servers zk1:2181 --path /billing --data 10.0.0.7:8080 --http :8081 \\",
            "      --again -- ./run.sh",
            "  matriarch elect --servers zk1:2181 --path /billing --http :8081      only report the leader",
            "  matriarch elect --servers zk1:2181 --path /billing --health 'test -e /data/ready' -- ./billing",
            "  matriarch elect --servers zk1:2181 --path /jobs/report --cron '0 3 * * *' -- ./report",
            "  matriarch elect --embedded-server --path /billing -- ./billing      try it without servers",
            "%nEnvironment:",
            "The command inherits the caller's arguments, environment, directory, umask, limits, signal"
                    + " mask, ignored signals and standard streams. elect adds MATRIARCH_TERM,"
                    + " MATRIARCH_FENCING_TOKEN and MATRIARCH_RUN, and prints its own messages to standard error."
                    + " With --context, the command also gets MATRIARCH_CONTEXT.",
            "%nJAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and _JAVA_OPTIONS belong to the command. From them,"
                    + " elect takes only the -D properties of Matriarch, ZooKeeper, TLS, JAAS, Kerberos, the network"
                    + " and the time zone, and no @file. Use JVMFLAGS for the JVM of elect. jps and jstat see this"
                    + " process only with JVMFLAGS=-XX:+UsePerfData.",
            "%nelect exits with 2 if the servers reject it before it has joined the election. Later it"
                    + " keeps retrying. For the permissions that it needs, see sidecar --help.",
            "%nSignals and stops:",
            "A stop signals the main process first, so that it can drain its workers. Once it has exited,"
                    + " each process without a parent gets SIGTERM. All others get SIGTERM shortly before the"
                    + " SIGKILL. elect signals no process twice before that SIGKILL. On Linux, a pipeline stops from"
                    + " left to right, so tee in 'service | tee log' outlives the service. If the producer in"
                    + " 'producer | service' catches the signal and keeps running, use --kill-mode all. Also use it for a"
                    + " wrapper that survives the signal and does not pass it on. Use --kill-mode main for a script"
                    + " whose current command must finish undisturbed.",
            "%nAfter SIGTERM, SIGINT, a closed terminal or a step-down request, the lease is still renewed"
                    + " during --grace. Without a connection, a stopping elect waits 3 s for one. After a step-down,"
                    + " elect stays a candidate, except with --once, --no-wait or --lost-exit-code. An instance that"
                    + " waits ignores the forwarded signals.",
            "%nThe shorter limit after a loss of leadership (see --grace) also applies if the loss occurs"
                    + " during a stop, if the health check fails, and to processes that remain after the command"
                    + " exits.",
            "%nIf the JVM of elect stalls, a guard shell sends the stop signal to the main process and SIGTERM to all"
                    + " others when the lease ends. SIGKILL follows before another instance can lead.",
            "%nAs PID 1 of a container, the launcher stays as the init process. It forwards signals,"
                    + " treats SIGQUIT as a stop, reaps orphans and outlives a killed JVM.",
            "%nWith --http:",
            "The JSON body has the fencing token and remainingMillis, which counts from the time at which"
                    + " you sent the request. Poll again within half of that time, because a renewal can be late"
                    + " while a server fails. Without a command, elect never cuts a reported lease short: a stop"
                    + " waits until that lease has expired, and a killed instance is replaced after the session"
                    + " timeout.",
            "%nWith --cron:",
            "The command also gets MATRIARCH_SCHEDULED_TIME. --retry-abandoned is at most 10, and does not"
                    + " repeat a run that fails. A job takes no --data, --health, --http or --priority. A stop"
                    + " between runs exits with 0. If no server is reachable then, a run that has ended since the"
                    + " connection was lost counts as abandoned.",
            "%nA run continues while no server is reachable, until another run can be due. A host on which COMMAND"
                    + " is missing stays out of the job. After a run that exits with 126 or 127, another instance"
                    + " gets the next one.",
            "%nLimitations:",
            "The JVM reserves SIGQUIT, and prints its threads to standard error. Use --stop-signal QUIT"
                    + " and SIGTERM. Ctrl-C reaches the command twice: as SIGINT from the terminal, and as the stop"
                    + " signal. A blocked standard error can delay a stop by 250 ms. Keep the session timeout at 2 s"
                    + " or more, so that the limit after a loss of leadership covers this.",
            "%nFile descriptors above 2 need Linux, where pipes and files are opened again for each run. A"
                    + " write-only file is opened for appending. Sockets, named pipes, devices, and files that are"
                    + " locked or partly read are not passed on; elect reports them.",
            "%n--kill-mode auto cannot always tell a script's background command from its foreground"
                    + " command, and then signals both.",
            "%nA process that leaves its parent at once escapes a stop if it loses both MATRIARCH_RUN and"
                    + " the mark in its limit for file locks (ulimit -x). su, runuser, sudo and a nested elect can"
                    + " reset the limit, and a finite hard limit prevents it. Run daemons in the foreground, and"
                    + " start elect as their user, or use setpriv.",
            "%nSIGHUP kills elect while its JVM starts, before it has joined the election. The guard shell,"
                    + " which stops the command if elect cannot, needs"
                    + " /bin/sh, and /proc or ps. It detects a stall only on Linux, and needs bash or sleep for"
                    + " that. Without /usr/bin/setsid, a SIGKILL to the whole process group kills"
                    + " the guard too. If elect gets SIGKILL, a running health command is left to finish. Under an"
                    + " init process that exits with it, elect leaves no last will. After a SIGKILL, the next"
                    + " instance then leads after the session timeout.",
        })
public final class ElectCommand implements Callable<Integer> {
    private static final Set<Layout> FOR_ELECTIONS =
            EnumSet.of(Layout.MATRIARCH, Layout.CURATOR_LATCH, Layout.CURATOR_SELECTOR, Layout.KAZOO, Layout.MESOS);

    private static final List<String> ONLY_FOR_ELECTIONS = List.of(
            "--once",
            "--again",
            "--no-wait",
            "--lost-exit-code",
            "--data",
            "--priority",
            "--layout",
            "--http",
            "--health");

    /** The time at a stop in which a run that has just finished is still recorded as such. */
    private static final Duration RECORDING_TIME = Duration.ofSeconds(1);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow. Required unless a context names the servers.");

    @Option(
            names = "--embedded-server",
            description = "Start a private server, to try elect. Every instance that does this leads.")
    private boolean isEmbedded;

    @Option(names = "--path", paramLabel = "PATH", description = "Required. Path of the election or job.")
    private String path = "";

    @Option(
            names = "--data",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Data that this instance publishes, typically its HOST:PORT.")
    private String content;

    @Option(
            names = "--session-timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = TimeSpan.class,
            description = "Another instance takes over if this one is unreachable for this long. Default: 10s.")
    private long sessionTimeoutMillis;

    @Mixin
    private StopOptions stop = new StopOptions();

    @Mixin
    private CronOptions cron = new CronOptions();

    @Mixin
    private MetricsOption metrics = new MetricsOption();

    @Mixin
    private AclOption acl = new AclOption();

    /** The callers of {@code --http} who see the leader's znode. Set when the credentials are read, which may be possible only once. */
    private LocalUsers readers = LocalUsers.only(Set.of());

    @Option(
            names = "--priority",
            paramLabel = "N",
            defaultValue = "0",
            description = "Priority among the waiting candidates, 0 to 9999. Default: 0.")
    private int priority;

    @Option(
            names = "--layout",
            paramLabel = "NAME",
            defaultValue = "MATRIARCH",
            completionCandidates = ElectionLayouts.class,
            description = "Znode layout, to share an election with another library: CURATOR_LATCH, CURATOR_SELECTOR,"
                    + " KAZOO, MESOS.")
    private Layout layout;

    @Option(
            names = "--http",
            paramLabel = "[HOST]:PORT",
            description = "Serve GET /leader as JSON, with status 200 while this instance leads and 503 otherwise.")
    private @Nullable String http;

    @Option(
            names = "--health",
            paramLabel = "COMMAND",
            description = "Health check: stay in the election only while this shell command exits with status 0.")
    private @Nullable String health;

    @Option(
            names = "--health-interval",
            paramLabel = "TIME",
            defaultValue = "2s",
            converter = TimeSpan.class,
            description = "Delay between health checks. Default: 2s.")
    private long healthMillis;

    @Option(
            names = "--health-timeout",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "Kill a health command that takes longer, and treat it as failed. Default: five times"
                    + " --health-interval.")
    private @Nullable Long healthTimeoutMillis;

    @Option(
            names = "--rejoin-after-data-loss",
            description =
                    "Rejoin the election after the servers have lost their data, although fencing tokens then start again."
                            + " Default: report the loss and stay out.")
    private boolean mayRejoin;

    @Option(names = "--quiet", description = "Print only errors.")
    private boolean isQuiet;

    @Parameters(paramLabel = "COMMAND", description = "The command and its arguments, after --.")
    private List<String> command = List.of();

    private final AtomicReference<LeaderEndpoint.KnownLeader> first =
            new AtomicReference<>(LeaderEndpoint.KnownLeader.NOTHING);

    private final MessageOutput messages =
            new MessageOutput(what -> spec.commandLine().getErr().println("matriarch elect: " + what));

    /** Null without a command. */
    private volatile @Nullable CommandRunner runner;

    /** The cleanup actions, in reverse order of opening. */
    private final Deque<Runnable> opened = new ArrayDeque<>();

    @Override
    public Integer call() throws InterruptedException {
        Thread signalled = new Thread(() -> {
            leave();
            // Otherwise the JVM would exit with the signal's status instead of COMMAND's.
            CommandRunner stopped = runner;
            Runtime.getRuntime().halt(stopped == null ? CommandRunner.TERMINATED : stopped.lastStatus());
        });
        try {
            check();
            CommandLauncher launcher = command.isEmpty()
                    ? null
                    : new CommandLauncher(
                            command, contextVariable(), stop.policy().signal(), this::say);
            // A health check may be waiting for the program, for example until a volume is mounted.
            Optional<String> obstacle = launcher == null || health != null ? Optional.empty() : launcher.obstacle();
            if (obstacle.isPresent()) {
                complain(obstacle.get());
                return CommandProcess.NOT_STARTED;
            }
            CompletableFuture<Integer> status;
            // A signal during the start waits until everything that it must close exists.
            synchronized (opened) {
                Runtime.getRuntime().addShutdownHook(signalled);
                status = cron.isPresent() ? startJob(launcher) : startElection(launcher);
            }
            return status.get();
        } catch (IOException e) {
            throw usageError("--http " + http + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            leave();
            forget(signalled);
        }
    }

    private static void forget(Thread signalled) {
        try {
            Runtime.getRuntime().removeShutdownHook(signalled);
        } catch (IllegalStateException e) {
            // The JVM is shutting down after a signal. The hook terminates the process.
        }
    }

    private void check() {
        if (command.isEmpty() && (http == null || cron.isPresent())) {
            throw usageError("COMMAND is missing: specify it after --");
        }
        checkElectionIsNamed();
        if (sessionTimeoutMillis / 4 <= CommandProcess.MARGIN.toMillis()) {
            throw usageError("--session-timeout is too short: it must be 1s or more");
        }
        CronOptions.DEPENDENT.forEach(option -> require(option, "--cron"));
        require("--skip-exit-code", "--no-wait");
        ONLY_FOR_ELECTIONS.forEach(option -> exclude(option, "--cron"));
        exclude("--again", "--no-wait");
        if (healthMillis <= 0) {
            throw usageError("--health-interval must be positive");
        }
        if (healthTimeoutMillis != null && healthTimeoutMillis <= 0) {
            throw usageError("Invalid --health-timeout " + healthTimeoutMillis
                    + "ms: expected a positive duration, such as 10s.");
        }
        if (!FOR_ELECTIONS.contains(layout)) {
            throw usageError("--layout " + layout + " is for locks and groups, not for elections");
        }
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw usageError("--path: " + e.getMessage());
        }
        if (path.equals("/")) {
            throw usageError("--path: the path cannot be /; specify a path such as /billing");
        }
    }

    /** A default would let unrelated services wait for each other, or let every instance lead. */
    private void checkElectionIsNamed() {
        List<String> problems = new ArrayList<>();
        if (!has("--path")) {
            problems.add("--path is missing: add a path that only this service uses, such as --path /billing. To share"
                    + " the election with instances of 0.3.0 that have no --path, add --path /candidates.");
        }
        if (isEmbedded && connection.hasServers()) {
            problems.add("--embedded-server cannot be combined with the servers " + connection.connectString()
                    + ": remove --servers, and add --context none if a context names them.");
        } else if (!isEmbedded && !connection.hasServers()) {
            problems.add(
                    connection.context() != null
                            ? connection.context() + " has no matriarch.servers: add them, or use --servers."
                            : "The servers are missing: add --servers HOST:PORT or --context NAME. To try elect"
                                    + " without servers, add --embedded-server.");
        }
        if (!problems.isEmpty()) {
            throw usageError(String.join(" ", problems));
        }
    }

    /** The values of {@code --layout} for tab completion. */
    static final class ElectionLayouts implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return FOR_ELECTIONS.stream().map(Layout::name).iterator();
        }
    }

    private boolean has(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    private void require(String option, String other) {
        if (has(option) && !has(other)) {
            throw usageError(option + " requires " + other);
        }
    }

    private void exclude(String option, String other) {
        if (has(option) && has(other)) {
            throw usageError(option + " cannot be combined with " + other);
        }
    }

    private ParameterException usageError(String what) {
        return new ParameterException(spec.commandLine(), what);
    }

    /** Prepares the command, if there is one, and returns the builder of the session that guards it. */
    private ElectionSession.Builder prepare(@Nullable CommandLauncher launcher) {
        StopSignals.Policy policy = stop.policy();
        ClientAccess access = connection.client().access();
        readers = LocalUsers.of(access, List.of());
        ElectionSession.Builder session = access.apply(ElectionSession.builder(connectString()))
                .sessionTimeout(Duration.ofMillis(sessionTimeoutMillis))
                .acl(acl.entries(connection.context()))
                .shutdownHook(false)
                .rejoinAfterDataLoss(mayRejoin);
        if (launcher == null) {
            LeasePromise.disableLastWill();
            return session;
        }
        CommandGuard guard = new CommandGuard(access.login(), this::complain);
        opened.push(guard::stop);
        CommandRunner prepared = new CommandRunner(launcher, guard, policy, stop.grace(), this::complain);
        runner = prepared;
        SignalForwarding.start(prepared::signal, this::complain);
        return session.witness(() -> guard);
    }

    private CompletableFuture<Integer> startJob(@Nullable CommandLauncher launcher) {
        Schedule schedule = cron.schedule();
        CompletableFuture<Integer> status = new CompletableFuture<>();
        long startNanos = System.nanoTime();
        ElectionSession session = prepare(launcher)
                .onWarning(unlessAboutWill(this::complain))
                .denied(why -> {
                    complain(why);
                    // A later denial is retried, because the credentials have probably worked before.
                    if (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(sessionTimeoutMillis)) {
                        status.complete(CommandSupervisor.CANNOT_JOIN);
                    }
                })
                .start();
        opened.push(session::close);
        CommandRunner prepared = Objects.requireNonNull(runner);
        CronMetrics runs = new CronMetrics(path);
        serveMetrics(session).ifPresent(endpoint -> endpoint.add(runs));
        ScheduledJob job = new CronWork(prepared, runs, this::say, this::complain).start(cron.job(session, path));
        // The command is stopped by then, so an unreachable server need not delay the exit.
        opened.push(() -> {
            boolean isClosed = closeAsync(job, RECORDING_TIME)
                    .thenApply(nothing -> true)
                    .completeOnTimeout(false, CommandSupervisor.RECONNECTION_SECONDS, TimeUnit.SECONDS)
                    .join();
            if (!isClosed) {
                complain(
                        "stopping without a server: a run that has ended since the connection was lost counts as abandoned");
            }
        });
        opened.push(prepared::close);
        // Runs first. A job that is being closed shortens its reservation, in case this process is killed.
        opened.push(() -> {
            CompletableFuture<Void> _ = closeAsync(job, ChronoUnit.FOREVER.getDuration());
        });
        cron.followSchedule(
                schedule, session, path, known -> say("the next scheduled time is " + known.next(Instant.now())));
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
        Optional<MetricsEndpoint> served = metrics.serve(session, this::say);
        served.ifPresent(endpoint -> opened.push(endpoint::close));
        return served;
    }

    /** The guard reports a missing last will itself. */
    private static Consumer<String> unlessAboutWill(Consumer<String> output) {
        return warning -> {
            if (!warning.startsWith("no last will")) {
                output.accept(warning);
            }
        };
    }

    private CompletableFuture<Integer> startElection(@Nullable CommandLauncher launcher) throws IOException {
        ExecutorService listeners = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "service");
            thread.setDaemon(true);
            return thread;
        });
        CommandSupervisor.Options options = stop.supervision();
        ElectionSession.Builder builder = prepare(launcher);
        LeasePromise reportedLease = new LeasePromise();
        CommandSupervisor service = new CommandSupervisor(options, runner, reportedLease, this::say, this::complain);
        ElectionSession session = builder.onWarning(unlessAboutWill(service::warn))
                .denied(why -> listeners.execute(() -> service.denied(why)))
                .start();
        opened.push(session::close);
        ElectionFollower follower = session.follow(path)
                .listener(leader -> first.set(new LeaderEndpoint.KnownLeader(true, leader.orElse(null))))
                .start();
        opened.push(follower::close);
        AtomicReference<@Nullable Candidacy> standing = new AtomicReference<>();
        if (http != null) {
            // Bind before joining, so that a port conflict cannot cause an unnecessary leader change.
            LeaderEndpoint endpoint = new LeaderEndpoint(
                    ListenAddress.parse("--http", http),
                    path,
                    () -> Optional.ofNullable(standing.get())
                            .flatMap(Candidacy::leadership)
                            .filter(service::isServing),
                    reportedLease,
                    first::get,
                    readers);
            opened.push(endpoint::close);
            say("serving GET /leader on port " + endpoint.port());
        }
        Optional<MetricsEndpoint> exported = serveMetrics(session);
        Candidacy candidacy = join(session, service, listeners);
        exported.ifPresent(endpoint -> endpoint.addCandidacy(candidacy));
        standing.set(candidacy);
        Duration timeout = Duration.ofMillis(sessionTimeoutMillis);
        opened.push(() -> service.leave(candidacy, timeout));
        opened.push(() -> standing.set(null)); // load balancers must see a drain at once
        service.setCandidacy(candidacy);
        if (options.skipStatus() != null) {
            CompletableFuture.delayedExecutor(sessionTimeoutMillis, TimeUnit.MILLISECONDS, listeners)
                    .execute(() -> service.joinTimedOut(timeout));
        }
        return service.status();
    }

    private Candidacy join(ElectionSession session, CommandSupervisor service, ExecutorService listeners) {
        return withHealth(session.candidacy(path))
                .layout(layout)
                .priority(priority)
                .content(content)
                .executor(listeners)
                .listener(service)
                .drain(service::drain)
                .overrun(service::overrun)
                .start();
    }

    private CandidacyBuilder withHealth(CandidacyBuilder candidacy) {
        String check = health;
        if (check == null) {
            return candidacy;
        }
        Duration interval = Duration.ofMillis(healthMillis);
        Duration timeout =
                healthTimeoutMillis == null ? interval.multipliedBy(5) : Duration.ofMillis(healthTimeoutMillis);
        HealthCommand healthCommand = new HealthCommand(check, contextVariable(), timeout, this::complain);
        opened.push(healthCommand::close);
        // The command's own timeout expires first. The library's timeout also covers a slow start or kill.
        return candidacy.healthy(healthCommand, interval, timeout.plusSeconds(1));
    }

    /** Passes {@code --context} on to the commands. They inherit the other ways to select a context. */
    private Map<String, String> contextVariable() {
        List<String> arguments = connection.client().arguments();
        return has("--context")
                ? Map.of("MATRIARCH_CONTEXT", arguments.get(arguments.indexOf("--context") + 1))
                : Map.of();
    }

    private String connectString() {
        String named = connection.connectString();
        if (named != null) {
            say("joining the election at " + path + " on " + named);
            return named;
        }
        TestEnsemble own = TestEnsemble.start(1);
        opened.push(own::close);
        complain("using an embedded server, so every instance that is started like this one leads. Use"
                + " it only to try elect. Other instances can join this one with --servers "
                + own.connectString() + " --path " + path);
        return own.connectString();
    }

    /** Closes all resources. A concurrent caller blocks until the cleanup has finished. */
    private void leave() {
        synchronized (opened) {
            while (!opened.isEmpty()) {
                opened.pop().run();
            }
        }
    }

    private void say(String what) {
        if (!isQuiet) {
            complain(what);
        }
    }

    /** Prints a message, even with --quiet. */
    private void complain(String what) {
        messages.accept(TlsMismatchException.withAdvice(what));
    }
}
