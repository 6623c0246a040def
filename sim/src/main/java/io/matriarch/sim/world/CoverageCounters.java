package io.matriarch.sim.world;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Coverage counters by group and name, such as server kinds, faults, synchronizations and epochs. A simulation proves nothing about a
 * situation that it never reaches.
 */
public final class CoverageCounters {
    /** Servers that took part, by kind. */
    public static final String SERVERS = "servers";
    /** Injected faults. */
    public static final String FAULTS = "faults";
    /** Synchronizations of learners, by the leader's kind and the method. */
    public static final String SYNCS = "syncs";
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

    private final SortedMap<String, SortedMap<String, Long>> groups = new TreeMap<>();

    /** Increments a counter. */
    public void count(String group, String name) {
        add(group, name, 1);
    }

    /** Adds all counters of {@code other}. */
    public void addAll(CoverageCounters other) {
        other.groups.forEach((group, names) -> names.forEach((name, count) -> add(group, name, count)));
    }

    /** Returns the value of a counter. */
    public long of(String group, String name) {
        return groups.getOrDefault(group, Collections.emptySortedMap()).getOrDefault(name, 0L);
    }

    private void add(String group, String name, long count) {
        groups.computeIfAbsent(group, key -> new TreeMap<>()).merge(name, count, Long::sum);
    }

    /** One line per group. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        groups.forEach((group, names) -> {
            text.append(text.isEmpty() ? "" : "\n").append(group).append(':');
            names.forEach((name, count) ->
                    text.append(' ').append(name).append(' ').append(count).append(','));
            text.setLength(text.length() - 1);
        });
        return text.toString();
    }
}
