package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StopAnnouncementTest {
    private long nowNanos = -5;
    private final StopAnnouncement announcement = new StopAnnouncement(() -> nowNanos);

    private int change(boolean isLocal, String state, String successor) {
        return announcement.change(isLocal, state, successor, null).join().status();
    }

    @Test
    void announcement_lapsesUnlessItIsRepeated() {
        long almostNanos = TimeUnit.SECONDS.toNanos(StopAnnouncement.LIFETIME_SECONDS) - 1;
        assertThat(change(true, "waiting", null)).isEqualTo(200);
        nowNanos += almostNanos;
        assertThat(announcement.state()).isEqualTo("waiting");
        change(true, "leaving", null);
        nowNanos += almostNanos;
        assertThat(announcement.state()).isEqualTo("leaving");
        nowNanos++;
        assertThat(announcement.state()).isEqualTo("no");
    }

    @Test
    void remoteOrInvalidRequest_changesNothing() {
        assertThat(change(false, "leaving", null)).isEqualTo(403);
        assertThat(change(true, "soon", null)).isEqualTo(400);
        assertThat(change(true, "leaving", "two")).isEqualTo(400);
        assertThat(announcement.state()).isEqualTo("no");
    }
}
