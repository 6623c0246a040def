package io.matriarch.sim.world;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Coverage counters by group and name, such as server kinds, faults, synchronizations and epochs. A simulation proves nothing about a
 * situation that it never reaches.
 */
public final class CoverageCounters {
    /** Servers that took part, by kind. */
    public static final String SERVERS = "servers";
    /** The pasts with which servers start in a {@link MergeRun}. */
    public static final String MERGES = "merged histories";
    /** Injected faults. */
    public static final String FAULTS = "faults";
    /** Faults that were drawn. Some are never injected, for example because the server is down or does not reach the crash point. */
    public static final String DRAWN = "faults drawn";
    /** Injected storage faults, by the kind of ensemble. */
    public static final String DAMAGED = "storage faults by ensemble";
    /** Runs, by their {@link Focus}. */
    public static final String FOCUS = "focused runs";
    /** Synchronizations of learners, by the leader's kind and the method. */
    public static final String SYNCS = "syncs";
    /** Trees that were released for lack of memory, by what followed. */
    public static final String RELEASED = "released trees";
    /** The outcomes of leadership transfer requests. */
    public static final String TRANSFERS = "transfers";
    /** Committed reconfigurations, by the leader's kind and whether they designated another leader. */
    public static final String CONFIGURATIONS = "configurations";
    /** Epochs started, by the leader's kind. */
    public static final String LED = "epochs led";

    /** Local sessions upgraded to global ones, by the kinds of their server and of the leader. */
    public static final String UPGRADES = "local session upgrades";

    /** Read-only sessions, by server kind. */
    public static final String READERS = "read-only sessions";

    /** Connections from observers to followers, by the kinds of the observer and of the follower. */
    public static final String OBSERVING = "observers at followers";

    /** The checks of the liveness bound, and the outages that it timed. */
    public static final String LIVENESS = "liveness";

    /** The runs that reached each cause of overload, and each kind of eviction. */
    public static final String OVERLOAD = "overloaded runs";

    /** Servers that stayed slow, by role and resource, and what followed. */
    public static final String SLOW_MEMBERS = "slow members";

    private final SortedMap<String, SortedMap<String, Long>> groups = new TreeMap<>();

    /** Increments a counter. */
    public void count(String group, String name) {
        add(group, name, 1);
    }

    /** Counts a situation at most once in a run. */
    void mark(String group, String name) {
        if (of(group, name) == 0) {
            count(group, name);
        }
    }

    /** Counts a fault that has taken effect. */
    void injected(Fault fault) {
        count(FAULTS, fault.name());
    }

    /** Adds all counters of {@code other}. */
    public void addAll(CoverageCounters other) {
        other.groups.forEach((group, names) -> names.forEach((name, count) -> add(group, name, count)));
    }

    /** Returns the value of a counter. */
    public long of(String group, String name) {
        return groups.getOrDefault(group, Collections.emptySortedMap()).getOrDefault(name, 0L);
    }

    /** Returns the sum of a group's counters. */
    long total(String group) {
        return groups.getOrDefault(group, Collections.emptySortedMap()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private void add(String group, String name, long count) {
        groups.computeIfAbsent(group, key -> new TreeMap<>()).merge(name, count, Long::sum);
    }

    /** One line per group. A fault is shown as injected/drawn. */
    @Override
    public String toString() {
        StringJoiner text = new StringJoiner("\n");
        groups.forEach((group, names) -> {
            if (group.equals(DRAWN)) {
                text.add(line(
                        "faults injected/drawn", names.keySet(), name -> of(FAULTS, name) + "/" + of(DRAWN, name)));
                return;
            }
            List<String> shown = names.keySet().stream()
                    .filter(name -> !group.equals(FAULTS) || of(DRAWN, name) == 0)
                    .toList();
            if (!shown.isEmpty()) {
                text.add(line(group, shown, name -> String.valueOf(of(group, name))));
            }
        });
        return text.toString();
    }

    private static String line(String title, Collection<String> names, UnaryOperator<String> value) {
        return names.stream()
                .map(name -> name + " " + value.apply(name))
                .collect(Collectors.joining(", ", title + ": ", ""));
    }
}
