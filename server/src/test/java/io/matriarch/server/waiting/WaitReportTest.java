package io.matriarch.server.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.link.Obstacle;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitReportTest {
    @ParameterizedTest
    @CsvSource({"LEADING, 2, true", "LOOKING, 2, true", "LOOKING, 3, false", "FOLLOWING, 3, false"})
    void aClosedQuorumPortMattersOnlyOnAServerThatLeadsOrWantsTo(PeerState state, long leader, boolean isReported) {
        Obstacle refused = new Obstacle(Obstacle.Kind.REFUSED, "it refuses connections");

        String text = WaitReport.describeVote(new ServerId(2), state, new ServerId(leader), refused);

        assertThat(text.contains("firewall")).isEqualTo(isReported);
    }
}
