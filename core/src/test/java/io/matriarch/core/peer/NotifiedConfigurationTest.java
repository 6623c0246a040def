package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a looking server handles the configuration in a notification (ELECTION-2.4, ELECTION-8.12). */
class NotifiedConfigurationTest {
    private static final Configuration INITIAL = PeerFixture.configuration(3, 3);

    private final PeerFixture one =
            PeerFixture.reconfigurable(1, 3, new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)));

    private void twoVotesWith(String configuration) {
        ServerId two = new ServerId(2);
        Notification vote = new Notification(
                PeerState.LOOKING, two, z(1, 2), one.status().round(), 1, Notification.VERSION, configuration);
        one.forget().step(new Event.NotificationReceived(two, vote));
    }

    private void assertConfigZnodeShows(Configuration expected) {
        assertThat(one.peer().tree().find("/zookeeper/config").data()).isEqualTo(Bytes.utf8(expected.text()));
    }

    @ParameterizedTest
    @CsvSource({"0, 5, false, 0", "1, 3, true, 0", "1, 5, true, 1"})
    void aNewerVersionIsAdopted_andOtherMembersRestartTheElection(
            long version, int voters, boolean isAdopted, int restarts) {
        Configuration notified = PeerFixture.configuration(voters, voters).withVersion(version);
        twoVotesWith(notified.text());
        assertConfigZnodeShows(isAdopted ? notified : INITIAL);
        assertThat(one.traced(TraceEvent.ElectionStarted.class)).hasSize(restarts);
    }

    @Test
    void aVoteWithAnInvalidConfigurationStillCounts() {
        twoVotesWith("server.1=invalid\nversion=1");
        assertConfigZnodeShows(INITIAL);
        assertThat(one.toldTo(3)).containsExactly("LOOKING (2, (1,2), 1)");
    }

    /** The earlier FOLLOWERINFO reported the old configuration. */
    @Test
    void aNewMembershipRestartsTheHandshakeWithTheSameLeader() {
        ScriptedLeader first = one.turnsTo(3).accepts();
        ServerId three = new ServerId(3);
        String members = PeerFixture.configuration(3, 4).withVersion(1).text();
        one.step(new Event.NotificationReceived(
                three, new Notification(PeerState.LEADING, three, z(1, 2), 1, 2, Notification.VERSION, members)));
        assertThat(first.got()).endsWith("CLOSED");
        assertThat(one.dialed().accepts().got()).containsExactly("FOLLOWERINFO (1,0)");
    }
}
