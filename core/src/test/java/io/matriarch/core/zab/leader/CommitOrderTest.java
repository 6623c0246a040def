package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which learners receive a commit. */
class CommitOrderTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void theLearnerOfTheWriterIsLast(int index) {
        PeerFixture leader = PeerFixture.withHistory(3, 3);
        List<ScriptedLearner> followers = leader.leadsWith(1, 2);
        ScriptedLearner observer = leader.learner(4).ofObservers().synchronizes(1, 1, Zxid.of(1, 2));
        ScriptedLearner origin = index < 2 ? followers.get(index) : observer;

        origin.forwards(7, 1, ScriptedClient.create("/a", 0));
        followers.get(0).ack(leader.status().lastLogged());

        assertThat(leader.effects(Effect.SendPacket.class))
                .filteredOn(send -> List.of(PacketType.COMMIT, PacketType.INFORM)
                        .contains(send.packet().type()))
                .extracting(Effect.SendPacket::link)
                .hasSize(3)
                .endsWith(origin.link());
    }
}
