package io.matriarch.sim.check;

import io.matriarch.core.quorum.Configuration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * An independent, minimal implementation of the quorum rule (ELECTION-5.3), so that the core is not checked against itself.
 * @param groups the servers in each group, repeated according to their weights; groups with zero weight are omitted
 * @param voters the ids of the voters
 * @param named matches the servers that the oracle currently allows to continue alone (ELECTION-3.9)
 */
public record Quorums(List<Integer> voters, List<List<Integer>> groups, IntPredicate named) {
    /** Returns the majority rule for servers 1 to {@code voters}. */
    public static Quorums majorityOf(int voters) {
        List<Integer> all = new ArrayList<>();
        for (int sid = 1; sid <= voters; sid++) {
            all.add(sid);
        }
        return new Quorums(all, List.of(all), sid -> false);
    }

    /** Returns the majority rule for the participants. Runs with reconfiguration do not use groups. */
    public static Quorums of(Configuration configuration) {
        List<Integer> all = configuration.participants().stream()
                .map(sid -> (int) sid.value())
                .toList();
        return new Quorums(all, List.of(all), sid -> false);
    }

    /** Returns whether the server is a voter. */
    public boolean isVoter(int sid) {
        return voters.contains(sid);
    }

    /** Returns the weight of the server's vote, or 0 for a non-voter. */
    public long weight(int sid) {
        return groups.stream()
                .mapToLong(
                        group -> group.stream().filter(member -> member == sid).count())
                .sum();
    }

    /** Returns a copy in which an oracle can allow one server to continue alone. */
    public Quorums withOracle(IntPredicate names) {
        return new Quorums(voters, groups, names);
    }

    /** Returns whether the servers that match {@code has} form a quorum. */
    public boolean isQuorum(IntPredicate has) {
        return isQuorumOfGroups(has)
                || !who(sid -> named.test(sid) && has.test(sid)).isEmpty();
    }

    boolean isQuorumOfGroups(IntPredicate has) {
        long won = groups.stream()
                .filter(group -> 2 * group.stream().filter(sid -> has.test(sid)).count() > group.size())
                .count();
        return 2 * won > groups.size();
    }

    /** Returns the voters that match {@code has}, for error messages. */
    List<Integer> who(IntPredicate has) {
        List<Integer> found = new ArrayList<>();
        for (int sid : voters) {
            if (has.test(sid)) {
                found.add(sid);
            }
        }
        return found;
    }
}
