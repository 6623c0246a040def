package io.matriarch.junit;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints the progress of one test JVM, the reason for each skipped test, and the stack trace and output of each failed test. */
final class ConsoleReport implements TestExecutionListener {
    static final long PROGRESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(20);

    private final PrintStream console;
    private final OutputFile output;
    private final LongSupplier clockNanos;
    private final Map<TestIdentifier, Long> startPositions = new HashMap<>();
    private long lastProgressNanos;

    ConsoleReport(PrintStream console, OutputFile output, LongSupplier clockNanos) {
        this.console = console;
        this.output = output;
        this.clockNanos = clockNanos;
        lastProgressNanos = clockNanos.getAsLong();
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        output.stream().println("--- " + name(test));
        startPositions.put(test, output.position());
        long nowNanos = clockNanos.getAsLong();
        if (nowNanos - lastProgressNanos >= PROGRESS_INTERVAL_NANOS
                && test.getSource().orElse(null) instanceof MethodSource method) {
            lastProgressNanos = nowNanos;
            console.println("[INFO] Running " + method.getClassName());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        console.println("[INFO] Skipped " + name(test) + ": " + reason);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long start = startPositions.remove(test);
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            executionSkipped(
                    test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
        } else if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            StringWriter trace = new StringWriter();
            result.getThrowable().ifPresent(failure -> failure.printStackTrace(new PrintWriter(trace)));
            // The marker is Surefire's, for which users search. One call keeps the lines of parallel JVMs apart.
            console.println("[ERROR] " + name(test) + " <<< FAILURE!\n" + trace + "Output during the test, from "
                    + output.path() + ":\n" + output.since(start == null ? 0 : start));
        }
    }

    private static String name(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            String invocation =
                    test.getDisplayName().startsWith(method.getMethodName()) ? "" : " " + test.getDisplayName();
            return method.getClassName() + "#" + method.getMethodName() + invocation;
        }
        return source instanceof ClassSource type ? type.getClassName() : test.getDisplayName();
    }
}
