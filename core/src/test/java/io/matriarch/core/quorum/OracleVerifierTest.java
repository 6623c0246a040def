package io.matriarch.core.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** ELECTION-3.9: what a quorum is where an oracle speaks. Server 1 asks. */
class OracleVerifierTest {
    private static final ServerId SELF = new ServerId(1);
    private final Oracle oracle = new Oracle();

    private QuorumVerifier of(long... voters) {
        List<ServerId> sids = LongStream.of(voters).mapToObj(ServerId::new).toList();
        return new OracleVerifier(sids, SELF, oracle);
    }

    @Test
    void bothAreAQuorumWhateverIsSaid() {
        assertThat(of(1, 2).isQuorum(sid -> true)).isTrue();
        oracle.recordResponse(false);
        assertThat(of(1, 2).isQuorum(sid -> true)).isTrue();
    }

    @Test
    void oneAloneIsAQuorumOnlyOnAYesThatIsNeeded() {
        QuorumVerifier two = of(1, 2);
        assertThat(two.isQuorum(SELF::equals)).isFalse();
        assertThat(two.isUndecided()).isTrue();
        oracle.recordResponse(true);
        assertThat(two.isQuorum(SELF::equals)).isTrue();
        assertThat(two.isUndecided()).isFalse();
        oracle.recordResponse(false);
        assertThat(two.isQuorum(SELF::equals)).isFalse();
        assertThat(two.mustFollowAnyLeader()).isTrue();
    }

    @Test
    void theOtherAloneAndNobodyAtAllAreNone() {
        oracle.recordResponse(true);
        assertThat(of(1, 2).isQuorum(sid -> !sid.equals(SELF))).isFalse();
        assertThat(of(1, 2).isQuorum(sid -> false)).isFalse();
    }

    @Test
    void aWordIsForgottenWhenTheOtherComesAndAskedForAnewWhenItGoes() {
        oracle.recordResponse(true);
        oracle.setNeeded(false);
        assertThat(of(1, 2).isQuorum(SELF::equals)).isFalse();
        oracle.recordResponse(true);
        oracle.setNeeded(true);
        assertThat(of(1, 2).isQuorum(SELF::equals))
                .as("said while it was not needed")
                .isFalse();
        assertThat(oracle.isSilent()).isTrue();
    }

    @Test
    void withThreeVotersItIsAPlainMajority() {
        oracle.recordResponse(true);
        assertThat(of(1, 2, 3).isQuorum(SELF::equals)).isFalse();
        assertThat(of(1, 2, 3).isQuorum(sid -> sid.value() < 3)).isTrue();
        oracle.recordResponse(false);
        assertThat(of(1, 2, 3).mustFollowAnyLeader()).isFalse();
        assertThat(of(1, 2, 3).isUndecided()).isFalse();
    }

    @Test
    void anObserverIsNoQuorumOnAnyWord() {
        oracle.recordResponse(true);
        assertThat(of(2, 3).isQuorum(SELF::equals)).isFalse();
        oracle.recordResponse(false);
        assertThat(of(2, 3).mustFollowAnyLeader())
                .as("it follows whoever leads")
                .isTrue();
    }
}
