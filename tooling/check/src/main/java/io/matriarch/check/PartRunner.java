package io.matriarch.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Runs one part at a time within its limit, and judges it. */
final class PartRunner {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);
    private static final long POLL_MILLIS = 200;
    private static final int TAIL_LINES = 25;
    private static final int PROGRESS_COLUMNS = 110;
    private static final String GAPS = "gaps.txt";
    private static final String LOG = "output.log";

    /** A stopped part gets this fraction of its limit to clean up: 30 s for 60 minutes. */
    private static final int GRACE_DIVISOR = 120;

    private final Options options;
    private final Checkout checkout;
    private final PrintStream progress;
    private final BooleanSupplier isCanceled;

    PartRunner(Options options, Git repository, String commit, PrintStream progress, BooleanSupplier isCanceled) {
        this.options = options;
        this.checkout = new Checkout(repository, commit, options.directory);
        this.progress = progress;
        this.isCanceled = isCanceled;
    }

    /** Provides the part's prerequisites, and returns what is still missing. */
    List<String> prepare(Part part) throws IOException, InterruptedException {
        Path output =
                Files.createDirectories(options.directory.resolve("prepare").resolve(part.name()));
        checkout.acquire();
        OptionalInt exitCode = execute(part, "1", output);
        checkout.release();
        if (exitCode.isEmpty()) {
            return List.of(reasonForStopping(part));
        }
        List<String> gaps = Files.readAllLines(output.resolve(GAPS));
        return gaps.isEmpty() && exitCode.getAsInt() != 0 ? List.of("failed; see " + output.resolve(LOG)) : gaps;
    }

    Result run(Part part, String seed, Path output) throws IOException, InterruptedException {
        Path log = output.resolve(LOG);
        progress.println(part.name() + ": started, about " + Durations.format(part.estimate())
                + (seed.isEmpty() ? "" : ", seed " + seed) + "; log: " + log);
        long startNanos = System.nanoTime();
        checkout.acquire();
        OptionalInt exitCode = execute(part, seed, output);

        // The files are moved, so that the next part is not credited with them.
        List<Path> reports = checkout.moveOutput("*-reports/TEST-*.xml", output.resolve("reports"));
        Evidence evidence = part.usesJUnit() ? Evidence.ofReports(reports) : Evidence.ofLog(log, part.evidence());
        List<String> failures = exitCode.isEmpty()
                ? List.of(reasonForStopping(part))
                : failures(exitCode.getAsInt(), evidence, Files.readAllLines(output.resolve(GAPS)));
        checkout.moveOutput("*.log", output.resolve("logs"));
        if (failures.isEmpty()) {
            Checkout.delete(output.resolve("logs"));
        } else {
            tail(log, TAIL_LINES).forEach(line -> progress.println("    " + line));
        }
        if (exitCode.isPresent()) {
            checkout.release();
        }
        Result result = new Result(part, seed, since(startNanos), evidence, failures);
        progress.println(part.name() + ": " + result.label() + " after " + Durations.format(result.duration())
                + (failures.isEmpty() ? "" : ": " + String.join("; ", failures)));
        return result;
    }

    private String reasonForStopping(Part part) {
        return isCanceled.getAsBoolean() ? "interrupted" : "exceeded its limit of " + Durations.format(part.limit());
    }

    /** @param gaps the part's own report of what was missing or inconclusive */
    private List<String> failures(int exitCode, Evidence evidence, List<String> gaps) throws IOException {
        List<String> failures = new ArrayList<>(gaps);
        if (!evidence.failed.isEmpty()) {
            failures.add("failed tests in " + String.join(", ", evidence.failed));
        }
        if (!evidence.skipped.isEmpty()) {
            failures.add("skipped tests in " + String.join(", ", evidence.skipped));
        }
        if (failures.isEmpty() && (exitCode != 0 || evidence.checks == 0)) {
            failures.add(exitCode != 0 ? "exit code " + exitCode : "no test ran");
        }
        List<String> changes = checkout.changes();
        if (!changes.isEmpty()) {
            failures.add("the checkout changed during the run: " + String.join(", ", changes));
        }
        return failures;
    }

    /** Returns the exit code, or empty if the part was stopped. */
    private OptionalInt execute(Part part, String seed, Path output) throws IOException, InterruptedException {
        Duration grace = part.limit().dividedBy(GRACE_DIVISOR);
        PartProcesses processes = new PartProcesses(options.directory);
        long startNanos = System.nanoTime();
        Process process = processes.start(command(part, seed, output));
        try {
            Duration nextProgress = PROGRESS_INTERVAL;
            while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                Duration elapsed = since(startNanos);
                if (isCanceled.getAsBoolean() || elapsed.plus(grace).compareTo(part.limit()) >= 0) {
                    progress.println(part.name() + ": stopping its processes");
                    return OptionalInt.empty();
                }
                if (elapsed.compareTo(nextProgress) >= 0) {
                    nextProgress = elapsed.plus(PROGRESS_INTERVAL);
                    String line = String.join("", tail(output.resolve(LOG), 1));
                    progress.println(part.name() + ": " + elapsed.toMinutes() + " min: "
                            + line.substring(0, Math.min(line.length(), PROGRESS_COLUMNS)));
                }
            }
            return OptionalInt.of(process.exitValue());
        } finally {
            processes.stop(grace);
        }
    }

    private ProcessBuilder command(Part part, String seed, Path output) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("bash", Part.SCRIPT)
                .directory(checkout.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(output.resolve(LOG).toFile());
        builder.command().addAll(part.arguments(seed));
        Map<String, String> environment = builder.environment();
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("CHECK_OUTPUT", output.toString());
        environment.put(
                "CHECK_GAPS", Files.writeString(output.resolve(GAPS), "").toString());
        environment.put("CHECK_TOOLS", options.directory.resolve("tools").toString());
        environment.put("CHECK_PREPARE", Boolean.toString(options.action == Options.Action.PREPARE));
        return builder;
    }

    private static List<String> tail(Path log, int count) throws IOException {
        try (InputStream input = Files.newInputStream(log)) {
            input.skipNBytes(Math.max(0, Files.size(log) - 16_384));
            List<String> lines =
                    new String(input.readAllBytes(), UTF_8).strip().lines().toList();
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        }
    }

    private static Duration since(long startNanos) {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }
}
