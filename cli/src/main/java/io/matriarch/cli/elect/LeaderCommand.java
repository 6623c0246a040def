package io.matriarch.cli.elect;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.PathArgument;
import io.matriarch.cli.option.TimeSpan;
import java.io.IOException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch leader}: shows the leader of an election and the waiting candidates. */
@Command(
        name = "leader",
        mixinStandardHelpOptions = true,
        description = {
            "Show the leader of an election or job, or list those below a path.%n",
            "Supports candidates of Matriarch, Curator and kazoo, Mesos masters, and any other znodes whose names end"
                    + " in a sequence number. The lowest number leads. The host, the process and the start of the"
                    + " leadership are shown if the leader's library records them.%n",
            "For a scheduled job, such as one of elect --cron, also shows the last runs: when, where, and the exit"
                    + " code.%n",
            "Exit status: 0 if there is a leader, 1 if PATH itself has no candidates or its leader is stuck, 2 if no"
                    + " server responded or access was denied."
        },
        subcommands = {
            LeaderRequestCommand.StepDownCommand.class,
            LeaderRequestCommand.RunCommand.class,
            LeaderRequestCommand.PauseCommand.class,
            LeaderRequestCommand.ResumeCommand.class
        },
        commandListHeading = "%nCommands:%n",
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch leader /billing",
            "  matriarch leader --servers zk1:2181 /billing --watch --json",
            "  matriarch leader --servers zk1:2181 /",
            "%nOutput:",
            "The next leader is the first waiting candidate with the highest priority. Times are in UTC."
                    + " The leader records its start in the data of the election's znode. If your application uses"
                    + " that data, or the leader may not write it, you see candidate since instead.",
            "%nThe search covers at most 3,000 znodes. It says if it was incomplete, and names the paths"
                    + " that you may not read. Locks and groups appear as elections. For a job, --json has the last"
                    + " 50 runs. Times that the policy skips are not listed.",
            "%nRequests:",
            "A leader usually accepts a request within a second. A step-down or a run is never sent twice."
                    + " The outcome in --json is done (exit status 0), refused or withdrawn (1), accepted (3),"
                    + " unknown (4) or other_leader (5). Status 2 prints no JSON. The outcome is unknown if a reply"
                    + " was lost, or if you may not withdraw the request.",
            "%nstep-down refuses if there is no other candidate, or if the successor would yield to a"
                    + " waiting candidate with a higher priority. A refresh that changes the schedule of a Spring job"
                    + " ends the time of --for.",
            "%nIf you resume a job while it has no instances, the times since its last instance stopped"
                    + " count as missed runs. With missedRuns(ALL), the times that were due before the pause still"
                    + " run after you resume. The other policies skip them.",
            "%nPermissions:",
            "A request is a child znode, so the ACL of the path decides who may send it. Pass credentials"
                    + " with --auth. You need to read the path and its children, and to create and delete children."
                    + " To move the leader of a job, you need these permissions on PATH/instances too. Restrict that"
                    + " znode as well: ACLs are not inherited, and any client that may change its children can remove"
                    + " the leader.",
            "%nOther libraries:",
            "Curator, kazoo and Mesos ignore requests, as do the locks of Matriarch's"
                    + " library. If such a candidate leads, the command refuses at once and names it. Its"
                    + " znode has no host name, but the console's Sessions view shows the address of its session. The"
                    + " sidecar's /lock does obey a step-down, so its holder loses the lock.",
        })
public final class LeaderCommand implements Callable<Integer> {
    /** How often --watch reads without a notification. This also refreshes a listing, which sets no watches. */
    private static final long RECHECK_MILLIS = 5000;

    private static final long RETRY_MILLIS = 1000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow.").withDefault(ConnectionOptions.LOCAL);

    @Mixin
    private PathArgument pathArgument =
            new PathArgument("Required. Path of an election or job, or a parent path to search, such as /.");

    private String path = "";

    @Option(names = "--watch", description = "Print every change until interrupted.")
    private boolean isWatching;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = TimeSpan.class,
            description = "How long to wait for a server. Default: 10s.")
    private long timeoutMillis;

    @Override
    public Integer call() throws InterruptedException {
        if (pathArgument.value() == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "PATH is missing: add the path of an election, or / to list all. In 0.3.0, it was /candidates.");
        }
        path = pathArgument.required();
        LeaderSession.validate(spec, path, timeoutMillis);
        CandidateQueueReport report =
                new CandidateQueueReport(path, spec.commandLine().getOut(), isJson);
        LeaderSession session = new LeaderSession(spec, connection, timeoutMillis);
        try (session) {
            LeaderView view = readFirst(session);
            report.print(view, Instant.now(), null);
            if (isWatching) {
                watch(session, report, view);
            }
            return view.outcome().exitCode();
        } catch (IOException | KeeperException e) {
            session.complain(describe(e));
            return Outcome.UNKNOWN.exitCode();
        }
    }

    private LeaderView readFirst(LeaderSession session) throws IOException, KeeperException, InterruptedException {
        TimeLimit limit = TimeLimit.after(timeoutMillis);
        while (true) {
            try {
                return LeaderView.read(session.client(), path, null);
            } catch (KeeperException.ConnectionLossException e) { // the client pauses between its attempts
                if (limit.isOver()) {
                    throw e;
                }
            }
        }
    }

    private void watch(LeaderSession session, CandidateQueueReport report, LeaderView first)
            throws InterruptedException {
        Semaphore changes = new Semaphore(0);
        Watcher watcher = event -> changes.release();
        LeaderView shown = first;
        Instant observedSince = null;
        String lastProblem = "";
        while (true) {
            try {
                LeaderView view = LeaderView.read(session.client(), path, watcher);
                if (!view.leaderName().equals(shown.leaderName())) {
                    observedSince = Instant.now();
                }
                if (!view.isSameAs(shown)) {
                    report.print(view, Instant.now(), observedSince);
                }
                shown = view;
                lastProblem = "";
                if (changes.tryAcquire(RECHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                    changes.drainPermits();
                }
            } catch (IOException | KeeperException e) {
                // The pause comes first, because a signal closes the session just before the process exits.
                Thread.sleep(RETRY_MILLIS);
                if (!describe(e).equals(lastProblem)) {
                    lastProblem = describe(e);
                    session.complain(lastProblem + "; retrying");
                }
            }
        }
    }

    private String describe(Exception failure) {
        return failure instanceof KeeperException e
                ? "listing " + Objects.requireNonNullElse(e.getPath(), path) + ": " + ResultCodes.text(e.code())
                : String.valueOf(failure.getMessage());
    }
}
