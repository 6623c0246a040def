package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-19: the writes that a learner forwards to a ZooKeeper 3.4 leader. */
class LegacyLeaderClausesTest {
    private static final int CONTAINER_FLAGS = 4;

    private final PeerFixture follower = PeerFixture.withHistory(1, 3);

    private ScriptedLeader follow(boolean isOf34) {
        if (!isOf34) {
            return follower.follows(3, 2);
        }
        return follower.turnsTo(3)
                .accepts()
                .leaderInfo(2)
                .diff(z(1, 2))
                .sends(PacketType.NEWLEADER, z(2, 0), null)
                .upToDate();
    }

    private ScriptedClient create(ScriptedLeader leader, int opcode, int flags) {
        ScriptedClient client = follower.client();
        leader.opensSession(client, 1000, z(2, 1));
        follower.forget();
        return client.asks(1, new Request.Create(opcode, "/a", Bytes.EMPTY, Acl.OPEN, flags, Request.Create.NO_TTL));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void create2IsConvertedOnlyForA34Leader(boolean isOf34) {
        ScriptedLeader leader = follow(isOf34);
        create(leader, OpCode.CREATE2, 0);
        assertThat(leader.lastForwarded().opcode()).isEqualTo(isOf34 ? OpCode.CREATE : OpCode.CREATE2);
    }

    @Test
    void aContainerIsRejectedAsUnimplemented() {
        ScriptedLeader leader = follow(true);
        assertThat(create(leader, OpCode.CREATE_CONTAINER, CONTAINER_FLAGS).answers())
                .containsExactly("1 -6");
        assertThat(leader.forwarded()).isEmpty();
    }
}
