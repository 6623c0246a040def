package io.matriarch.cli.disk;

import io.matriarch.backup.archive.ArchiveException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base class of {@code log} and {@code snapshot}. Reads each path in turn and returns one exit code for all. */
abstract class PrintCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Mixin
    ZxidRange range = new ZxidRange();

    @Mixin
    OutputOptions appearance = new OutputOptions();

    /** Returns the files and directories from the command line. */
    abstract List<Path> places();

    /** Returns whether an option names the other kind of file, which serves only to verify digests. */
    abstract boolean namesDigestSource();

    /** Prints the contents of {@code place} and any problems to {@code report}. */
    abstract void read(Path place, Report report) throws IOException;

    /** Returns the value of {@code option}, which must be a directory if it is present. */
    final @Nullable Path existingDirectory(String option, @Nullable Path given) {
        if (given != null && !Files.isDirectory(given)) {
            throw new ParameterException(spec.commandLine(), option + " " + given + " is not a directory");
        }
        return given;
    }

    @Override
    public final Integer call() {
        Report report = new Report(
                spec.commandLine().getOut(), appearance.isJson(), appearance.isSummary() || namesDigestSource());
        for (Path place : places()) {
            if (!Files.exists(place)) {
                throw new ParameterException(spec.commandLine(), place + " does not exist");
            }
        }
        for (Path place : places()) {
            try {
                read(place, report);
            } catch (ArchiveException e) {
                throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
            } catch (IOException e) {
                report.printUnreadable(place.toString(), e);
            }
        }
        report.flush();
        return report.outcome().exitCode();
    }
}
