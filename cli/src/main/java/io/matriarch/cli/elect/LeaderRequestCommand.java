package io.matriarch.cli.elect;

import io.matriarch.admin.leader.ControlResult;
import io.matriarch.admin.leader.LeaderControl;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.PathArgument;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.wire.text.Escapes;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The subcommands of {@code matriarch leader}, which send an operator's request to an election or a job. */
@Command(mixinStandardHelpOptions = true, optionListHeading = "%nOptions:%n", footerHeading = "%nExamples:%n")
abstract class LeaderRequestCommand implements Callable<Integer> {
    /** Also the session timeout, and therefore how long a request can outlive a command that is killed. */
    private static final long CONNECT_MILLIS = 10_000;

    private static final String FAILURES = "1 nothing happened, 2 no server responded or access was denied, ";
    private static final String UNKNOWN = "4 the outcome is unknown";

    @Spec
    CommandSpec spec;

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("A /CHROOT may follow.").withDefault(ConnectionOptions.LOCAL);

    @Mixin
    private PathArgument pathArgument = new PathArgument("Required. Path of the election or job.");

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "30s",
            converter = TimeSpan.class,
            description = "How long to wait for the leader. Default: 30s. The wait for a server is at most 10s.")
    private long timeoutMillis;

    abstract ControlResult send(LeaderControl control) throws KeeperException, InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        // Ignoring them would send the request to the default servers.
        if (!spec.parent().commandLine().getParseResult().matchedArgs().isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "put the path and all options after '" + spec.name() + "'");
        }
        String path = pathArgument.required();
        LeaderSession.validate(spec, path, timeoutMillis);
        PrintWriter err = spec.commandLine().getErr();
        LeaderSession session = new LeaderSession(spec, connection, Math.min(timeoutMillis, CONNECT_MILLIS));
        try (session;
                InterruptNotice notice = new InterruptNotice(spec.qualifiedName(), err)) {
            Progress progress = new ProgressLine(err, AnsiStyle.isTerminal() && !isJson);
            LeaderControl control = new LeaderControl(session.client(), path, timeoutMillis, progress);
            // The path is relative to the chroot, so the options stay as they are.
            String check =
                    new SuggestedCommands(null, connection.arguments(), null).line(List.of("leader"), "--path", path);
            notice.enter("The request is withdrawn unless it was already accepted. Check with " + check);
            ControlResult result = send(control);
            notice.enter(Escapes.printable(result.message()));
            return report(result, session);
        } catch (IOException e) {
            session.complain(String.valueOf(e.getMessage()));
        } catch (KeeperException e) {
            session.complain(Objects.requireNonNullElse(e.getPath(), path) + ": " + ResultCodes.text(e.code())
                    + (e.code() == Code.NOAUTH
                            ? ". Pass --auth with credentials that may read, create and delete below " + path
                            : ""));
        }
        return ExitCode.USAGE;
    }

    private int report(ControlResult result, LeaderSession session) {
        PrintWriter out = spec.commandLine().getOut();
        if (isJson) {
            out.println(result.toJson());
        } else {
            result.warnings().forEach(warning -> session.complain("warning: " + warning));
            if (result.outcome().general() == Outcome.DONE) {
                out.println(Escapes.printable(result.message()));
            } else {
                session.complain(result.message());
            }
        }
        out.flush();
        return switch (result.outcome()) {
            case DONE, REFUSED, WITHDRAWN -> result.outcome().general().exitCode();
            // Here, 2 promises that nothing has changed, so these outcomes have their own codes.
            case ACCEPTED -> 3;
            case UNKNOWN -> 4;
            case OTHER_LEADER -> 5;
        };
    }

    @Command(
            name = "step-down",
            description = {
                "Ask the leader to drain and step down, and wait for its successor.%n",
                "The leader of a job first finishes the current run. A request that is not accepted in time is withdrawn.%n",
                "Exit status: 0 the successor leads, " + FAILURES + "3 accepted but not finished in time, " + UNKNOWN
                        + ", 5 another candidate than the intended one leads."
            },
            footer = {
                "  matriarch leader step-down --servers zk1:2181 /billing",
                "  matriarch leader step-down /billing --to app2 --for 30m"
            })
    static final class StepDownCommand extends LeaderRequestCommand {
        @Option(
                names = "--to",
                paramLabel = "CANDIDATE",
                description = "The successor's HOST, PID@HOST, data or znode. Default: the next candidate.")
        private @Nullable String to;

        @Option(
                names = "--for",
                paramLabel = "TIME",
                defaultValue = "1s",
                converter = TimeSpan.class,
                description = "How long the leader then stays out of the election, at most 7d. Default: 1s.")
        private long restMillis;

        @Override
        public Integer call() throws InterruptedException {
            if (restMillis > LeaderControl.MAX_REST.toMillis()) {
                throw new ParameterException(
                        spec.commandLine(), "--for must be at most 7d, not " + TimeSpan.format(restMillis));
            }
            return super.call();
        }

        @Override
        ControlResult send(LeaderControl control) throws KeeperException, InterruptedException {
            return control.stepDown(to, Duration.ofMillis(restMillis), null);
        }
    }

    @Command(
            name = "run",
            description = {
                "Start one run of a scheduled job now, even if the job is paused.%n",
                "Waits for a run in progress to end, but not for the new run. A request that is not accepted in time is withdrawn.%n",
                "Exit status: 0 the run has started, " + FAILURES + "3 accepted but not started in time, " + UNKNOWN
                        + "."
            },
            footer = "  matriarch leader run --servers zk1:2181 /jobs/report")
    static final class RunCommand extends LeaderRequestCommand {
        @Override
        ControlResult send(LeaderControl control) throws KeeperException, InterruptedException {
            return control.run();
        }
    }

    @Command(
            name = "pause",
            description = {
                "Pause a scheduled job on all instances. A run in progress continues.%n",
                "Exit status: 0 the job is paused, " + FAILURES + UNKNOWN + "."
            },
            footer = "  matriarch leader pause --servers zk1:2181 /jobs/report")
    static final class PauseCommand extends LeaderRequestCommand {
        @Override
        ControlResult send(LeaderControl control) throws KeeperException, InterruptedException {
            return control.pause();
        }
    }

    @Command(
            name = "resume",
            description = {
                "Resume a paused job at its next scheduled time.%n",
                "Exit status: 0 the job is not paused, " + FAILURES + UNKNOWN + "."
            },
            footer = "  matriarch leader resume --servers zk1:2181 /jobs/report")
    static final class ResumeCommand extends LeaderRequestCommand {
        @Override
        ControlResult send(LeaderControl control) throws KeeperException, InterruptedException {
            return control.resume();
        }
    }
}
