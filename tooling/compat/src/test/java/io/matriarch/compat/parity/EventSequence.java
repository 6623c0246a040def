package io.matriarch.compat.parity;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A topology and the steps that run on it, printed as {@code TOPOLOGY: EVENT + EVENT; EVENT}. The events of a step overlap. The next step
 * starts when all servers serve again.
 */
public record EventSequence(Topology topology, List<List<OperatorEvent>> steps) {
    public static EventSequence parse(String text) {
        String[] parts = text.split(":", 2);
        List<List<OperatorEvent>> steps = Stream.of((parts.length == 2 ? parts[1] : "").split(";"))
                .filter(step -> !step.isBlank())
                .map(step ->
                        Stream.of(step.split("\\+")).map(OperatorEvent::parse).toList())
                .toList();
        return new EventSequence(Topology.parse(parts[0]), steps);
    }

    List<OperatorEvent> events() {
        return steps.stream().flatMap(List::stream).toList();
    }

    /** Returns a copy without the events from index {@code from} to {@code to}, exclusive, of {@link #events}. */
    EventSequence without(int from, int to) {
        List<List<OperatorEvent>> remaining = new ArrayList<>();
        int index = 0;
        for (List<OperatorEvent> step : steps) {
            List<OperatorEvent> kept = new ArrayList<>();
            for (OperatorEvent event : step) {
                if (index < from || index >= to) {
                    kept.add(event);
                }
                index++;
            }
            if (!kept.isEmpty()) {
                remaining.add(List.copyOf(kept));
            }
        }
        return new EventSequence(topology, List.copyOf(remaining));
    }

    @Override
    public String toString() {
        return topology + ":"
                + steps.stream()
                        .map(step ->
                                step.stream().map(OperatorEvent::toString).collect(Collectors.joining(" + ", " ", "")))
                        .collect(Collectors.joining(";"));
    }
}
