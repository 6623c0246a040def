package io.matriarch.compat.parity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The faults that one step inflicts on the voters. They follow from the text of the sequence alone, so they are equal for all products.
 *
 * @param voters the number at the start of the step
 * @param earlier the steps before this one
 */
record StepConditions(Topology topology, int voters, List<OperatorEvent> events, List<StepConditions> earlier) {
    static List<StepConditions> of(EventSequence sequence) {
        List<StepConditions> steps = new ArrayList<>();
        int voters = sequence.topology().voters();
        for (List<OperatorEvent> events : sequence.steps()) {
            StepConditions step = new StepConditions(sequence.topology(), voters, events, List.copyOf(steps));
            steps.add(step);
            voters = step.votersAfter();
        }
        return steps;
    }

    int quorum() {
        return voters / 2 + 1;
    }

    int votersAfter() {
        int added = all(EventKind.GROW)
                .mapToInt(event -> event.number(EventParameter.COUNT))
                .sum();
        int removed = (int) atVoters(EventKind.SHRINK).count();
        return Math.max(Topology.MIN_VOTERS, Math.min(Topology.MAX_VOTERS, voters + added - removed));
    }

    /** Returns the roles of the voters that get an empty disk. An added server is not among them, because it has lost nothing. */
    List<String> replacedDisks() {
        return atVoters(EventKind.REPLACE_DISK)
                .map(StepConditions::role)
                .distinct()
                .toList();
    }

    boolean rollsOntoNewDisks() {
        return all(EventKind.ROLL).anyMatch(StepConditions::hasNewDisk);
    }

    /** Returns whether a rollout can replace the next disk before the previous server has the data. */
    boolean outrunsSynchronization() {
        return all(EventKind.ROLL)
                .anyMatch(roll ->
                        hasNewDisk(roll) && !roll.text(EventParameter.PROBE).equals("srvr"));
    }

    boolean addsOldDisk() {
        return all(EventKind.GROW).anyMatch(event -> !hasNewDisk(event));
    }

    /** Returns the longest event of each voter that takes it away from all other voters for a given time, longest first. */
    List<OperatorEvent> outages() {
        List<OperatorEvent> outages = new ArrayList<>();
        atVoters(EventKind.KILL, EventKind.STOP, EventKind.FREEZE, EventKind.CUT_LINK)
                .filter(event -> !event.has(EventParameter.DROP)
                        || !event.text(EventParameter.DROP).equals("one-peer")
                        || voters == 2)
                .sorted(Comparator.comparingInt(event -> -event.number(EventParameter.FOR)))
                .filter(event ->
                        outages.stream().noneMatch(longer -> role(longer).equals(role(event))))
                .forEachOrdered(outages::add);
        return outages;
    }

    boolean isLeaderCutOff() {
        return outages().stream()
                .anyMatch(event ->
                        event.kind() == EventKind.CUT_LINK && role(event).equals("leader"));
    }

    /** Returns whether a voter goes away without closing its connections. */
    boolean hasSilentOutage() {
        return outages().stream()
                .anyMatch(event -> event.kind() == EventKind.FREEZE || event.kind() == EventKind.CUT_LINK);
    }

    /** Returns whether the voters that remain are too few for a quorum at some time. A rollout takes one voter at a time. */
    boolean losesQuorum() {
        return losesQuorumWithout(List.of());
    }

    /** Returns the time for which bursts fill the slow links without which the leader has no quorum. */
    double saturatedSeconds() {
        List<OperatorEvent> slow = atVoters(EventKind.SLOW_LINK).toList();
        double kilobits = 8.0
                * all(EventKind.BURST)
                        .mapToInt(burst -> burst.number(EventParameter.KB))
                        .sum();
        return slow.stream()
                .filter(link -> role(link).equals("leader") || losesQuorumWithout(slow))
                .mapToDouble(link -> {
                    int copies = role(link).equals("leader") ? voters - 1 + topology.observers() : 1;
                    return Math.min(
                            link.number(EventParameter.FOR), copies * kilobits / link.number(EventParameter.KBIT));
                })
                .max()
                .orElse(0);
    }

    private boolean losesQuorumWithout(List<OperatorEvent> more) {
        long away = Stream.concat(
                        Stream.concat(outages().stream(), more.stream()),
                        atVoters(EventKind.RESTART, EventKind.REPLACE_DISK, EventKind.CHANGE_ADDRESS))
                .map(StepConditions::role)
                .distinct()
                .count();
        boolean hasRollout =
                all(EventKind.ROLL).findAny().isPresent() || (!topology.isDynamic() && votersAfter() != voters);
        return voters - away - (hasRollout ? 1 : 0) < quorum();
    }

    /** Returns the events of these kinds whose target is a voter. Of two voters, none has the role "other". */
    Stream<OperatorEvent> atVoters(EventKind... kinds) {
        return all(kinds)
                .filter(event ->
                        !role(event).equals("observer") && !(role(event).equals("other") && voters == 2));
    }

    static String role(OperatorEvent event) {
        return event.text(EventParameter.AT);
    }

    private Stream<OperatorEvent> all(EventKind... kinds) {
        return events.stream().filter(event -> Set.of(kinds).contains(event.kind()));
    }

    private static boolean hasNewDisk(OperatorEvent event) {
        return event.text(EventParameter.DISK).equals("new");
    }
}
