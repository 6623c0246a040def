package io.matriarch.core.zab.log;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.wire.EnsembleId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** ZAB-22: the ID that a history takes when it separates from its ensemble. */
class EnsembleIdentityTest {
    private static EnsembleId separated(EnsembleId former, int transactions) {
        EnsembleIdentity identity = new EnsembleIdentity(new DurabilityGate(effect -> {}), former, StandaloneMark.NONE);
        identity.separate(z(1, transactions), MemoryDisk.tree(entries(1, 1, transactions)));
        return identity.id();
    }

    @Test
    void onlyExactCopiesShareTheIdAndItIsOdd() {
        assertThat(separated(EnsembleId.NONE, 3)).isEqualTo(separated(new EnsembleId(7), 3));
        assertThat(IntStream.rangeClosed(1, 20).mapToObj(count -> separated(EnsembleId.NONE, count)))
                .doesNotHaveDuplicates()
                .allMatch(id -> (id.value() & 1) == 1);
    }

    @Test
    void theRecoveryEpochIsKept() {
        EnsembleId former = EnsembleId.ofRecovery(9, 42);
        EnsembleId next = separated(former, 3);
        assertThat(next).isNotEqualTo(former);
        assertThat(next.recoveryEpoch()).isEqualTo(9);
    }
}
