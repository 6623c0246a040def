package io.matriarch.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;

class ConsoleReportTest {
    private static final AtomicReference<OutputFile> OUTPUT = new AtomicReference<>();

    private final ByteArrayOutputStream console = new ByteArrayOutputStream();
    private final AtomicLong clockNanos = new AtomicLong();
    private ConsoleReport report;

    static class Samples {
        @Test
        void passes() {
            log("all is well");
        }

        @Test
        void fails() {
            Thread.currentThread().interrupt();
            log("lost the quorum");
            throw new IllegalStateException("no leader");
        }

        @Test
        void floods() {
            log("x".repeat(10 * OutputFile.MAX_EXCERPT_BYTES));
            fails();
        }

        @Test
        void aborts() {
            abort("requires kazoo");
        }
    }

    static class BrokenSetup extends Samples {
        @BeforeAll
        static void start() {
            log("port in use");
            throw new IllegalStateException("no server");
        }
    }

    @BeforeEach
    void open(@TempDir Path directory) {
        OUTPUT.set(new OutputFile(directory.resolve("reports/output.log")));
        report = new ConsoleReport(new PrintStream(console, true, UTF_8), OUTPUT.get(), clockNanos::get);
    }

    @AfterEach
    void close() {
        OUTPUT.get().stream().close();
    }

    @Test
    void passingTestWritesOnlyToTheFile() {
        assertThat(run(Samples.class, "passes")).isEmpty();
        assertThat(OUTPUT.get().path()).content().containsSubsequence("Samples#passes", "all is well");
    }

    @Test
    void failingTestShowsItsStackTraceAndOnlyItsOwnOutput() {
        run(Samples.class, "passes");
        assertThat(run(Samples.class, "fails"))
                .contains("Samples#fails <<< FAILURE!", "no leader", "\tat ", "lost the quorum")
                .doesNotContain("all is well");
    }

    @Test
    void failingSetupShowsItsOutput() {
        assertThat(run(BrokenSetup.class, "passes")).contains("BrokenSetup <<< FAILURE!", "no server", "port in use");
    }

    @Test
    void longOutputIsCutAtItsStart() {
        assertThat(run(Samples.class, "floods"))
                .contains("omitted", "lost the quorum", OUTPUT.get().path().toString())
                .hasSizeLessThan(2 * OutputFile.MAX_EXCERPT_BYTES);
    }

    @Test
    void skippedTestShowsTheReason() {
        assertThat(run(Samples.class, "aborts"))
                .contains("Samples#aborts", "requires kazoo")
                .hasLineCount(1);
    }

    @Test
    void progressIsPrintedOncePerInterval() {
        clockNanos.addAndGet(ConsoleReport.PROGRESS_INTERVAL_NANOS);
        assertThat(run(Samples.class, "passes"))
                .contains(Samples.class.getName())
                .hasLineCount(1);
        assertThat(run(Samples.class, "passes")).isEmpty();
    }

    private String run(Class<?> type, String method) {
        console.reset();
        LauncherFactory.create()
                .execute(request().selectors(selectMethod(type, method)).build(), report);
        return console.toString(UTF_8);
    }

    private static void log(String line) {
        OUTPUT.get().stream().println(line);
    }
}
