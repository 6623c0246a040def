package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.report.LimitHints;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.verify.FollowSummary;
import io.matriarch.admin.verify.FollowedEnsemble;
import io.matriarch.admin.verify.MemoryObserver;
import io.matriarch.admin.verify.Verification;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.cli.terminal.ShutdownHooks;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble verify}: joins as an in-memory observer and compares its tree with the servers' trees. */
@Command(
        name = "verify",
        mixinStandardHelpOptions = true,
        description = {
            "Verify that all servers of a running ensemble have the same data tree.%n",
            "The command joins the ensemble as an in-memory observer and receives the leader's tree and transactions."
                    + " It then reads every znode from every server and compares it with the leader's tree. Clients can"
                    + " keep writing during the check.%n",
            "The observer does not vote, does not count toward a quorum and writes nothing to disk. The command opens"
                    + " and closes client sessions but does not write any znode.%n",
            "With --for, it follows the ensemble through leader changes and outages, compares every transaction's digest,"
                    + " and reports the operations, the differences and the heap that a Matriarch server would need."
                    + " Ctrl-C or SIGTERM prints the report so far.%n",
            "Exit code: 0 if all data of all members is equal, 1 if not equal, 2 if that is unknown, for example because"
                    + " a member was not read or ACLs hide data. With --leader-only, 0 if the leader is consistent."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch ensemble verify --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch ensemble verify --config conf/zoo.cfg",
            "  matriarch ensemble verify --servers zk1:2181 --for 3d      follow the ensemble for three days",
        })
public final class VerifyCommand implements Callable<Integer> {
    private static final int DEFAULT_TIMEOUT_SECONDS = 10;

    @Spec
    private CommandSpec spec;

    /** Without --config, the membership is read from the first server that responds. */
    @Mixin
    private ServersOption servers = new ServersOption(DEFAULT_TIMEOUT_SECONDS);

    @Option(
            names = "--config",
            paramLabel = "ZOO.CFG",
            description = "A configuration file of the ensemble, with server.N lines or the name of a dynamic file."
                    + " Its TLS and SASL settings for quorum ports replace the context's.")
    private @Nullable Path configFile;

    @Option(names = "--full", description = "Read every znode from every server. This is the default.")
    private boolean isFull;

    @Option(
            names = "--leader-only",
            description = "Only check that the leader's tree matches its digests, which is fast and says nothing about"
                    + " the other servers. If there are no digests or they differ, all servers are read.")
    private boolean isLeaderOnly;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            defaultValue = "0",
            description =
                    "Follow the leaders for this long before reporting, such as 10m or 3d. Default: until one digest"
                            + " has been compared. A bare number is in seconds.")
    private long followMillis;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "The local address for all connections. Default: chosen by the operating system.")
    private @Nullable InetAddress bindAddress;

    @Option(
            names = "--id",
            paramLabel = "N",
            description = "Server id of the observer; must not belong to a member. Default: the highest unused id up"
                    + " to 254.")
    private @Nullable Long ownId;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Override
    public Integer call() {
        servers.setConfig(configFile);
        checkArguments();
        Progress progress =
                new ProgressLine(spec.commandLine().getErr(), AnsiStyle.isTerminal() && !isJson, followMillis);
        VerifyReport report = new VerifyReport(spec.commandLine().getOut(), progress, isJson, followMillis > 0);
        Network network = servers.network(bindAddress);
        try {
            FollowedEnsemble ensemble = new FollowedEnsemble(configFile, servers.observer(), network, servers.named());
            return run(new MemoryObserver(ensemble, report, progress), ensemble, report, progress)
                    .exitCode();
        } catch (CannotVerifyException e) {
            return report.abort(explain(e), null).exitCode();
        } finally {
            report.finish();
        }
    }

    private void checkArguments() {
        if (!servers.isGiven() && configFile == null) {
            throw new ParameterException(
                    spec.commandLine(), "--servers or --config is missing, and no --context names servers");
        }
        if (isFull && isLeaderOnly) {
            throw new ParameterException(spec.commandLine(), "--full and --leader-only cannot be combined.");
        }
    }

    private String explain(CannotVerifyException failure) {
        return servers.suggestions().complete(String.valueOf(failure.getMessage()));
    }

    /** Reports the results so far, however the run ends. */
    private Outcome run(MemoryObserver observer, FollowedEnsemble ensemble, VerifyReport report, Progress progress) {
        // The hook prints the report itself, because this thread may be blocked on a server.
        Thread hook = new Thread(() -> report.abort("stopped by a signal", observer.summary()), "verify-report");
        ShutdownHooks.add(hook);
        String problem;
        try (observer) {
            observer.join(ownId);
            Verification verification = new Verification(observer, ensemble, report, progress);
            verification.followLeader(followMillis);
            return conclude(observer, verification, report);
        } catch (CannotVerifyException e) {
            problem = explain(e);
        } catch (InterruptedException e) {
            problem = "interrupted";
        } catch (OutOfMemoryError e) {
            problem = LimitHints.outOfMemory();
        } finally {
            ShutdownHooks.remove(hook);
        }
        return report.abort(problem, observer.summary());
    }

    private Outcome conclude(MemoryObserver observer, Verification verification, VerifyReport report)
            throws CannotVerifyException, InterruptedException {
        FollowSummary followed = Objects.requireNonNull(observer.summary());
        report.digest(followed.digests());
        if (isLeaderOnly && followed.isLeaderConsistent()) {
            report.leaderConsistent(followed);
            return Outcome.DONE;
        }
        Verification.Comparison comparison = verification.compareServers();
        return report.compared(comparison, Objects.requireNonNull(observer.summary()));
    }
}
