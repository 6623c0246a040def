package io.matriarch.admin.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.load.LoadReport;
import io.matriarch.server.internal.load.Usage;
import io.matriarch.server.internal.load.Usage.Measure;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnsembleLoadTest {
    private final EnsembleLoad load = new EnsembleLoad();

    private static LoadReport.Row row(String name, long requests) {
        return new LoadReport.Row(name, "", new Usage(requests, 0, 0, 7));
    }

    private static LoadReport report(long micros, List<LoadReport.Row> paths, LoadReport.Row... subtrees) {
        return new LoadReport(micros, Usage.NONE, List.of(), List.of(), paths, List.of(subtrees));
    }

    @Test
    void averagesOverTimeAndAddsUpServers() {
        load.add("a", List.of(report(1_000_000, List.of(row("/x", 100))), report(1_000_000, List.of(row("/x", 300)))));
        load.add("b", List.of(report(500_000, List.of(row("/x", 50)))));
        assertThat(load.paths(Measure.REQUESTS, 10))
                .containsExactly(new EnsembleLoad.Row("/x", new Rates(300, 0, 0, 14)));
    }

    @Test
    void listsASubtreeOnlyIfItsRowsDoNotExplainItsLoad() {
        load.add(
                "a",
                List.of(report(
                        1_000_000,
                        List.of(row("/app/config/flags", 900), row("/app/queue/1", 1)),
                        row("/app", 1510),
                        row("/app/config", 910),
                        row("/app/queue", 600))));
        assertThat(load.paths(Measure.REQUESTS, 10))
                .extracting(EnsembleLoad.Row::name)
                .containsExactly("/app/config/flags", "/app/queue/**", "/app/queue/1");
    }
}
