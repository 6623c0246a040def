package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The leader's part in an online restore. */
class LeaderRestoreTest {
    @Test
    void theInstallationWaitsForAPendingReconfiguration() {
        PeerFixture leader = PeerFixture.reconfigurable(3, 3, new MemoryDisk())
                .with(ZnodeConfig.DEFAULT.withAclChecks(AclChecks.SKIPPED));
        ScriptedLearner two = leader.leadsWith(2).get(0);
        two.forwards(7, 0, new Request.CreateSession(2000)).forwards(7, 1, new Request.Reconfig(null, "1", null, -1));
        leader.step(new Event.RestoreRequested(new DataTree()));
        assertThat(leader.effects(Effect.InstallSnapshot.class)).isEmpty();
        two.ack(z(1, 2));
        assertThat(leader.effects(Effect.InstallSnapshot.class)).hasSize(1);
    }

    @Test
    void aLeaderStepsDownIfTheInstallationHangs() {
        PeerFixture leader = new PeerFixture(3, 3).with(HeartbeatConfig.DEFAULT).elected();
        List<ScriptedLearner> followers = List.of(leader.learner(1), leader.learner(2));
        followers.forEach(each -> each.ofOursWithHeartbeats().synchronizes(0, 0, Zxid.ZERO));
        leader.holdStorage().step(new Event.RestoreRequested(new DataTree()));
        while (leader.status().isServing() && leader.millis() < 120_000) {
            leader.forget().afterMillis(PeerFixture.TICK);
            followers.forEach(each -> each.packets(PacketType.PING).forEach(ping -> each.echoes(ping.zxid())));
        }
        assertThat(leader.traced(TraceEvent.RoleChanged.class))
                .anyMatch(change -> change.reason().contains("disk"));
    }

    @Test
    void theLeaseWaitIsTracedWithItsDuration() {
        PeerFixture server = PeerFixture.standalone(new MemoryDisk());
        server.client().connects(1000).asks(1, ScriptedClient.create("/lock", 1));
        server.step(new Event.RestoreRequested(new DataTree()));
        assertThat(server.traced(TraceEvent.LeaseWaitStarted.class))
                .containsExactly(new TraceEvent.LeaseWaitStarted(1000));
    }
}
