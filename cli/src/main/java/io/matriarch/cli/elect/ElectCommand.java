package io.matriarch.cli.elect;

import io.matriarch.admin.connection.TlsMismatchException;
import io.matriarch.candidate.Layout;
import io.matriarch.cli.contact.AclOption;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.metrics.MetricsOption;
import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.option.ListenAddress;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.ShutdownHooks;
import io.matriarch.supervisor.MessageOutput;
import io.matriarch.supervisor.SessionSettings;
import io.matriarch.supervisor.elect.CandidacySettings;
import io.matriarch.supervisor.elect.CronSettings;
import io.matriarch.supervisor.elect.ElectOutput;
import io.matriarch.supervisor.elect.ElectRun;
import io.matriarch.supervisor.elect.ElectSettings;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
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

    private static final int HUNG_UP = 128 + 1;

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

    private final MessageOutput messages =
            new MessageOutput(what -> spec.commandLine().getErr().println("matriarch elect: " + what));

    private @Nullable TestEnsemble embedded;

    @Override
    public Integer call() throws InterruptedException {
        try {
            check();
            ElectRun run = new ElectRun(settings(), new Output());
            // A health check may be waiting for the program, for example until a volume is mounted.
            Optional<String> obstacle = health == null ? run.obstacle() : Optional.empty();
            if (obstacle.isPresent()) {
                complain(obstacle.get());
                return ElectRun.NOT_STARTED;
            }
            return await(run);
        } catch (IOException e) {
            throw usageError("--http " + http + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private int await(ElectRun run) throws IOException, InterruptedException, ExecutionException {
        Thread signalled = new Thread(() -> {
            leave(run);
            // Otherwise the JVM would exit with the signal's status instead of COMMAND's.
            Runtime.getRuntime().halt(run.lastStatus());
        });
        try {
            return start(run, signalled).get();
        } finally {
            leave(run);
            ShutdownHooks.remove(signalled);
        }
    }

    /** Synchronized, so that a signal during the start waits until everything that it must close exists. */
    private synchronized CompletableFuture<Integer> start(ElectRun run, Thread signalled) throws IOException {
        Runtime.getRuntime().addShutdownHook(signalled);
        if (cron.isPresent()) {
            CronSettings job = cron.settings();
            return run.startJob(connectString(), job);
        }
        CandidacySettings candidacy = candidacy();
        return run.startElection(connectString(), candidacy);
    }

    private synchronized void leave(ElectRun run) {
        run.close();
        if (embedded != null) {
            embedded.close();
            embedded = null;
        }
    }

    private ElectSettings settings() {
        return new ElectSettings(
                path,
                new SessionSettings(
                        connection.client().access(),
                        acl.entries(connection.context()),
                        Duration.ofMillis(sessionTimeoutMillis),
                        mayRejoin),
                command.isEmpty()
                        ? null
                        : new ElectSettings.Program(
                                command, ArgumentEncoding.typedBytes(command), ArgumentEncoding.charset()),
                contextVariable(),
                stop.policy(),
                metrics.address());
    }

    private CandidacySettings candidacy() {
        Duration interval = Duration.ofMillis(healthMillis);
        Duration timeout =
                healthTimeoutMillis == null ? interval.multipliedBy(5) : Duration.ofMillis(healthTimeoutMillis);
        return new CandidacySettings(
                content,
                priority,
                layout,
                stop.exitPolicy(),
                http == null ? null : ListenAddress.parse("--http", http),
                health == null ? null : new CandidacySettings.Health(health, interval, timeout));
    }

    private void check() {
        if (command.isEmpty() && (http == null || cron.isPresent())) {
            throw usageError("COMMAND is missing: specify it after --");
        }
        checkElectionIsNamed();
        if (sessionTimeoutMillis / 4 <= ElectRun.STOP_MARGIN.toMillis()) {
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
        embedded = own;
        complain("using an embedded server, so every instance that is started like this one leads. Use"
                + " it only to try elect. Other instances can join this one with --servers "
                + own.connectString() + " --path " + path);
        return own.connectString();
    }

    private final class Output implements ElectOutput {
        @Override
        public void info(String message) {
            say(message);
        }

        @Override
        public void error(String message) {
            complain(message);
        }

        @Override
        public void terminalClosed() {
            System.exit(HUNG_UP);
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
