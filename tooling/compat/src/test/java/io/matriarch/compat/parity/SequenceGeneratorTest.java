package io.matriarch.compat.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SequenceGeneratorTest {
    private final List<EventSequence> sequences =
            LongStream.rangeClosed(1, 200).mapToObj(SequenceGenerator::generate).toList();

    @Test
    void seedDeterminesTheSequence() {
        assertThat(LongStream.rangeClosed(1, 200)
                        .mapToObj(SequenceGenerator::generate)
                        .toList())
                .isEqualTo(sequences);
        assertThat(Set.copyOf(sequences)).hasSizeGreaterThan(190);
    }

    @Test
    void printedSequence_canBeParsed() {
        assertThat(sequences.stream()
                        .map(EventSequence::toString)
                        .map(EventSequence::parse)
                        .toList())
                .isEqualTo(sequences);
    }

    @Test
    void invalidEvent_isRejectedWithItsSyntax() {
        assertThatThrownBy(() -> OperatorEvent.parse("kill(at=nobody,for=3)"))
                .hasMessageContainingAll("nobody", "leader|follower");
        assertThatThrownBy(() -> OperatorEvent.parse("explode(at=leader)"))
                .hasMessageContainingAll("explode", "dns-outage");
    }

    @Test
    void seedsCoverEachEvent_aloneAndInPairs() {
        assertThat(kindsInSteps(step -> step.size() == 1))
                .isSubsetOf(ordinaryKindsExcept())
                .containsAll(ordinaryKindsExcept(EventKind.BURST, EventKind.DIE));
        assertThat(kindsInSteps(step -> step.size() > 1))
                .isSubsetOf(ordinaryKindsExcept())
                .containsAll(ordinaryKindsExcept(EventKind.IDLE));
    }

    @ParameterizedTest
    @EnumSource(names = {"AT", "PROBE", "DISK", "COUNT", "ORDER", "DROP", "REPLY"})
    void seedsCoverEachChoice(EventParameter parameter) {
        assertThat(sequences.stream()
                        .flatMap(sequence -> sequence.events().stream())
                        .filter(event -> event.has(parameter))
                        .map(event -> event.text(parameter)))
                .contains(parameter.pattern().split("\\|"));
    }

    @Test
    void seedsCoverEachTopology() {
        List<Topology> topologies =
                sequences.stream().map(EventSequence::topology).toList();
        assertThat(topologies.stream().map(topology -> topology.voters() + "+" + topology.observers()))
                .contains("3+0", "3+1", "5+0", "5+1");
        assertThat(topologies.stream().map(Topology::tls)).contains(Topology.Tls.values());
    }

    @Test
    void membershipChangesRepeatedly_byBothMethods() {
        assertThat(sequences.stream()
                        .filter(sequence -> sequence.toString().matches(".*shrink.*grow.*"))
                        .map(sequence -> sequence.topology().isDynamic()))
                .contains(true, false);
    }

    /** At one in twelve, a long run of 40 sequences lacks the pattern in 3 % of the runs. */
    @Test
    void removedIdsOftenReturnEmpty_whileAVoterIsDead() {
        Pattern regrow = Pattern.compile("zoo\\.cfg:.*shrink.*; die\\S* \\+ grow\\(disk=new");
        assertThat(LongStream.rangeClosed(1, 2400)
                        .mapToObj(seed -> SequenceGenerator.generate(seed).toString())
                        .filter(regrow.asPredicate())
                        .count())
                .isGreaterThan(2400 / 12);
    }

    @Test
    void sequencesAreShort() {
        assertThat(sequences)
                .allMatch(sequence ->
                        sequence.events().size() >= 2 && sequence.events().size() <= 7);
    }

    @Test
    void everyFourthSeed_hasTheOrdinaryStepsBeforeItsMistake() {
        for (long seed = 1; seed <= 200; seed++) {
            EventSequence sequence = SequenceGenerator.generateWithMistakes(seed);
            List<List<OperatorEvent>> ordinary = sequence.steps().stream()
                    .takeWhile(step -> step.stream().noneMatch(event -> EventKind.MISTAKES.contains(event.kind())))
                    .toList();
            assertThat(ordinary.isEmpty()).isEqualTo(seed % 4 != 1);
            assertThat(sequence.steps().get(ordinary.size()))
                    .allMatch(event -> EventKind.MISTAKES.contains(event.kind()));
            assertThat(EventSequence.parse(sequence.toString())).isEqualTo(sequence);
        }
    }

    @Test
    void mistakesThatWeakenTheQuorum_meetThreeVotersInZooCfg() {
        assertThat(LongStream.range(0, 200).mapToObj(SequenceGenerator::generateWithMistakes))
                .filteredOn(sequence -> sequence.toString().matches(".*mistake=(observer|more-members).*"))
                .isNotEmpty()
                .allMatch(sequence -> sequence.topology().voters() == 3
                        && !sequence.topology().isDynamic());
    }

    @Test
    void nineConsecutiveSeeds_coverEachMistake() {
        List<OperatorEvent> events = LongStream.range(-4, 5)
                .mapToObj(SequenceGenerator::generateWithMistakes)
                .flatMap(sequence -> sequence.events().stream())
                .toList();
        assertThat(events.stream().map(OperatorEvent::kind)).containsAll(EventKind.MISTAKES);
        assertThat(events.stream()
                        .filter(event -> event.has(EventParameter.MISTAKE))
                        .map(event -> Mistake.parse(event.text(EventParameter.MISTAKE))))
                .containsAll(EnumSet.complementOf(EnumSet.of(Mistake.CORRUPT_ZNODE, Mistake.UNLISTED)));
    }

    private static Set<EventKind> ordinaryKindsExcept(EventKind... kinds) {
        Set<EventKind> ordinary = EnumSet.allOf(EventKind.class);
        ordinary.removeAll(EventKind.MISTAKES);
        List.of(kinds).forEach(ordinary::remove);
        return ordinary;
    }

    private Set<EventKind> kindsInSteps(Predicate<List<OperatorEvent>> selection) {
        return sequences.stream()
                .flatMap(sequence -> sequence.steps().stream())
                .filter(selection)
                .flatMap(List::stream)
                .map(OperatorEvent::kind)
                .collect(Collectors.toSet());
    }
}
