package io.matriarch.server.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PeerTableTest {
    @Test
    void anIdleNonMemberMakesRoomForAnother() {
        PeerTable table = new PeerTable(new ServerId(1));
        for (int i = 0; i < PeerTable.MAX_STRANGERS; i++) {
            Objects.requireNonNull(table.getOrAdd(0, new ServerId(100 + i), "host" + i)).dialling = i + 1L;
        }
        assertThat(table.getOrAdd(0, new ServerId(2), "new")).isNull();

        // As when a member is removed during a connection attempt, which then only requests a callback.
        Objects.requireNonNull(table.get(new ServerId(100))).dialling = PeerLink.NONE;

        assertThat(table.getOrAdd(0, new ServerId(2), "new")).isNotNull();
        assertThat(table.all()).hasSize(PeerTable.MAX_STRANGERS);
    }
}
