package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a peer can cause again and again fills neither the log nor the memory. */
class RepeatedWarningsTest {
    private long nanos = Long.MAX_VALUE - 1_000_000;
    private final RecordedEvents events = new RecordedEvents();
    private final RepeatedWarnings warnings = new RepeatedWarnings(events, () -> nanos);

    @Test
    void sameTextIsToldEverMoreRarely() throws Exception {
        for (int i = 0; i < 24 * 3600; i++) {
            warnings.warn("trouble");
            nanos += 1_000_000_000;
        }
        List<String> told = new ArrayList<>();
        while (events.hasTraces()) {
            told.add(events.nextTrace().sentence());
        }
        assertThat(told).startsWith("trouble", "trouble (11 times)", "trouble (31 times)", "trouble (71 times)");
        assertThat(told).hasSizeBetween(130, 145);
    }

    @Test
    void aTextThatComesAThousandTimesAtOnceIsToldOnce() throws Exception {
        for (int i = 0; i < 1000; i++) {
            warnings.warn("trouble");
        }
        assertThat(events.nextTrace().sentence()).isEqualTo("trouble");
        assertThat(events.hasTraces()).isFalse();
    }

    @Test
    void whatHappensNowAndThenIsToldOnlyWhenItRepeats() throws Exception {
        for (int i = 0; i < 7; i++) {
            warnings.warnIfRepeated("hiccup");
        }
        assertThat(events.nextTrace().toString()).contains("hiccup (4 times)");
        assertThat(events.hasTraces()).isFalse();
    }

    @Test
    void textsThatAreRememberedAreBounded() throws Exception {
        for (int i = 0; i < RepeatedWarnings.MAX_TEXTS; i++) {
            warnings.warn("from port " + i);
        }
        warnings.warn("one more");
        for (int i = 0; i <= RepeatedWarnings.MAX_TEXTS; i++) {
            events.nextTrace();
        }
        warnings.warn("from port 0");
        assertThat(events.nextTrace().toString()).contains("text=from port 0]");
    }

    @Test
    void thousandsOfClientsCauseAFewLinesAMinute() throws Exception {
        RepeatedWarnings ofClients = RepeatedWarnings.ofClients(events, () -> nanos);
        for (int i = 0; i < 5000; i++) {
            ofClients.warn("trouble with client " + i);
        }
        for (int i = 0; i < RepeatedWarnings.CLIENT_LINES_PER_MINUTE; i++) {
            assertThat(events.nextTrace().sentence()).isEqualTo("trouble with client " + i);
        }
        assertThat(events.hasTraces()).isFalse();
        nanos += 60_000_000_000L;
        ofClients.warn("trouble with the last one");
        assertThat(events.nextTrace().sentence())
                .isEqualTo("trouble with the last one; 4970 similar warnings were suppressed");
    }
}
