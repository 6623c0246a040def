package io.matriarch.bench.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.report.result.ExperimentResult;
import io.matriarch.bench.report.result.ReportMetric;
import io.matriarch.bench.report.result.ResultStore;
import io.matriarch.bench.report.result.Value;
import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class PageTest {
    @TempDir
    Path directory;

    @Test
    void page_showsMediansRangesRatiosAndNotes() {
        String html = new Page(
                        "2 processors",
                        Map.of("curve-servers", "each follower forces its own log"),
                        List.of(
                                outcome(Implementation.MATRIARCH, 1, "", value(ReportMetric.WRITES, 0, 30_000)),
                                outcome(Implementation.MATRIARCH, 2, "", value(ReportMetric.WRITES, 0, 50_000)),
                                outcome(Implementation.APACHE, 1, "", value(ReportMetric.WRITES, 0, 10_000)),
                                outcome(
                                        Implementation.APACHE,
                                        2,
                                        "",
                                        value(ReportMetric.CURVE_SERVERS, 1, 9_000),
                                        value(ReportMetric.CURVE_SERVERS, 3, 5_000))))
                .html();
        assertThat(html)
                .contains("<b>40,000</b> /s <small>30,000 – 50,000, CPU 12.0 µs</small>")
                .contains("<span class=\"better\">4.00</span>")
                .contains("each follower forces its own log")
                .doesNotContain("NaN", "Infinity");
    }

    @Test
    void eachCurve_hasAStandaloneChart() throws Exception {
        Map<String, String> charts = new Page(
                        "2 processors",
                        Map.of(),
                        List.of(
                                outcome(Implementation.MATRIARCH, 1, "", value(ReportMetric.CURVE_SERVERS, 1, 9_000)),
                                outcome(Implementation.APACHE, 1, "", value(ReportMetric.CURVE_SERVERS, 1, 5_000)),
                                outcome(Implementation.APACHE, 1, "", value(ReportMetric.WRITES, 0, 5_000))))
                .charts();
        assertThat(charts).containsOnlyKeys("curve-servers");
        Element chart = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(charts.get("curve-servers"))))
                .getDocumentElement();
        assertThat(chart.getTextContent()).contains("16 clients × 16 in flight", "Matriarch", "Apache ZooKeeper");
        assertThat(chart.getElementsByTagName("circle").getLength()).isEqualTo(2);
    }

    @Test
    void page_escapesTextAndHasNoScriptsOrLinks() {
        String html = new Page(
                        "<script>alert(1)</script>",
                        Map.of("curve-servers", "<b onclick='x'>"),
                        List.of(outcome(
                                Implementation.APACHE,
                                1,
                                "<img src=x onerror=\"y\">",
                                value(ReportMetric.CURVE_SERVERS, 1, 9_000))))
                .html();
        assertThat(html)
                .contains(
                        "&lt;script&gt;alert(1)",
                        "&lt;b onclick=&#39;x&#39;&gt;",
                        "&lt;img src=x onerror=&quot;y&quot;&gt;")
                .doesNotContain("<script", "<img", "<link", "url(", "http");
    }

    @Test
    void store_reusesOnlySuccessfulResults() throws IOException {
        ResultStore store = new ResultStore(directory);
        ExperimentResult successful = outcome(Implementation.MATRIARCH, 1, "", value(ReportMetric.CURVE_SERVERS, 3, 7));
        store.save(successful);
        store.save(outcome(Implementation.APACHE, 1, "no leader"));

        assertThat(store.all()).hasSize(2).contains(successful);
        assertThat(store.has("some", Implementation.MATRIARCH, 1, false)).isTrue();
        assertThat(store.has("some", Implementation.MATRIARCH, 1, true)).isFalse();
        assertThat(store.has("some", Implementation.MATRIARCH, 2, false)).isFalse();
        assertThat(store.has("some", Implementation.APACHE, 1, false)).isFalse();
    }

    private static ExperimentResult outcome(Implementation implementation, int run, String failure, Value... values) {
        return new ExperimentResult(
                "some", implementation, run, false, "2026-01-01T00:00:00Z", 1, 0.5, List.of(values), failure);
    }

    private static Value value(ReportMetric metric, double at, double value) {
        return new Value(metric, at, value, 12);
    }
}
