package io.matriarch.cli.elect;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Layout;
import io.matriarch.cli.contact.ClientAccess;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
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
                    + " with SIGKILL after --grace. Leadership is a lease of half the session timeout. The next"
                    + " quarter of the timeout is reserved for stopping COMMAND.%n",
            "COMMAND receives MATRIARCH_TERM and MATRIARCH_FENCING_TOKEN in its environment. A downstream service can"
                    + " reject any token that is lower than the highest it has seen. Child processes of COMMAND are"
                    + " stopped with it, even if this process gets SIGKILL.%n",
            "Exit status: that of COMMAND if it"
                    + " exits by itself or because this process received SIGTERM; 127 if COMMAND cannot be started;"
                    + " 143 if it never ran; 2 for invalid arguments or credentials."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch elect --servers zk1:2181,zk2:2181 --path /billing -- ./billing --port 8080",
            "  matriarch elect --servers zk1:2181 --path /billing --data 10.0.0.7:8080 --http :8081 --again --"
                    + " ./run.sh",
            "  matriarch elect --servers zk1:2181 --path /billing --http :8081      only report the leader",
            "  matriarch elect --servers zk1:2181 --path /billing --health 'test -e /data/ready' -- ./billing",
            "  matriarch elect -- ./billing                  try it with an embedded server",
        })
public final class ElectCommand implements Callable<Integer> {
    private static final Set<Layout> FOR_ELECTIONS =
            EnumSet.of(Layout.MATRIARCH, Layout.CURATOR_LATCH, Layout.CURATOR_SELECTOR, Layout.KAZOO, Layout.MESOS);

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow. Default: start an embedded server.");

    @Option(
            names = "--path",
            paramLabel = "PATH",
            defaultValue = "/candidates",
            description = "Election path." + " Default: /candidates.")
    private String path;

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

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description =
                    "Time between SIGTERM and SIGKILL. Default and maximum: a quarter of the session timeout minus"
                            + " 100ms.")
    private @Nullable Long graceMillis;

    @Option(names = "--once", description = "Exit when leadership is lost, instead of rejoining the election.")
    private boolean isOnce;

    @Option(names = "--again", description = "Rejoin the election when COMMAND exits by itself, instead of exiting.")
    private boolean isAgain;

    @Option(
            names = "--rest",
            paramLabel = "TIME",
            defaultValue = "5s",
            converter = TimeSpan.class,
            description = "With --again: delay before rejoining the election. Default: 5s.")
    private long restMillis;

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

    /** The cleanup actions, in reverse order of opening. */
    private final Deque<Runnable> opened = new ArrayDeque<>();

    @Override
    public Integer call() throws InterruptedException {
        CommandSupervisor.Options options = checked();
        if (System.getProperty("matriarch.log.level") == null) {
            System.setProperty("matriarch.log.level", "OFF"); // standard output belongs to COMMAND
        }
        CommandGuard guard = new CommandGuard(this::complain);
        opened.push(guard::stop);
        CommandSupervisor service = new CommandSupervisor(options, guard, this::say, this::complain);
        Thread signalled = new Thread(() -> {
            leave();
            // Otherwise the JVM would exit with the signal's status instead of COMMAND's.
            Runtime.getRuntime().halt(service.lastStatus());
        });
        try {
            enter(service, guard);
        } catch (IOException e) {
            leave();
            throw new ParameterException(spec.commandLine(), "--http " + http + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            leave();
            throw usageError(String.valueOf(e.getMessage()));
        }
        Runtime.getRuntime().addShutdownHook(signalled);
        try {
            return service.status().get();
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

    private CommandSupervisor.Options checked() {
        if (command.isEmpty() && http == null) {
            throw usageError("COMMAND is missing: specify it after --");
        }
        long fits = sessionTimeoutMillis / 4 - CommandProcess.MARGIN.toMillis();
        if (fits <= 0) {
            throw usageError("--session-timeout is too short: it must be 1s or more");
        }
        Long grace = graceMillis;
        if (grace != null && grace > fits) {
            throw usageError("--grace is too long: a session timeout of " + sessionTimeoutMillis + " ms leaves " + fits
                    + " ms to stop COMMAND before another instance can lead; use a --session-timeout of "
                    + ((grace + CommandProcess.MARGIN.toMillis()) * 4 + 999) / 1000 + "s");
        }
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
        return new CommandSupervisor.Options(
                command,
                Duration.ofMillis(grace == null ? fits : grace),
                isOnce,
                isAgain,
                Duration.ofMillis(restMillis));
    }

    private ParameterException usageError(String what) {
        return new ParameterException(spec.commandLine(), what);
    }

    private void enter(CommandSupervisor service, CommandGuard guard) throws IOException {
        ExecutorService listeners = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "service");
            thread.setDaemon(true);
            return thread;
        });
        ClientAccess access = connection.client().access();
        ElectionSession session = access.apply(ElectionSession.builder(connectString()))
                .sessionTimeout(Duration.ofMillis(sessionTimeoutMillis))
                .rejoinAfterDataLoss(mayRejoin)
                .onWarning(what -> {}) // the candidacy reports the same errors
                .denied(why -> listeners.execute(() -> service.denied(why)))
                .witness(() -> guard)
                .start();
        opened.push(session::close);
        ElectionFollower follower = session.follow(path)
                .listener(leader -> first.set(new LeaderEndpoint.KnownLeader(true, leader.orElse(null))))
                .start();
        opened.push(follower::close);
        AtomicReference<@Nullable Candidacy> standing = new AtomicReference<>();
        if (http != null) {
            // Bind before joining, so that a port conflict cannot cause an unnecessary leader change.
            LeaderEndpoint endpoint = LeaderEndpoint.start(
                    address(http),
                    path,
                    () -> Optional.ofNullable(standing.get()).flatMap(Candidacy::leadership),
                    first::get);
            opened.push(endpoint::close);
            say("serving GET /leader on port " + endpoint.port());
        }
        Candidacy candidacy = join(session, service, listeners);
        standing.set(candidacy);
        opened.push(() -> service.leave(candidacy, Duration.ofMillis(sessionTimeoutMillis)));
        service.setCandidacy(candidacy);
    }

    private Candidacy join(ElectionSession session, CommandSupervisor service, ExecutorService listeners) {
        try {
            return withHealth(session.candidacy(path))
                    .layout(layout)
                    .priority(priority)
                    .content(content)
                    .executor(listeners)
                    .listener(service)
                    .overrun(leadership -> complain("COMMAND is still running, although another instance may now lead"))
                    .start();
        } catch (IllegalArgumentException e) {
            throw usageError(String.valueOf(e.getMessage()));
        }
    }

    private CandidacyBuilder withHealth(CandidacyBuilder candidacy) {
        String check = health;
        if (check == null) {
            return candidacy;
        }
        Duration interval = Duration.ofMillis(healthMillis);
        Duration timeout =
                healthTimeoutMillis == null ? interval.multipliedBy(5) : Duration.ofMillis(healthTimeoutMillis);
        HealthCommand healthCommand = new HealthCommand(check, timeout, this::complain);
        opened.push(healthCommand::close);
        // The command's own timeout expires first. The library's timeout also covers a slow start or kill.
        return candidacy.healthy(healthCommand, interval, timeout.plusSeconds(1));
    }

    private String connectString() {
        String named = connection.connectString();
        if (named != null) {
            say("joining the election at " + path + " on " + named);
            return named;
        }
        TestEnsemble own = TestEnsemble.start(1);
        opened.push(own::close);
        say("no --servers: using an embedded server, which stops with this process; other instances can join with"
                + " --servers "
                + own.connectString() + " --path " + path);
        return own.connectString();
    }

    private InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? "" : text.substring(0, colon);
        try {
            int port = Integer.parseInt(text.substring(colon + 1));
            return host.isEmpty() ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
        } catch (IllegalArgumentException e) {
            throw usageError("Invalid --http '" + text + "': expected [HOST]:PORT with a port of 0 to 65535.");
        }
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
        spec.commandLine().getErr().println("matriarch elect: " + what);
    }
}
