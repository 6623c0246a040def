package io.matriarch.sim.apache;

import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Chooses an observer master for a ZooKeeper observer. It cycles through all voters, including the leader, in random order. */
final class ObserverMasters {
    private final ApacheMembership membership;
    private final RandomSource randomSource;
    private List<Integer> masters = List.of();
    private Set<Integer> voters = Set.of();
    private int next;

    ObserverMasters(ApacheMembership membership, RandomSource random) {
        this.membership = membership;
        this.randomSource = random;
    }

    /** Returns the next server to try. Reshuffles if the voters have changed. */
    int next() {
        if (!voters.equals(membership.voters())) {
            voters = membership.voters();
            masters = shuffled(voters);
            next = 0;
        }
        return masters.get(next++ % masters.size());
    }

    private List<Integer> shuffled(Set<Integer> sids) {
        List<Integer> left = new ArrayList<>(sids);
        List<Integer> shuffled = new ArrayList<>(left.size());
        while (!left.isEmpty()) {
            shuffled.add(left.remove(randomSource.below(left.size())));
        }
        return shuffled;
    }
}
