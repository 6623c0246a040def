package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Checks the alerts and dashboards in the monitoring directory. Its try.sh runs them against real servers. */
@VerifyTier
class MonitoringFilesTest {
    private static final Path MONITORING = Repository.root().resolve("monitoring");
    private static final Pattern ALERT = Pattern.compile("(?m)^ *- alert: *(\\w+)");
    private static final Pattern TEST_CASE = Pattern.compile("(?m)^  - ");

    /** Starts a check that lists all firing alerts. An alert that the check does not list must not fire. */
    private static final Pattern CHECK = Pattern.compile("expr: [&*]firing\\b");

    @Test
    void everyAlert_hasATestInWhichItIsQuietThenFiresThenEnds() throws IOException {
        List<String> cases = new ArrayList<>();
        for (Path file : files(MONITORING.resolve("test"), ".yml")) {
            TEST_CASE.splitAsStream(Files.readString(file)).forEach(cases::add);
        }
        List<String> alerts = alerts();

        assertThat(alerts).hasSizeGreaterThan(20).doesNotHaveDuplicates();
        assertThat(alerts.stream().filter(alert -> cases.stream().noneMatch(text -> firesAndEnds(alert, text))))
                .as("alerts without such a case in monitoring/test")
                .isEmpty();
    }

    @Test
    void everyAlert_isInTheReference() throws IOException {
        String page = Files.readString(Repository.root().resolve("docs/reference/metrics.md"));
        assertThat(alerts().stream().filter(alert -> !page.contains("`" + alert + "`")))
                .isEmpty();
    }

    private static List<String> alerts() throws IOException {
        return ALERT.matcher(Files.readString(MONITORING.resolve("alerts.yml")))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static boolean firesAndEnds(String alert, String testCase) {
        List<Boolean> firing = CHECK.splitAsStream(testCase)
                .skip(1)
                .map(check -> check.contains("alertname=\"" + alert + "\""))
                .toList();
        return firing.indexOf(true) > 0 && firing.lastIndexOf(true) < firing.size() - 1;
    }

    @Test
    void alerts_passTheirTests() throws IOException {
        assumeTrue(ProcessCommand.find("promtool").isPresent(), "promtool is not on the PATH");
        List<String> command = new ArrayList<>(List.of("promtool", "test", "rules"));
        files(MONITORING.resolve("test"), ".yml").forEach(file -> command.add(file.toString()));

        ProcessCommand.of(command).run(Duration.ofMinutes(10)).checked();
    }

    /** A range query ends with the last value before an outage, and Grafana would show that value. */
    @Test
    void statPanels_showTheCurrentValue() throws IOException {
        List<JsonNode> stats = new ArrayList<>();
        for (Path file : files(MONITORING, ".json")) {
            for (JsonNode panel : new ObjectMapper().readTree(file.toFile()).path("panels")) {
                if (panel.path("type").asString().equals("stat")) {
                    stats.add(panel);
                }
            }
        }

        assertThat(stats).isNotEmpty();
        assertThat(stats.stream()
                        .filter(panel -> !isInstant(panel))
                        .map(panel -> panel.path("title").asString()))
                .as("stat panels with a range query")
                .isEmpty();
    }

    private static boolean isInstant(JsonNode panel) {
        for (JsonNode target : panel.path("targets")) {
            if (!target.path("instant").asBoolean() || target.path("range").asBoolean()) {
                return false;
            }
        }
        return true;
    }

    private static List<Path> files(Path directory, String suffix) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
