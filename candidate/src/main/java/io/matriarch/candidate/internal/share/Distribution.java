package io.matriarch.candidate.internal.share;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Assigns parts to instances evenly, and moves as few as possible. */
final class Distribution {
    private Distribution() {}

    /**
     * Assigns each part to an instance, so that their counts differ by at most one. A part moves only if its instance has left or has too
     * many.
     *
     * @param before the previous instance of each part; may contain unknown parts and instances
     */
    @SuppressWarnings("NullAway") // predates the check
    static Map<String, String> of(List<String> parts, Collection<String> instances, Map<String, String> before) {
        Map<String, String> next = new TreeMap<>();
        if (instances.isEmpty()) {
            return next;
        }
        Map<String, Integer> counts = new HashMap<>();
        parts.stream()
                .map(before::get)
                .filter(Objects::nonNull)
                .filter(instances::contains)
                .forEach(has -> counts.merge(has, 1, Integer::sum));
        // The instances with the most parts keep the remainder, which minimizes moves.
        List<String> byCount = instances.stream()
                .distinct()
                .sorted((a, b) -> counts.getOrDefault(b, 0) == (int) counts.getOrDefault(a, 0)
                        ? a.compareTo(b)
                        : counts.getOrDefault(b, 0) - counts.getOrDefault(a, 0))
                .toList();
        Map<String, Integer> room = new HashMap<>();
        for (int i = 0; i < byCount.size(); i++) {
            room.put(byCount.get(i), parts.size() / byCount.size() + (i < parts.size() % byCount.size() ? 1 : 0));
        }
        Deque<String> free = new ArrayDeque<>();
        for (String part : parts) {
            String has = before.get(part);
            if (has != null && room.getOrDefault(has, 0) > 0) {
                next.put(part, has);
                room.merge(has, -1, Integer::sum);
            } else {
                free.add(part);
            }
        }
        for (String instance : byCount) {
            for (int i = room.get(instance); i > 0; i--) {
                next.put(free.remove(), instance);
            }
        }
        return next;
    }

    /**
     * As {@link #of(List, Collection, Map)}, but moves parts away from instances on which they fail. An instance is suspect if a part fails
     * only there. It keeps the parts that work and gets no others. A part that fails everywhere stays where it is.
     *
     * @param failures the failing parts by instance
     */
    static Map<String, String> of(
            List<String> parts,
            Collection<String> instances,
            Map<String, String> before,
            Map<String, Set<String>> failures) {
        Map<String, Set<String>> failsOn = new HashMap<>();
        for (String instance : instances) {
            failures.getOrDefault(instance, Set.of())
                    .forEach(part -> failsOn.computeIfAbsent(part, key -> new HashSet<>())
                            .add(instance));
        }
        Set<String> suspects = failsOn.values().stream()
                .filter(where -> where.size() == 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
        if (suspects.containsAll(instances)) {
            suspects.clear();
        }
        Map<String, String> next = new TreeMap<>();
        List<String> rest = new ArrayList<>();
        for (String part : parts) {
            if (!failsOn.containsKey(part)) {
                String owner = before.getOrDefault(part, "");
                if (suspects.contains(owner)) {
                    next.put(part, owner);
                } else {
                    rest.add(part);
                }
            }
        }
        next.putAll(of(
                rest,
                instances.stream()
                        .filter(instance -> !suspects.contains(instance))
                        .toList(),
                before));
        Map<String, Integer> load = new HashMap<>();
        next.values().forEach(owner -> load.merge(owner, 1, Integer::sum));
        for (String part : parts) {
            Set<String> failed = failsOn.get(part);
            if (failed != null) {
                String owner = Collections.min(
                        instances,
                        Comparator.<String, Boolean>comparing(failed::contains)
                                .thenComparing(instance -> !instance.equals(before.get(part)))
                                .thenComparing(suspects::contains)
                                .thenComparing(instance -> load.getOrDefault(instance, 0))
                                .thenComparing(Comparator.naturalOrder()));
                next.put(part, owner);
                load.merge(owner, 1, Integer::sum);
            }
        }
        return next;
    }

    /** Formats a plan with one line per part: the part, a tab and the instance. */
    static String textOf(Map<String, String> distribution) {
        return distribution.entrySet().stream()
                .map(e -> String.format(Locale.ROOT, "%s\t%s%n", e.getKey(), e.getValue()))
                .collect(Collectors.joining());
    }

    static Map<String, String> parse(String text) {
        return text.lines()
                .map(line -> line.split("\t", 2))
                .filter(fields -> fields.length == 2)
                .collect(Collectors.toMap(fields -> fields[0], fields -> fields[1], (a, b) -> b, TreeMap::new));
    }
}
