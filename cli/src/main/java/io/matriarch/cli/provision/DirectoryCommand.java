package io.matriarch.cli.provision;

import static io.matriarch.provision.directory.CommandHints.DEFAULT_DIRECTORY;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.context.Contexts;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.provision.directory.App;
import io.matriarch.provision.directory.CommandHints;
import io.matriarch.provision.directory.EnsembleDirectory;
import io.matriarch.provision.ensemble.ManagedEnsemble;
import io.matriarch.provision.ensemble.PolicyAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that works on the directory of {@code init}. */
abstract class DirectoryCommand extends ProvisionCommand {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory that init created (default: ./ensemble, else the one that contains the selected context).")
    private @Nullable Path named;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            defaultValue = "10m",
            description =
                    "Give up after this long; the command continues when it is repeated (default: ${DEFAULT-VALUE}).")
    private long waitMillis;

    abstract void execute(ManagedEnsemble ensemble, StepRunner runner)
            throws OperationException, IOException, InterruptedException;

    @Override
    final void execute() throws OperationException, IOException, InterruptedException {
        if (named != null && (hasOption("--context") || hasOption("--servers"))) {
            throw new IllegalArgumentException("--dir already names the ensemble; omit --context and --servers");
        }
        StepRunner runner = new StepRunner(TimeLimit.after(waitMillis), this::report);
        track(runner);
        Path root = named != null ? named : defaultDirectory();
        if (root == null) {
            executeWithoutDirectory(runner);
            return;
        } else if (!EnsembleDirectory.existsAt(root)) {
            throw new IllegalArgumentException(
                    root
                            + " has no readable ensemble.json: expected a directory that this user created with 'matriarch init'");
        }
        try (EnsembleDirectory directory = open(root)) {
            execute(new ManagedEnsemble(directory, actingContext(directory), runner), runner);
        }
    }

    /** A command that only reports overrides this, so that it changes no file. */
    EnsembleDirectory open(Path root) throws IOException {
        return EnsembleDirectory.open(root);
    }

    void executeWithoutDirectory(StepRunner runner) throws OperationException, IOException, InterruptedException {
        throw new IllegalArgumentException(
                "found no ensemble directory. Name it with --dir, or create it with 'matriarch init'.");
    }

    private @Nullable Path defaultDirectory() throws IOException {
        if (hasOption("--servers")) {
            return null;
        }
        if (hasOption("--context") || !Files.exists(DEFAULT_DIRECTORY)) {
            return directoryOf(selectedContext());
        }
        Context requested = System.getenv().getOrDefault(Contexts.VARIABLE, "").isEmpty() ? null : selectedContext();
        if (requested != null && !requested.file().toRealPath().startsWith(DEFAULT_DIRECTORY.toRealPath())) {
            throw new IllegalArgumentException(Contexts.VARIABLE + " selects " + requested.file()
                    + ", which is not in ./ensemble. Choose with --dir or --context.");
        }
        return DEFAULT_DIRECTORY;
    }

    /** Returns the context that leads to the directory. */
    abstract @Nullable Context selectedContext();

    /** Returns the directory in which this context is that of the administrator or of a named one, if there is one. */
    private static @Nullable Path directoryOf(@Nullable Context context) {
        if (context == null) {
            return null;
        }
        Path own = context.file().resolveSibling("").normalize();
        Path root = own.resolve(own.endsWith("admin") ? ".." : "../..").normalize();
        return EnsembleDirectory.existsAt(root)
                        && (own.equals(root.resolve("admin")) || own.startsWith(root.resolve("apps")))
                ? root
                : null;
    }

    /** Returns the context of the named administrator that the user has selected, so that the audit log names the person. */
    private Path actingContext(EnsembleDirectory directory) throws IOException {
        Context selected = named == null ? selectedContext() : null;
        for (App app : directory.inventory().apps()) {
            if (selected != null
                    && Files.exists(directory.of(app))
                    && selected.file().toRealPath().startsWith(directory.of(app).toRealPath())) {
                if (app.role() == App.Kind.ADMIN) {
                    return directory.of(app);
                } else if (hasOption("--context") || !Files.exists(DEFAULT_DIRECTORY)) {
                    throw new IllegalArgumentException("the context of " + app.name()
                            + " is not an administrator's. Use --dir, or another context.");
                }
            }
        }
        return directory.admin();
    }

    /** A command that needs only the isolation policy, so that an administrator's context can replace the directory. */
    abstract static class OnPolicy extends DirectoryCommand {
        @Option(
                names = "--context",
                paramLabel = "NAME|PATH",
                description = "An administrator's context, instead of --dir. It needs no directory.")
        private @Nullable String context;

        abstract void execute(PolicyAccess access, StepRunner runner)
                throws OperationException, IOException, InterruptedException;

        @Override
        final void execute(ManagedEnsemble ensemble, StepRunner runner)
                throws OperationException, IOException, InterruptedException {
            execute(new PolicyAccess(ensemble, runner), runner);
        }

        @Override
        final void executeWithoutDirectory(StepRunner runner)
                throws OperationException, IOException, InterruptedException {
            Context selected = selectedContext();
            if (selected == null) {
                throw new IllegalArgumentException(
                        "no ensemble is selected. Name an administrator's context with --context, or the directory of init with --dir.");
            }
            execute(new PolicyAccess(selected, runner), runner);
        }

        @Override
        final @Nullable Context selectedContext() {
            return Contexts.select(context);
        }

        /** Formats a command that needs the directory. */
        static String inDirectory(String words, PolicyAccess access) {
            EnsembleDirectory directory = access.directory();
            return directory == null
                    ? "matriarch " + words + " --dir DIR"
                    : CommandHints.command(words, directory.root());
        }
    }

    /** A command that cannot work without the directory, and therefore needs no connection options. */
    abstract static class Only extends DirectoryCommand {
        @Option(
                names = "--context",
                paramLabel = "NAME|PATH",
                description = "An administrator's context in that directory, instead of --dir.")
        private @Nullable String context;

        @Override
        final @Nullable Context selectedContext() {
            return Contexts.select(context);
        }
    }
}
