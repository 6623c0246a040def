package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;

/** ELECTION-3.12: an observer whose vote counts in a pending configuration. */
class PendingVoterClausesTest {
    @Test
    void theWinnerDoesNotWaitForThePollOfAnObserverThatIsBeingPromoted() {
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .configurations(
                        PeerFixture.configuration(3, 4),
                        PeerFixture.configuration(4, 4).withVersion(5));
        PeerFixture three = PeerFixture.reconfigurable(3, 4, disk).refuses(2);

        three.looks(1, 3, Zxid.ZERO, 1).looks(4, 3, Zxid.ZERO, 1);

        assertThat(three.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(three.toldTo(4)).last().asString().startsWith("LEADING (3,");
        assertThat(three.toldTo(1)).noneMatch(vote -> vote.startsWith("LEADING"));
    }
}
