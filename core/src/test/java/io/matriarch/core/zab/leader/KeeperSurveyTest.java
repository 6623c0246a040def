package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Zxid;
import org.junit.jupiter.api.Test;

/** The servers that the leader lists in KEEPERMEMBERS (KEEPER-6). */
class KeeperSurveyTest {
    @Test
    void aNonMemberIsListedOnlyWhileItIsConnectedAsAFollower() {
        PeerFixture leader = new PeerFixture(3, 3).with(ZnodeConfig.DEFAULT.withKeeper(true));
        leader.leadsWith(2);
        leader.learner(8).ofObservers().synchronizes(0, 0, Zxid.ZERO);
        leader.learner(9).synchronizes(0, 0, Zxid.ZERO).disconnects();
        assertThat(leader.afterMillis(PeerFixture.TICK).effects(Effect.StoreKeeperMembers.class))
                .extracting(store -> store.members().text())
                .containsExactly("2=disabled 3=enabled 9=zookeeper", "2=disabled 3=enabled");
    }
}
