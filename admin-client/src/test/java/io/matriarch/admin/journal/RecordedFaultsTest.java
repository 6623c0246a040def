package io.matriarch.admin.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replays the journals of a rolling restart, an outage and a power failure, which console/src/trial/faults.mjs recorded. Before each
 * fault, and for each set of servers that could respond, the data of the charts must not contradict what happened.
 */
class RecordedFaultsTest {
    /** Followers know the last contact with their leader only to within the ping interval. */
    private static final long PING_MICROS = 600_000;

    private record Fact(long server, String state, long from, long to) {}

    private final List<Fact> facts = new ArrayList<>();
    private final Set<String> contradictions = new TreeSet<>();
    private long now;

    @ParameterizedTest
    @ValueSource(strings = {"leader-stopped", "leader-transferred"})
    void chartsAgreeWithTheRecording(String name) throws IOException {
        Path directory = Path.of("src/test/resources/faults", name);
        for (JsonNode one :
                new JsonMapper().readTree(directory.resolve("periods.json").toFile())) {
            facts.add(new Fact(
                    one.path("server").asLong(),
                    one.path("state").asString(),
                    one.path("fromMillis").asLong() * 1000,
                    one.path("toMillis").asLong() * 1000));
        }
        for (long instant : facts.stream().mapToLong(Fact::to).distinct().toArray()) {
            now = instant - 10_000;
            for (String servers : List.of("1", "2", "3", "12", "13", "23", "123")) {
                List<String> answers = new ArrayList<>();
                for (int sid = 1; sid <= 3; sid++) {
                    if (servers.contains("" + sid) && !was(sid, "dead", now - 1, now)) {
                        answers.add(untilNow(directory.resolve("server" + sid + ".jsonl")));
                    }
                }
                if (answers.size() == servers.length()) {
                    check(ElectionHistory.of(answers));
                }
            }
        }

        assertThat(contradictions).isEmpty();
    }

    @Test
    void outage_hasNoEventOfTheRollingRestart_andIsNoFailoverTime() throws IOException {
        now = Long.MAX_VALUE;
        List<String> answers = new ArrayList<>();
        for (int sid = 1; sid <= 3; sid++) {
            answers.add(untilNow(Path.of("src/test/resources/faults/leader-transferred/server" + sid + ".jsonl")));
        }
        ElectionHistory history = ElectionHistory.of(answers);
        JsonNode outage = history.election("3");

        assertAll(
                () -> assertThat(outage.at("/story/0/atMicros").asLong())
                        .isGreaterThanOrEqualTo(outage.path("atMicros").asLong()),
                () -> assertThat(history.tookMicros()).hasSize(1));
    }

    private String untilNow(Path journal) throws IOException {
        return Files.readAllLines(journal).stream()
                .filter(line -> Long.parseLong(line.substring(line.indexOf(':') + 1, line.indexOf(','))) <= now)
                .collect(Collectors.joining("\n"));
    }

    private void check(ElectionHistory history) {
        assertThat(history.runs()).isNotEmpty();
        history.runs().forEach(run -> deny("running", run.path("server"), run, "dead"));
        for (JsonNode term : history.leaderships()) {
            deny("leading", term.path("leader"), term, "dead", "follower");
            if (term.path("broke").asBoolean()) {
                ended(term.path("leader").asLong(), term.path("toMicros").asLong());
            }
        }
        for (JsonNode election : history.list()) {
            ended(election.path("before").asLong(), election.path("atMicros").asLong());
            for (JsonNode lane :
                    history.election(election.path("id").asString()).path("lanes")) {
                for (JsonNode period : lane.path("states")) {
                    String doing = period.path("doing").asString();
                    if (doing.equals("down")) {
                        deny("down in an election", lane.path("server"), period, "leader", "follower");
                    } else if (!doing.equals("unknown")) {
                        deny(doing + " in an election", lane.path("server"), period, "dead");
                    }
                }
            }
        }
    }

    private void ended(long leader, long micros) {
        if (was(leader, "leader", micros + PING_MICROS, micros + PING_MICROS + 1)) {
            contradictions.add("the leadership of server " + leader + " ends too early, at " + micros);
        }
    }

    private void deny(String claim, JsonNode server, JsonNode period, String... states) {
        long to = Math.min(now, period.path("toMicros").asLong(now));
        for (String state : states) {
            if (was(server.asLong(), state, period.path("fromMicros").asLong(), to)) {
                contradictions.add("server " + server + " is shown as " + claim + " but was " + state + ": " + period);
            }
        }
    }

    private boolean was(long server, String state, long from, long to) {
        return facts.stream()
                .anyMatch(fact ->
                        fact.server() == server && fact.state().equals(state) && fact.from() < to && from < fact.to());
    }
}
