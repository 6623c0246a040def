package io.matriarch.console.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.matriarch.admin.journal.ServerPeriod;
import io.matriarch.admin.journal.ServerPeriod.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tests that the charts' data has no values for times without evidence. */
class ChartDataTest {
    private static final long SECOND = 1_000_000;

    private final ServerTimeline timeline = new ServerTimeline();
    private final LoadHistory load = new LoadHistory();

    private void poll(State state, long... seconds) {
        for (long second : seconds) {
            timeline.addPoll(new ServerTimeline.Poll(state, 1, 0), second * SECOND);
        }
    }

    private List<String> drawn() {
        return timeline.periods().stream()
                .map(period -> period.state() + " to " + period.toMicros() / SECOND)
                .toList();
    }

    @Test
    void timeBetweenDistantOrDifferentPolls_isUnknown() {
        poll(State.RUNNING, 0, 10, 600, 610);
        poll(State.UNREACHABLE, 620, 630);

        assertThat(drawn())
                .containsExactly(
                        "RUNNING to 10", "UNKNOWN to 600", "RUNNING to 610", "UNKNOWN to 620", "UNREACHABLE to 630");
    }

    @Test
    void journalOfADeadServer_isKeptButNotExtended() {
        timeline.addRecorded(List.of(ServerPeriod.of(1, State.RUNNING, 0, ServerPeriod.OPEN)), 50 * SECOND);
        timeline.addRecorded(List.of(), 90 * SECOND);

        assertThat(drawn()).containsExactly("RUNNING to 50");
    }

    @Test
    void lateDetection_correctsTheEndOfALeadership() {
        timeline.addRecorded(List.of(new ServerPeriod(1, State.LEADING, 0, ServerPeriod.OPEN, 1L, false)), 50 * SECOND);
        timeline.addRecorded(List.of(new ServerPeriod(1, State.LEADING, 0, 42 * SECOND, 1L, true)), 60 * SECOND);

        assertThat(drawn()).containsExactly("LEADING to 42");
    }

    private List<String> lastMinute(long nowMillis) {
        ObjectNode hour = JsonNodeFactory.instance.objectNode();
        load.into(hour, nowMillis);
        return List.of(
                hour.at("/writes/60").toString(),
                hour.at("/requests/60").toString(),
                hour.at("/sessions/60").toString());
    }

    @Test
    void loadWithoutRecentSamples_isUnknown() {
        load.note(new LoadHistory.Sample(0, 0, Map.of("a", 0L), -1, 5));
        load.note(new LoadHistory.Sample(10_000, 10, Map.of("a", 20L), -1, 5));
        assertThat(lastMinute(10_000)).containsExactly("1.0", "2.0", "5");
        assertThat(lastMinute(600_000)).containsOnly("null");

        load.note(new LoadHistory.Sample(600_000, 9000, Map.of("a", 9000L), -1, 5));
        assertThat(lastMinute(600_000)).containsExactly("null", "null", "5");
    }

    @Test
    void pastMinutes_neverChangeAcrossAnOutage() {
        Map<String, String> drawn = new HashMap<>();
        for (int second = 5; second < 4000; second += 10) {
            if (second < 100 || (second > 250 && second < 400)) {
                long count = (long) second * second;
                load.note(new LoadHistory.Sample(second * 1000L, count, Map.of("a", count), second, second % 7));
            }
            ObjectNode hour = JsonNodeFactory.instance.objectNode();
            load.into(hour, second * 1000L);
            for (String metric : List.of("writes", "requests", "forceMicros", "sessions")) {
                for (int i = 0; i < 60; i++) {
                    String point = metric + " " + (second / 60 - 60 + i);
                    String value = hour.path(metric).path(i).toString();
                    drawn.putIfAbsent(point, value);
                    assertEquals(drawn.get(point), value, point);
                }
            }
        }
        assertThat(drawn).containsEntry("sessions 0", "6").containsEntry("sessions 2", "null");
    }

    @Test
    void serverThatRespondsAgain_isNoBurstOfRequests() {
        load.note(new LoadHistory.Sample(0, 0, Map.of("a", 0L), -1, 5));
        load.note(new LoadHistory.Sample(10_000, 10, Map.of("a", 20L, "b", 1_000_000L), -1, 5));

        assertThat(lastMinute(10_000)).containsExactly("1.0", "null", "5");
    }
}
