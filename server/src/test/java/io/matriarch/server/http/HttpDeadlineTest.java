package io.matriarch.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The deadline of a request, on a virtual clock. */
class HttpDeadlineTest {
    private static final int PERIOD_MILLIS = 30_000;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private boolean isClientsTurn = true;
    private final HttpDeadline deadline = new HttpDeadline(channel, PERIOD_MILLIS, () -> isClientsTurn);

    @BeforeEach
    void start() {
        channel.freezeTime();
        deadline.restart();
    }

    private void pass(int millis) {
        channel.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }

    @Test
    void anUploadLastsAsLongAsItProgresses() {
        for (int i = 0; i < 1000; i++) {
            pass(PERIOD_MILLIS / 3);
            deadline.bodyReceived(HttpDeadline.STEP_BYTES / 2);
        }
        assertThat(channel.isOpen()).isTrue();

        for (int i = 0; i < 3; i++) {
            deadline.bodyReceived(1);
            pass(PERIOD_MILLIS / 3);
        }
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void itDoesNotExpireWhileTheServerWorksOrStreams() {
        isClientsTurn = false;
        for (int i = 0; i < 10; i++) {
            pass(PERIOD_MILLIS);
        }
        assertThat(channel.isOpen()).isTrue();

        isClientsTurn = true;
        pass(PERIOD_MILLIS);
        assertThat(channel.isOpen()).isFalse();
    }
}
