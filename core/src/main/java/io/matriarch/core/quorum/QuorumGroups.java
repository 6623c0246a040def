package io.matriarch.core.quorum;

import io.matriarch.wire.ServerId;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The groups and weights of hierarchical quorums (ELECTION-5.3).
 *
 * @param groups the servers of each group, by group number
 * @param weights the non-negative weight of each server; the default is 1
 */
public record QuorumGroups(SortedMap<Long, Set<ServerId>> groups, SortedMap<ServerId, Long> weights) {
    public QuorumGroups {
        SortedMap<Long, Set<ServerId>> copy = new TreeMap<>();
        groups.forEach((group, sids) -> copy.put(group, Collections.unmodifiableSortedSet(new TreeSet<>(sids))));
        groups = Collections.unmodifiableSortedMap(copy);
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
    }

    /** The weight of a server; 0 if it is in no group. */
    public long weight(ServerId sid) {
        return groups.values().stream().anyMatch(group -> group.contains(sid)) ? weights.getOrDefault(sid, 1L) : 0;
    }

    /** The total weight of these servers. */
    public long weightOf(Collection<ServerId> sids) {
        long sum = 0;
        for (ServerId sid : sids) {
            sum += weight(sid);
        }
        return sum;
    }

    /** Formats the {@code group.N=a:b:c} lines, followed by the {@code weight.N=w} lines (ELECTION-5.2). */
    public String configText() {
        StringBuilder text = new StringBuilder();
        groups.forEach((group, sids) -> text.append("group.")
                .append(group)
                .append('=')
                .append(String.join(":", sids.stream().map(ServerId::toString).toList()))
                .append('\n'));
        weights.forEach((sid, weight) ->
                text.append("weight.").append(sid).append('=').append(weight).append('\n'));
        return text.toString();
    }
}
