package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.port.Event;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.VoteDatagram;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** Tests how learner connections affect an election over UDP (ELECTION-9.3). */
class DatagramLeaderClausesTest {
    private static final Zxid LAST = z(1, 2);

    private final PeerFixture three = PeerFixture.withHistory(3, 3);

    private void start(ElectionAlgorithm algorithm) {
        PeerConfig config = three.defaultConfig(PeerFixture.INIT_LIMIT).electionAlgorithm(algorithm);
        three.restartWith(config, three.disk().recovered()).afterMillis(1);
    }

    private void othersSend(VoteDatagram datagram) {
        for (long sid = 1; sid <= 2; sid++) {
            three.step(new Event.DatagramReceived("h:" + sid, new ServerId(sid), datagram.encode()));
        }
    }

    @Test
    void a_theElectedServerYieldsToASingleVoterWithANewerHistory() {
        start(ElectionAlgorithm.DATAGRAMS);
        othersSend(VoteDatagram.vote(1, new ServerId(3), LAST, three.status().round(), 0));
        assertThat(three.status().role()).isEqualTo(PeerState.LEADING);
        three.learner(1).followerInfo(2).ackEpoch(2, z(1, 1));
        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void g_onlyTheConnectionOfAZooKeeper34ServerCountsAsAVote() {
        start(ElectionAlgorithm.CHALLENGED_DATAGRAMS);
        othersSend(VoteDatagram.request(0)); // a low tag identifies ZooKeeper 3.4
        three.learner(1).followerInfo(1);
        assertThat(three.afterMillis(200).status().role()).isEqualTo(PeerState.LOOKING);

        JuteWriter infoOf34 = new JuteWriter();
        infoOf34.writeLong(2);
        infoOf34.writeInt(LearnerInfo.PROTOCOL_VERSION);
        three.learner(2).sends(PacketType.FOLLOWERINFO, z(1, 0), infoOf34.toBytes());
        assertThat(three.afterMillis(200).status().role()).isEqualTo(PeerState.LEADING);
    }
}
