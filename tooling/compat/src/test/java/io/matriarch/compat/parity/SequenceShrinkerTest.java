package io.matriarch.compat.parity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SequenceShrinkerTest {
    private static final String SIMPLE = "voters=3 observers=0 tls=none tick=500 latency=2 members=reconfig:";

    private final EventSequence failing = EventSequence.parse(
            "voters=5 observers=1 tls=all tick=500 latency=2 members=reconfig:"
                    + " restart(at=leader); dns-outage(for=9,reply=none) + burst(kb=100) + kill(at=leader,for=3); grow(disk=new,count=1)");

    @Test
    void onlyTheEventsThatCauseTheFailureRemain_andNoSequenceRunsTwice() {
        List<EventSequence> tried = new ArrayList<>();
        EventSequence shortest = SequenceShrinker.shrink(
                failing,
                candidate -> tried.add(candidate) && candidate.toString().matches(".*dns-outage[^;]*kill.*"),
                () -> true);
        assertThat(shortest).hasToString(SIMPLE + " dns-outage(for=9,reply=none) + kill(at=leader,for=3)");
        assertThat(tried).doesNotHaveDuplicates().doesNotContain(failing);
    }

    @Test
    void failureWithoutEvents_keepsOnlyTheTopologyThatItNeeds() {
        assertThat(SequenceShrinker.shrink(
                        failing, candidate -> candidate.topology().observers() == 1, () -> true))
                .hasToString(SIMPLE.replace("observers=0", "observers=1"));
    }

    @Test
    void whenTheTimeIsUp_theShortestFailureSoFarIsReturned() {
        List<EventSequence> tried = new ArrayList<>();
        EventSequence shortest = SequenceShrinker.shrink(
                failing,
                candidate -> tried.add(candidate) && candidate.toString().contains("kill"),
                () -> tried.size() < 2);
        assertThat(tried).hasSize(2).endsWith(shortest);
    }
}
