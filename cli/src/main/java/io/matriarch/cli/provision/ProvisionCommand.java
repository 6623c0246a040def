package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.report.Outcome;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The output and the exit codes of the commands in this package. Progress goes to standard error, and results to standard output. */
abstract class ProvisionCommand implements Callable<Integer> {
    static final String EXIT_CODES =
            "Exit codes: 0 if everything was done, 1 if nothing or only a part was done, 2 if the outcome is unknown or an"
                    + " argument is invalid.%n";

    @Spec
    private CommandSpec spec;

    private @Nullable StepRunner tracked;

    /** Throws IllegalArgumentException for invalid arguments. */
    abstract void execute() throws OperationException, IOException, InterruptedException;

    /** Makes the changes and the omissions that {@code runner} records part of this command's outcome. */
    final void track(StepRunner runner) {
        tracked = runner;
    }

    /** Prints the part of the result that depends on the outcome, such as a JSON object. */
    void conclude(Outcome outcome) {}

    @Override
    public final Integer call() throws InterruptedException {
        try {
            execute();
            return tracked == null ? end(Outcome.DONE, List.of()) : end(tracked.outcome(), tracked.omissions());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage());
        } catch (FileSystemException e) {
            return fail(Outcome.NOT_DONE, e.getFile() + ": " + TextFiles.describeReadError(e));
        } catch (IOException e) {
            return fail(Outcome.NOT_DONE, String.valueOf(e.getMessage()));
        } catch (OperationException e) {
            return fail(e.outcome(), String.valueOf(e.getMessage()));
        }
    }

    private int fail(Outcome step, String reason) {
        return tracked == null
                ? end(step, List.of(reason))
                : end(
                        tracked.outcomeAfter(step),
                        Stream.concat(tracked.omissions().stream(), Stream.of(reason))
                                .toList());
    }

    private int end(Outcome outcome, List<String> reasons) {
        conclude(outcome);
        String verdict = switch (outcome) {
            case DONE, NOT_DONE -> "";
            case PARTLY_DONE -> "partly done: ";
            case UNKNOWN -> "outcome unknown: ";
        };
        reasons.forEach(reason -> report(spec.qualifiedName() + ": " + verdict + reason));
        return outcome.exitCode();
    }

    final boolean hasOption(String name) {
        return spec.commandLine().getParseResult().hasMatchedOption(name);
    }

    final void print(String result) {
        spec.commandLine().getOut().println(result);
        spec.commandLine().getOut().flush();
    }

    final void report(String step) {
        spec.commandLine().getErr().println(step);
        spec.commandLine().getErr().flush();
    }

    /** A command that only groups others. */
    abstract static class Group implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Override
        public final Integer call() {
            spec.commandLine().usage(spec.commandLine().getErr());
            throw new ParameterException(
                    spec.commandLine(),
                    "a command is missing: "
                            + String.join(", ", spec.subcommands().keySet()));
        }
    }
}
