package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** A follower's pending requests during a leadership transfer. */
class LearnerTransferClausesTest {
    private final PeerFixture follower = PeerFixture.withHistory(1, 3);
    private final ScriptedLeader leader = follower.turnsTo(3)
            .accepts()
            .ofOursThatTransfers()
            .leaderInfo(2)
            .diff(z(1, 2))
            .newLeader(2)
            .upToDate();

    @Test
    void excessRequestsFailImmediatelyAndTheRestWhenTheLeaderIsLost() {
        int requests = 500;
        for (int ticket = 1; ticket <= requests; ticket++) {
            follower.step(new Event.TransferRequested(ticket, new ServerId(2)));
        }
        assertThat(follower.effects(Effect.TransferAnswered.class)).hasSizeBetween(1, requests - 1);
        leader.disconnects();
        assertThat(follower.effects(Effect.TransferAnswered.class))
                .noneMatch(Effect.TransferAnswered::isDone)
                .extracting(Effect.TransferAnswered::ticket)
                .doesNotHaveDuplicates()
                .hasSize(requests);
    }

    /** GO guarantees that the write was dropped, so sending it to the same server cannot apply it twice. */
    @Test
    void aWriteIsResentEvenIfTheFormerLeaderIsElectedAgain() {
        ScriptedClient client = follower.client();
        leader.opensSession(client, 2000, z(2, 1));
        client.asks(7, ScriptedClient.create("/a", 0));
        leader.sends(
                PacketType.TRANSFER, Zxid.ZERO, LeadTransfer.go(new ServerId(2)).encode());
        follower.dialed().accepts().leaderInfoOfOurs(3).disconnects();

        ScriptedLeader again = follower.turnsTo(3).accepts().leaderInfoOfOurs(4);
        again.diff(z(2, 1)).newLeader(4).upToDate();
        assertThat(again.forwarded()).extracting(ForwardedRequest::cxid).containsExactly(7);
        assertThat(client.answers()).isEmpty();
    }
}
