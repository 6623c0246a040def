package io.matriarch.core.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovered server and former members that have no ensemble ID, such as ZooKeeper servers (ZAB-20). */
class FormerMemberClausesTest {
    private static final long FIRST = 10_005;

    private static MemoryDisk recovered() {
        return new MemoryDisk()
                .snapshot(Zxid.ofRestored(FIRST), List.of())
                .epochs(FIRST, FIRST)
                .ofEnsemble(EnsembleId.ofRecovery(FIRST, -1));
    }

    /** A leader in discovery would choose an epoch above this server's, and could then replace its history. */
    @ParameterizedTest
    @ValueSource(longs = {0, 6, FIRST - 1})
    void itDoesNotConnectToALeaderOfFormerMembers(long epoch) {
        PeerFixture one = new PeerFixture(1, 3, recovered())
                .says(2, PeerState.FOLLOWING, 3, Zxid.of(epoch, 0), epoch)
                .says(3, PeerState.LEADING, 3, Zxid.of(epoch, 0), epoch);
        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void itConnectsToALeaderOfTheRecoveredEnsemble() {
        PeerFixture one = new PeerFixture(1, 3, recovered())
                .says(2, PeerState.FOLLOWING, 3, Zxid.ofRestored(FIRST), FIRST)
                .says(3, PeerState.LEADING, 3, Zxid.ofRestored(FIRST), FIRST);
        assertThat(one.effects(Effect.ConnectToLeader.class)).hasSize(1);
    }

    @Test
    void itLeadsEmptyServersButNoFormerMember() {
        PeerFixture one = new PeerFixture(1, 3, recovered()).elected();
        assertThat(one.learner(2).followerInfo(6).got()).containsExactly("CLOSED");
        assertThat(one.learner(3).followerInfo(0).got()).containsExactly("LEADERINFO (" + (FIRST + 1) + ",0)");
    }

    @Test
    void itWarnsOnceAboutAFormerMember() {
        PeerFixture one = new PeerFixture(1, 3, recovered())
                .looks(2, 2, Zxid.of(6, 1), 6)
                .looks(2, 2, Zxid.of(6, 1), 6)
                .looks(3, 3, Zxid.ZERO, 0);
        assertThat(one.effects(Effect.Trace.class))
                .map(Effect.Trace::event)
                .filteredOn(TraceEvent.ForeignHistory.class::isInstance)
                .map(TraceEvent::sentence)
                .singleElement()
                .asString()
                .contains("server 2", "no ID", "set-aside");
    }

    @Test
    void itAdoptsNoConfigurationFromBeforeTheRecovery() {
        Configuration other = Configuration.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.9=c:1:2");
        PeerFixture one = PeerFixture.reconfigurable(1, 3, recovered());
        one.tellsOf(2, PeerState.LOOKING, other.withVersion(Zxid.of(6, 4).value()));
        assertThat(one.status().configuration().version()).isZero();

        long later = Zxid.of(FIRST + 1, 0).value();
        one.tellsOf(2, PeerState.LOOKING, other.withVersion(later));
        assertThat(one.status().configuration().version()).isEqualTo(later);
    }
}
