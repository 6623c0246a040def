package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FuzzyReplayTest {
    private static final List<String> LEARNER = List.of(
            "Learner - Getting a snapshot from leader 0x3000004ca",
            "DataTree - First digest mismatch on txn",
            "Learner - Learner received NEWLEADER message",
            "DataTree - Message:Digests are not matching");

    @Test
    void aMismatchIsExcusedOnlyUntilNewLeader() {
        List<String> leader = List.of("zxid of leader is 0x3000004cc, send zxid of db as 0x3000004ca, 1 concurrent");

        assertThat(FuzzyReplay.removeFrom(LEARNER, List.of(leader))).isEqualTo(LEARNER.subList(2, 4));
    }

    @Test
    void nothingIsExcusedIfNoZooKeeperServerSentTheSnapshot() {
        assertThat(FuzzyReplay.removeFrom(LEARNER, List.of(LEARNER))).isEqualTo(LEARNER);
    }
}
