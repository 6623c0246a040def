package io.matriarch.cli.elect;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.candidate.ContentWatch;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.GroupWatch;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Member;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.TimeSpan;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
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
            "Show the leader of the election at PATH and the waiting candidates.%n",
            "Supports candidates of Matriarch, Curator and kazoo, Mesos masters, and any other znodes whose names end"
                    + " in a sequence number. The lowest number leads. The tree records only when a candidate joined."
                    + " The time at which it became the leader is shown only if --watch observed the change.%n",
            "For a scheduled job, such as one of elect --cron, also shows the last runs: when, where, and the exit"
                    + " code.%n",
            "Exit status: 0 if there is a leader, 1 if there are no candidates, 2 if no server responded or access"
                    + " was denied."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch leader --servers zk1:2181 --path /billing",
            "  matriarch leader --servers zk1:2181 --path /billing --watch --json",
        })
public final class LeaderCommand implements Callable<Integer> {
    private static final String DEFAULT_SERVERS = "127.0.0.1:2181";

    /** The minimum session timeout of this command. */
    private static final long SHORTEST_MILLIS = 100;

    private static final long LONGEST_MILLIS = 60_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow. Default: " + DEFAULT_SERVERS + ".");

    @Option(
            names = "--path",
            paramLabel = "PATH",
            defaultValue = "/candidates",
            description = "Election path." + " Default: /candidates.")
    private String path;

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

    private volatile boolean hasComplained;

    @Override
    public Integer call() throws InterruptedException {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--path: " + e.getMessage());
        }
        if (path.equals("/")) {
            throw new ParameterException(
                    spec.commandLine(), "--path: the path cannot be /; specify a path such" + " as /billing");
        }
        if (System.getProperty("matriarch.log.level") == null) {
            System.setProperty("matriarch.log.level", "OFF");
        }
        if (timeoutMillis < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be 1ms or more");
        }
        BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
        try (ElectionSession session = session(lines)) {
            // The watches end with the session.
            GroupWatch candidates = session.group(path).watch(members -> lines.add(new Line(members, null, null)));
            Line first = lines.poll(timeoutMillis, TimeUnit.MILLISECONDS);
            if (first != null && first.denial() == null && first.members().isEmpty() && isJob(session)) {
                candidates.close();
                watchJob(session, lines);
                first = lines.poll(timeoutMillis, TimeUnit.MILLISECONDS);
            }
            return follow(first, lines);
        }
    }

    /** A job keeps its candidates below "instances", and the time of its first leader in "since". */
    private boolean isJob(ElectionSession session) throws InterruptedException {
        BlockingQueue<Optional<byte[]>> contents = new LinkedBlockingQueue<>();
        ContentWatch watch = session.watchContent(path + "/since", contents::add);
        Optional<byte[]> since = contents.poll(timeoutMillis, TimeUnit.MILLISECONDS);
        watch.close();
        return since != null && since.isPresent();
    }

    /** Adds a line for each change of the job's instances or runs. */
    private void watchJob(ElectionSession session, BlockingQueue<Line> lines) {
        AtomicReference<@Nullable List<Member>> instances = new AtomicReference<>();
        session.group(path + "/instances").watch(members -> {
            instances.set(members);
            readJob(session, instances, lines);
        });
        session.watchContent(path + "/runs", content -> readJob(session, instances, lines));
    }

    private synchronized void readJob(
            ElectionSession session, AtomicReference<@Nullable List<Member>> instances, BlockingQueue<Line> lines) {
        try {
            List<Member> members = instances.get();
            if (members != null) {
                lines.add(new Line(members, session.jobRuns(path), null));
            }
        } catch (IllegalStateException e) {
            lines.add(new Line(List.of(), null, e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private ElectionSession session(BlockingQueue<Line> lines) {
        ClientAccess access;
        try {
            access = connection.client().access();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
        }
        try {
            return access.apply(ElectionSession.builder(connection.connectStringOr(DEFAULT_SERVERS)))
                    .sessionTimeout(
                            Duration.ofMillis(Math.max(SHORTEST_MILLIS, Math.min(timeoutMillis, LONGEST_MILLIS))))
                    .onWarning(this::complain)
                    .denied(why -> lines.add(new Line(List.of(), null, why)))
                    .start();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--servers: " + e.getMessage());
        }
    }

    private void complain(String what) {
        hasComplained = true;
        spec.commandLine().getErr().println("matriarch leader: " + what);
    }

    private int follow(@Nullable Line firstLine, BlockingQueue<Line> lines) throws InterruptedException {
        Line line = firstLine;
        if (line == null || line.denial() != null) {
            if (line != null) {
                complain(String.valueOf(line.denial()));
            } else if (!hasComplained) {
                complain("no server of " + connection.connectStringOr(DEFAULT_SERVERS) + " responded within "
                        + timeoutMillis + " ms");
            }
            return ExitCode.USAGE;
        }
        CandidateQueueReport report =
                new CandidateQueueReport(path, spec.commandLine().getOut(), isJson);
        // The first leader seen was elected before this command started, so the time of its election is unknown.
        Member leader = first(line.members());
        report.tell(line.members(), Instant.now(), null, line.runs());
        Instant since = null;
        while (isWatching) {
            line = lines.take();
            if (line.denial() != null) {
                complain(line.denial() + "; retrying");
                continue;
            }
            Member next = first(line.members());
            if (next == null || leader == null || !next.path().equals(leader.path())) {
                since = Instant.now();
                leader = next;
            }
            report.tell(line.members(), Instant.now(), since, line.runs());
        }
        return leader == null ? ExitCode.SOFTWARE : ExitCode.OK;
    }

    /**
     * One result of reading the candidates.
     *
     * @param members the candidates, leader first
     * @param runs the runs of the job at the path, or null if it is no job
     * @param denial the reason why the servers denied access, or null
     */
    private record Line(
            List<Member> members,
            @Nullable List<JobRun> runs,
            @Nullable String denial) {}

    private static @Nullable Member first(List<Member> line) {
        return line.isEmpty() ? null : line.get(0);
    }
}
