package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.load.EnsembleLoad;
import io.matriarch.server.internal.load.LoadReport;
import io.matriarch.server.internal.load.Usage;
import io.matriarch.server.internal.load.Usage.Measure;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopTextTest {
    @Test
    void printsNoControlCharactersFromAPath() {
        LoadReport.Row path = new LoadReport.Row("/a\u001b[2Jb", "", new Usage(1, 0, 0, 7));
        EnsembleLoad load = new EnsembleLoad();
        load.add("a", List.of(new LoadReport(1_000_000, Usage.NONE, List.of(), List.of(), List.of(path), List.of())));
        StringWriter text = new StringWriter();
        TopText.print(new PrintWriter(text), load, Measure.REQUESTS, 10);
        assertThat(text.toString()).contains("/a?[2Jb");
    }
}
