package io.matriarch.admin.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.report.WordWrap;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the output for recorded journals with files. {@code -Dmatriarch.rewrite=true} rewrites the files, and the
 * diff is then to be reviewed.
 */
class GoldenTest {
    private static final Pattern X = Pattern.compile(" x[12]?=\"(-?[0-9.]+)\"");

    @ParameterizedTest
    @ValueSource(strings = {RecordedJournals.KILLED, RecordedJournals.STOPPED, RecordedJournals.MIXED})
    void textMatchesTheExpectedFileAt100Columns(String name) throws IOException {
        List<String> output = new ArrayList<>();
        for (Election election : Elections.in(RecordedJournals.journals(name))) {
            output.addAll(WordWrap.of(WhyLeads.of(election).orElse("-"), 100));
            output.addAll(ElectionText.of(election, 100));
            output.add("");
        }
        Path expected = RecordedJournals.directory(name).resolve("expected.txt");
        if (Boolean.getBoolean("matriarch.rewrite")) {
            Files.write(expected, output);
        }

        assertThat(output).isEqualTo(Files.readAllLines(expected));
        assertThat(output).allMatch(line -> line.length() <= 100).noneMatch(line -> line.endsWith(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {RecordedJournals.KILLED, RecordedJournals.STOPPED, RecordedJournals.MIXED})
    void textFits80Columns(String name) throws IOException {

        for (Election election : Elections.in(RecordedJournals.journals(name))) {
            assertThat(ElectionText.of(election, 80))
                    .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RecordedJournals.KILLED, RecordedJournals.STOPPED, RecordedJournals.MIXED})
    void jsonMatchesTheText(String name) throws IOException {
        Election election = RecordedJournals.last(name);
        JsonNode json = new JsonMapper().readTree(new ExplainJson().of(election));

        assertThat(json.path("title").asString()).isEqualTo(ElectionText.title(election));
        assertThat(json.path("leader").asLong()).isEqualTo(election.leader());
        assertThat(json.path("votes")).hasSize(VoteRow.of(election).size());
        assertThat(json.path("phases")).hasSize(Phase.of(election).size());
        assertThat(json.path("others")).hasSize(2);
        assertThat(json.path("phases").get(0).path("toMicros").asLong())
                .isEqualTo(json.path("phases").get(1).path("fromMicros").asLong());
    }

    @ParameterizedTest
    @ValueSource(strings = {RecordedJournals.KILLED, RecordedJournals.STOPPED, RecordedJournals.MIXED})
    void svgIsWellFormed_hasOneLanePerServer_andStaysInBounds(String name) throws Exception {
        String svg = Timeline.of(RecordedJournals.last(name));

        DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
        assertThat(svg).contains(">server 1<", ">server 2<", ">server 3<", ">voting<", "adopted vote");
        assertThat(svg.replace("http://www.w3.org/2000/svg", ""))
                .doesNotContain("http", "href")
                .contains("fill=\"#fff\"/>");
        Matcher x = X.matcher(svg);
        while (x.find()) {
            assertThat(Double.parseDouble(x.group(1))).isBetween(0.0, 1100.0);
        }
    }

    @Test
    void votesArePrintedOnce() throws IOException {
        Election election = RecordedJournals.last(RecordedJournals.KILLED);
        assertThat(ElectionText.of(election, 200))
                .filteredOn(line -> line.contains("same epoch and zxid, higher server id"))
                .hasSize(1);
        assertThat(String.join("\n", ElectionText.withVotes(election, 200)))
                .contains("heard 1")
                .containsOnlyOnce("same epoch and zxid, higher server id");
    }
}
