package io.matriarch.compat.parity;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Shortens a failing sequence by delta debugging. It removes ever smaller groups of events, and then simplifies the topology. */
final class SequenceShrinker {
    private SequenceShrinker() {}

    /** Returns the shortest sequence that was seen to fail. No candidate is tried once {@code hasTime} is false. */
    static EventSequence shrink(EventSequence failing, Predicate<EventSequence> fails, BooleanSupplier hasTime) {
        Set<EventSequence> tried = new HashSet<>(Set.of(failing));
        EventSequence shortest = failing;
        while (true) {
            Optional<EventSequence> next = candidates(shortest).stream()
                    .filter(candidate -> tried.add(candidate) && hasTime.getAsBoolean() && fails.test(candidate))
                    .findFirst();
            if (next.isEmpty()) {
                return shortest;
            }
            shortest = next.get();
        }
    }

    private static List<EventSequence> candidates(EventSequence sequence) {
        List<EventSequence> candidates = new ArrayList<>();
        int count = sequence.events().size();
        for (int size = count; size > 0; size /= 2) {
            for (int from = 0; from < count; from += size) {
                candidates.add(sequence.without(from, from + size));
            }
        }
        Topology now = sequence.topology();
        Stream.of(
                        new Topology(
                                3, now.observers(), now.tls(), now.tickMillis(), now.latencyMillis(), now.isDynamic()),
                        new Topology(
                                now.voters(), 0, now.tls(), now.tickMillis(), now.latencyMillis(), now.isDynamic()),
                        new Topology(
                                now.voters(),
                                now.observers(),
                                Topology.Tls.NONE,
                                now.tickMillis(),
                                now.latencyMillis(),
                                now.isDynamic()))
                .forEach(simpler -> candidates.add(new EventSequence(simpler, sequence.steps())));
        return candidates;
    }
}
