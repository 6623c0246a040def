package io.matriarch.check;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The entry point of {@code bin/release-check}. Chooses the parts to run, and prints the table. Progress goes to standard error. */
public final class ReleaseCheck {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_ERROR = 2;
    private static final int EXIT_UNFINISHED = 3;

    private final Git repository;
    private final PrintStream out;
    private final PrintStream err;
    private volatile boolean isCanceled;

    ReleaseCheck(Path repository, PrintStream out, PrintStream err) {
        this.repository = new Git(repository);
        this.out = out;
        this.err = err;
    }

    public static void main(String[] arguments) throws InterruptedException {
        ReleaseCheck check = new ReleaseCheck(
                Path.of(System.getProperty("matriarch.home", "")).toAbsolutePath(), System.out, System.err);
        CompletableFuture<Boolean> finished = new CompletableFuture<>();
        // After a signal, the JVM must live until the part's processes are gone and its attempt is recorded.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            check.isCanceled = true;
            finished.join();
        }));
        int exitCode;
        try {
            exitCode = check.execute(List.of(arguments));
        } finally {
            finished.complete(true);
        }
        if (!check.isCanceled) {
            System.exit(exitCode);
        }
    }

    int execute(List<String> arguments) throws InterruptedException {
        try {
            Options options = new Options(repository.directory(), arguments);
            if (options.action == Options.Action.HELP) {
                out.print(Options.USAGE);
                return 0;
            }
            return perform(options, repository.commit(options.revision));
        } catch (IllegalArgumentException e) {
            err.println("release-check: " + e.getMessage());
        } catch (IOException e) {
            err.println("release-check: " + e);
        }
        return EXIT_ERROR;
    }

    private int perform(Options options, String commit) throws IOException, InterruptedException {
        if (repository.run("ls-tree", commit, Part.LIST).isEmpty()) {
            throw new IllegalArgumentException(
                    "Commit " + options.revision + " has no " + Part.LIST + ": choose a later --commit.");
        }
        if (Files.exists(options.directory) && !Files.isDirectory(options.directory)) {
            throw new IllegalArgumentException(options.directory + " is not a directory: choose another --dir.");
        }
        List<Part> all = Part.parseAll(repository.run("show", commit + ":" + Part.LIST));
        List<Part> selected = options.select(all);
        if (options.action == Options.Action.LIST) {
            selected.forEach(part -> out.printf(
                    "%-21s about %6s, at most %6s  %s%n",
                    part.name(), Durations.format(part.estimate()), Durations.format(part.limit()), part.command()));
            return 0;
        }
        if (!repository.changes().isEmpty()) {
            err.println("Warning: uncommitted changes are not tested. The results are for commit " + commit + ".");
        }
        Results results = new Results(
                options.directory,
                repository.range(options.since.map(repository::commit).orElse(commit), commit));
        if (options.action != Options.Action.REPORT) {
            if (!System.getProperty("os.name").equals("Linux")) {
                throw new IllegalArgumentException("The parts require Linux. On this system, run 'mvn verify'.");
            }
            try (FileChannel lock = openLock(options.directory)) {
                if (lock.tryLock() == null) {
                    throw new IllegalArgumentException(
                            "Another run is using " + options.directory + ": wait for it, or choose another --dir.");
                }
                new PartProcesses(options.directory).stop(Duration.ZERO);
                PartRunner runner = new PartRunner(options, repository, commit, err, () -> isCanceled);
                if (options.action == Options.Action.PREPARE) {
                    return prepare(selected, runner);
                }
                run(selected, runner, options, results);
            }
        }
        out.print(ResultTable.format(results, selected));
        err.println("All " + all.size() + " parts, with their logs: " + ResultTable.write(results, all));
        return exitCode(selected, results);
    }

    private static FileChannel openLock(Path directory) {
        try {
            Path file = Files.createDirectories(directory).resolve("lock");
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot write to " + directory + ": choose another --dir.", e);
        }
    }

    private int prepare(List<Part> parts, PartRunner runner) throws IOException, InterruptedException {
        int exitCode = 0;
        for (Part part : parts) {
            if (isCanceled) {
                return EXIT_UNFINISHED;
            }
            List<String> missing = runner.prepare(part);
            out.printf("%-21s %s%n", part.name(), missing.isEmpty() ? "ready" : String.join("; ", missing));
            exitCode = missing.isEmpty() ? exitCode : EXIT_UNFINISHED;
        }
        return exitCode;
    }

    private void run(List<Part> parts, PartRunner runner, Options options, Results results)
            throws IOException, InterruptedException {
        Duration spent = Duration.ZERO;
        for (Part part : parts) {
            if (isCanceled) {
                return;
            }
            if (results.status(part) != Status.NOT_RUN && !options.repeats) {
                err.println(part.name() + ": " + results.status(part).label() + " earlier; --again repeats it");
            } else if (options.budget.isPresent() && spent.plus(part.estimate()).compareTo(options.budget.get()) > 0) {
                err.println(part.name() + ": " + Durations.format(part.estimate()) + " do not fit into the budget");
            } else {
                long startNanos = System.nanoTime();
                Seed seed =
                        part.usesSeed() ? Seed.next(options.seed, results.attempts(part, results.commit())) : Seed.NONE;
                runner.run(part, seed, results.newAttemptDirectory(part));
                spent = spent.plusNanos(System.nanoTime() - startNanos);
            }
        }
    }

    private static int exitCode(List<Part> parts, Results results) throws IOException {
        Set<Status> statuses = new HashSet<>();
        for (Part part : parts) {
            statuses.add(results.status(part));
        }
        if (statuses.contains(Status.FAILED)) {
            return EXIT_FAILED;
        }
        return statuses.equals(Set.of(Status.PASSED)) ? 0 : EXIT_UNFINISHED;
    }
}
