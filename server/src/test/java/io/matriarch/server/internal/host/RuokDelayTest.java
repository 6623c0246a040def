package io.matriarch.server.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.internal.host.RuokDelay.Progress;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The length of the delay, in virtual time. */
class RuokDelayTest {
    private final List<String> log = new ArrayList<>();
    private int millis;

    @ParameterizedTest
    @CsvSource({
        "DONE,        0, DONE,         0",
        "IDLE,        0, IDLE,      1000",
        "FETCHING, 3000, DONE,      3000",
        "FETCHING, 3000, IDLE,      4000",
        "IDLE,      900, FETCHING, 10000"
    })
    void theDelayEndsWithTheDataOrAnIdleSecondOrItsLimit(
            Progress first, int changeMillis, Progress then, int expectedMillis) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        RuokDelay delay = new RuokDelay(channel.eventLoop(), event -> log.add(event.sentence()));

        delay.poll(() -> millis < changeMillis ? first : then);
        while (!delay.whenOver().isDone() && millis < 20_000) {
            millis++;
            channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
            channel.runScheduledPendingTasks();
        }

        assertThat(millis).isEqualTo(expectedMillis);
        assertThat(log).hasSize(expectedMillis > 1000 ? 1 : 0).allMatch(line -> line.contains("ruok"));
    }
}
