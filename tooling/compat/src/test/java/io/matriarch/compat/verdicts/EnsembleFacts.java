package io.matriarch.compat.verdicts;

import io.matriarch.compat.parity.Mistake;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The facts that held for the whole duration of a call. Whatever changed in that time is uncertain, and contradicts no verdict.
 *
 * @param members empty while the membership changes
 * @param leadership that of the members that share their data, if it is known
 */
record EnsembleFacts(List<Member> members, Optional<Leadership> leadership, Data data, Set<Mistake> mistakes) {
    /** The mistakes that only hide a server from the operator. */
    private static final Set<Mistake> HIDING = Set.of(Mistake.UNLISTED, Mistake.WHITELIST, Mistake.CONNECTION_LIMIT);

    enum Condition {
        /** Has its intended role, and returns what was written through the others. Known only between two steps. */
        SERVING,
        /** Is a voter for the others, but only observes. */
        NOT_VOTING,
        /** Serves, but does not share its data with the others. */
        SEPARATE,
        /** Responds, but has no leader. */
        NOT_SERVING,
        /** Is dead or frozen. */
        ABSENT,
        UNCERTAIN
    }

    enum Data {
        EQUAL,
        DIFFERENT,
        UNCERTAIN
    }

    record Leadership(int id, long epoch) {}

    /** A member that the operator intends. It {@code isRefusing} if it closes the connections from the operator's machine. */
    record Member(int id, boolean isVoter, Condition condition, boolean isRefusing) {
        Member and(Member later) {
            return new Member(
                    id,
                    isVoter && later.isVoter,
                    condition == later.condition ? condition : Condition.UNCERTAIN,
                    isRefusing && later.isRefusing);
        }

        boolean isFaulty() {
            return condition != Condition.SERVING && condition != Condition.UNCERTAIN;
        }

        boolean isUnreachable() {
            return condition == Condition.ABSENT || isRefusing;
        }

        @Override
        public String toString() {
            return (isVoter ? "voter " : "observer ") + id + " is " + condition
                    + (isRefusing ? " and refuses the operator's connections" : "");
        }
    }

    /** Returns the facts that two observations of the same members have in common. */
    EnsembleFacts and(EnsembleFacts later) {
        List<Member> common = IntStream.range(0, members.size())
                .mapToObj(i -> members.get(i).and(later.members.get(i)))
                .toList();
        return new EnsembleFacts(
                common,
                leadership.equals(later.leadership) ? leadership : Optional.empty(),
                data == later.data ? data : Data.UNCERTAIN,
                mistakes);
    }

    boolean isLedBy(int id) {
        return leadership.filter(known -> known.id() == id).isPresent();
    }

    boolean isLedByAnotherThan(int id) {
        return leadership.isPresent() && !isLedBy(id);
    }

    Optional<Member> find(Predicate<Member> condition) {
        return members.stream().filter(condition).findFirst();
    }

    /** Returns whether all members serve one leader and agree on the membership, whether or not the operator can see that. */
    boolean isSound() {
        return leadership.isPresent()
                && members.stream().allMatch(member -> member.condition() == Condition.SERVING)
                && HIDING.containsAll(mistakes);
    }

    /** Returns whether the ensemble is sound and visible. The server lines reveal a member that the operator has not listed. */
    boolean isHealthy() {
        return isSound() && Set.of(Mistake.UNLISTED).containsAll(mistakes);
    }

    /** Returns whether this server is a voter, and the other voters are certainly too few for a quorum. */
    boolean lacksQuorumWithout(int id) {
        List<Member> voters = members.stream().filter(Member::isVoter).toList();
        long remaining = voters.stream()
                .filter(voter -> voter.id() != id && !voter.isFaulty())
                .count();
        return voters.stream().anyMatch(voter -> voter.id() == id) && 2 * remaining <= voters.size();
    }
}
