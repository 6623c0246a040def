package io.matriarch.server.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.junit.jupiter.api.Test;

class LearnerTrafficTest {
    @Test
    void otherNumbersInTheZxidField_areNotReportedAsTheLastZxid() {
        LearnerTraffic traffic = new LearnerTraffic();
        traffic.sent(new QuorumPacket(PacketType.COMMIT, 0x1_0000_0008L, null, null));
        traffic.sent(new QuorumPacket(PacketType.PING, 7, null, null));
        traffic.sent(new QuorumPacket(PacketType.ENSEMBLEID, 42, null, null));
        assertThat(traffic.lastZxid()).isEqualTo(0x1_0000_0008L);
        assertThat(traffic.sent()).isEqualTo(3);
    }
}
