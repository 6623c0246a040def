package io.matriarch.check;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** The entry point of {@code bin/release-check}. Chooses the parts to run, and prints the table. Progress goes to standard error. */
public final class ReleaseCheck {
    private static final int EXIT_FAILED = 1;
    private static final int EXIT_ERROR = 2;
    private static final DateTimeFormatter RUN_NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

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
        // After a signal, the JVM must live until the part's processes are gone and the table is printed.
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
            all.forEach(this::describe);
            return 0;
        }
        if (!System.getProperty("os.name").equals("Linux")) {
            throw new IllegalArgumentException("The parts require Linux. On this system, run 'mvn verify'.");
        }
        if (!repository.changes().isEmpty()) {
            err.println("Warning: uncommitted changes are not tested. The results are for commit " + commit + ".");
        }
        try (FileChannel lock = openLock(options.directory)) {
            if (lock.tryLock() == null) {
                throw new IllegalArgumentException(
                        "Another run is using " + options.directory + ": wait for it, or choose another --dir.");
            }
            new PartProcesses(options.directory).stop(Duration.ZERO);
            PartRunner runner = new PartRunner(options, repository, commit, err, () -> isCanceled);
            boolean isOk = options.action == Options.Action.PREPARE
                    ? prepare(selected, runner)
                    : run(selected, runner, options, commit);
            return isOk ? 0 : EXIT_FAILED;
        }
    }

    private void describe(Part part) {
        out.printf(
                "%-17s %-5s about %7s, at most %7s  %s%n",
                part.name(),
                part.isInGate() ? "gate" : "extra",
                Durations.format(part.estimate()),
                Durations.format(part.limit()),
                part.command());
    }

    private static FileChannel openLock(Path directory) {
        try {
            Path file = Files.createDirectories(directory).resolve("lock");
            return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new IllegalArgumentException("Cannot write to " + directory + ": choose another --dir.", e);
        }
    }

    private boolean prepare(List<Part> parts, PartRunner runner) throws IOException, InterruptedException {
        boolean isReady = true;
        for (Part part : parts) {
            if (isCanceled) {
                return false;
            }
            List<String> missing = runner.prepare(part);
            out.printf("%-17s %s%n", part.name(), missing.isEmpty() ? "ready" : String.join("; ", missing));
            isReady &= missing.isEmpty();
        }
        return isReady;
    }

    private boolean run(List<Part> parts, PartRunner runner, Options options, String commit)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectories(
                options.directory.resolve("results").resolve(commit).resolve(RUN_NAME.format(Instant.now())));
        ResultTable table = new ResultTable(commit, parts, options.isGate(), directory);
        for (Part part : parts) {
            if (!isCanceled) {
                String seed = part.usesSeed() ? options.seed.orElseGet(ReleaseCheck::freshSeed) : "";
                table.add(runner.run(part, seed, Files.createDirectory(directory.resolve(part.name()))));
            }
        }
        out.print(table.text());
        err.println("The table and the logs are in " + directory);
        return table.hasPassed();
    }

    /** Fresh seeds are above those of {@code mvn verify}, and leave room for counting up in an int. */
    private static String freshSeed() {
        return Integer.toString(new Random().nextInt(1_000_000, 1_000_000_000));
    }
}
