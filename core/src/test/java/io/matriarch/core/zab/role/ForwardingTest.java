package io.matriarch.core.zab.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.Revalidation;
import io.matriarch.wire.quorum.RevalidationResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZAB-13: the syncs and revalidations that a learner forwards. */
class ForwardingTest {
    private static final LinkId LINK = new LinkId(1);
    private static final long SESSION = 7;
    private static final QuorumPacket REQUEST = QuorumPacket.of(PacketType.REQUEST, -1);

    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, new Now(0, 0));

    private Forwarding forwarding(boolean isToLeader) {
        return new Forwarding(
                zab.clock(), zab.clientService(), zab.packets(), LINK, isToLeader ? new ServerId(3) : null);
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void r27_onlyAMatriarchLeaderIsKnownToRevalidateAfterEarlierWrites(
            boolean isMatriarch, boolean isLeader, boolean isOrdered) {
        Forwarding forwarding = forwarding(isLeader);
        forwarding.setPeerCapabilities(isMatriarch ? Capabilities.OUR_CAPABILITIES : 0);
        assertThat(forwarding.revalidatesBehindWrites()).isEqualTo(isOrdered);
    }

    @Test
    void anObserversSyncReachesTheLeaderUnchanged() {
        forwarding(true).relaySync(REQUEST, response -> {});
        assertThat(effects).containsExactly(new Effect.SendPacket(LINK, REQUEST));
    }

    @Test
    void syncsAndRevalidationsShareOneLimitUntilTheLeaderResponds() {
        Forwarding forwarding = forwarding(true);
        for (int i = 1; i < Forwarding.MAX_PENDING_REQUESTS; i++) {
            forwarding.relaySync(REQUEST, response -> {});
        }
        forwarding.relayRevalidation(
                new Revalidation(SESSION, 1000), QuorumPacket.of(PacketType.REVALIDATE, -1), response -> {});
        assertThat(forwarding.isFull()).isTrue();
        Bytes valid = new RevalidationResponse(SESSION, true).encode();
        forwarding.revalidated(new QuorumPacket(PacketType.REVALIDATE, -1, valid, null));
        assertThat(forwarding.isFull()).isFalse();
    }
}
