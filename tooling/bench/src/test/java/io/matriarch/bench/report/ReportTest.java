package io.matriarch.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.ResultStore;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
    @TempDir
    Path directory;

    @Test
    void text_showsMediansRangesRatiosAndFailures() {
        List<String> lines = new ReportText(
                        "2 CPUs",
                        List.of(
                                result(Implementation.MATRIARCH, 1, "", writes(30_000)),
                                        result(Implementation.MATRIARCH, 2, "", writes(50_000)),
                                result(Implementation.APACHE, 1, "", writes(10_000)),
                                        result(Implementation.APACHE, 2, "no leader")))
                .lines();

        assertThat(lines)
                .filteredOn(line -> line.contains(" /s "))
                .singleElement()
                .asString()
                .containsSubsequence(" 4.00 ", "40,000 (30,000-50,000), 12.00 µs", "10,000");
        assertThat(lines.getLast()).contains("FAILED", "run 2", "no leader");
    }

    @Test
    void store_reusesOnlySuccessfulResults() throws IOException {
        ResultStore store = new ResultStore(directory);
        ExperimentResult successful = result(Implementation.MATRIARCH, 1, "", writes(7));
        store.save(successful);
        store.save(result(Implementation.APACHE, 1, "no leader"));

        assertThat(store.all()).hasSize(2).contains(successful);
        assertThat(store.has("some", Implementation.MATRIARCH, 1, false)).isTrue();
        assertThat(store.has("some", Implementation.MATRIARCH, 1, true)).isFalse();
        assertThat(store.has("some", Implementation.MATRIARCH, 2, false)).isFalse();
        assertThat(store.has("some", Implementation.APACHE, 1, false)).isFalse();
    }

    @Test
    void store_rejectsAFileOfAnotherFormat() throws IOException {
        Files.writeString(directory.resolve("other.json"), "{\"contestant\": \"apache\", \"run\": 1}");

        assertThatThrownBy(new ResultStore(directory)::all).hasMessageContainingAll("other.json", "new directory");
    }

    private static ExperimentResult result(Implementation implementation, int run, String failure, Value... values) {
        return new ExperimentResult(
                "some", implementation, run, false, "2026-01-01T00:00:00Z", 1, 0.5, List.of(values), failure);
    }

    private static Value writes(double perSecond) {
        return new Value(ReportMetric.WRITES, perSecond, 12);
    }
}
