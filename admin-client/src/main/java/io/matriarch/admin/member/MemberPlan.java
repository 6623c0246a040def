package io.matriarch.admin.member;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.wire.ServerId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Derives the next reconfiguration from the current membership alone, so that an interrupted change continues where it stopped.
 *
 * <p>A server joins as an observer, then follows with a weight of 0, and then votes. The second stage exists because an observer
 * acknowledges nothing, so it cannot be part of the quorum that commits its own promotion. A replaced server leaves in the last step.
 *
 * @param joining the server to add, with its final role
 * @param leaving the server to remove
 */
public record MemberPlan(@Nullable Member joining, @Nullable ServerId leaving) {

    /** Returns the next membership, or null if {@code current} is the goal. */
    @Nullable
    Configuration next(Configuration current) throws OperationException {
        SortedMap<ServerId, Member> members = new TreeMap<>(current.members());
        Set<ServerId> weightless = weightless(current);
        if (joining != null) {
            requireNoConflict(current, joining);
            ServerId sid = joining.sid();
            if (!members.containsKey(sid)) {
                members.put(sid, asObserver(joining));
                return configuration(members, weightless);
            } else if (joining.isParticipant() && current.isObserver(sid)) {
                members.put(sid, joining);
                weightless.add(sid);
                return configuration(members, weightless);
            }
            weightless.remove(sid);
        }
        if (leaving != null) {
            members.remove(leaving);
            weightless.remove(leaving);
        }
        return members.equals(current.members()) && weightless.equals(weightless(current))
                ? null
                : configuration(members, weightless);
    }

    /** Returns the line with which {@code member} starts. */
    public static Member asObserver(Member member) {
        return new Member(member.sid(), false, member.addresses(), member.client(), member.secureClient());
    }

    private static void requireNoConflict(Configuration current, Member added) throws OperationException {
        for (Member member : current.members().values()) {
            boolean conflicts = member.sid().equals(added.sid())
                    ? !asObserver(member).equals(asObserver(added))
                            || (member.isParticipant() && !added.isParticipant())
                    : !Collections.disjoint(member.addresses(), added.addresses());
            if (conflicts) {
                throw new OperationException("server." + added.sid() + "=" + added.text()
                        + " conflicts with the member server." + member.sid() + "=" + member.text()
                        + ". Remove that member first, or use another ID and address.");
            }
        }
    }

    private static Set<ServerId> weightless(Configuration current) throws OperationException {
        QuorumGroups groups = current.groups();
        if (groups == null) {
            return new TreeSet<>();
        } else if (groups.groups().size() > 1
                || groups.weights().values().stream().anyMatch(weight -> weight > 1)) {
            throw new OperationException(
                    "the ensemble uses groups or weights. Change it with 'reconfig -members' in the shell.");
        }
        return current.participants().stream()
                .filter(sid -> groups.weight(sid) == 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Configuration configuration(SortedMap<ServerId, Member> members, Set<ServerId> weightless)
            throws OperationException {
        List<ServerId> participants = members.values().stream()
                .filter(Member::isParticipant)
                .map(Member::sid)
                .toList();
        if (weightless.containsAll(participants)) {
            throw new OperationException("refusing to remove the last voter. Add another member first.");
        }
        SortedMap<ServerId, Long> weights = new TreeMap<>();
        participants.forEach(sid -> weights.put(sid, weightless.contains(sid) ? 0L : 1L));
        return new Configuration(
                0,
                members,
                weightless.isEmpty() ? null : new QuorumGroups(new TreeMap<>(Map.of(1L, weights.keySet())), weights));
    }
}
