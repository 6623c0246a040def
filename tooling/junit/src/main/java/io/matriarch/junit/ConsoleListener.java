package io.matriarch.junit;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Replaces the output of tests with a {@link ConsoleReport} if {@code matriarch.test.quiet} is true. Every launcher loads this class,
 * but only the outermost reports, because a test that starts a launcher may expect failures.
 */
public final class ConsoleListener implements TestExecutionListener {
    private static final AtomicReference<@Nullable ConsoleListener> OUTERMOST = new AtomicReference<>();

    /** The redirection lasts as long as the JVM, because log handlers keep the stream that they saw first. */
    private static final class Redirected {
        static final ConsoleReport REPORT = redirect();

        private static ConsoleReport redirect() {
            OutputFile output = new OutputFile(Path.of(
                    "target",
                    "surefire-reports",
                    "output-" + ProcessHandle.current().pid() + ".log"));
            ConsoleReport report = new ConsoleReport(System.out, output, System::nanoTime);
            System.setOut(output.stream());
            System.setErr(output.stream());
            return report;
        }
    }

    private volatile TestExecutionListener report = new TestExecutionListener() {};

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        boolean isQuiet = plan.getConfigurationParameters()
                .getBoolean("matriarch.test.quiet")
                .orElse(false);
        if (isQuiet && OUTERMOST.compareAndSet(null, this)) {
            report = Redirected.REPORT;
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        OUTERMOST.compareAndSet(this, null);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        report.executionStarted(test);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        report.executionSkipped(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        report.executionFinished(test, result);
    }
}
