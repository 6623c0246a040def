package io.matriarch.core.peer;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.ServerId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.ToIntFunction;

/**
 * Chooses the servers that a learner connects to once the leader is known, and an observer's delays (ZAB-11, ZAB-15).
 *
 * <p>A participant connects to the leader immediately. If observer masters are enabled, an observer tries the followers in its own random
 * order, which spreads the observers across them.
 *
 * <p>Deviation: with observer masters, a ZooKeeper observer never connects to the leader, so it stays disconnected while no follower
 * accepts it. Matriarch falls back to the leader after a timeout.
 */
final class LearnerMasters {
    private final Membership membership;
    private final ObserverConfig observers;
    private final Random random;
    private final long seed;
    private int next;

    /**
     * A server to connect to.
     *
     * @param isMaster whether to use its observer master port instead of its quorum port
     */
    record Target(ServerId sid, boolean isMaster) {}

    LearnerMasters(Membership membership, ObserverConfig observers, Random random) {
        this.membership = membership;
        this.observers = observers;
        this.random = random;
        this.seed = random.nextLong();
    }

    /**
     * Returns the servers to try, in order.
     *
     * @param withLeader whether to fall back to the leader after the observer masters
     */
    Deque<Target> round(ServerId leader, boolean withLeader) {
        Deque<Target> round = new ArrayDeque<>();
        List<ServerId> masters = masters(leader);
        for (int i = 0; i < masters.size(); i++) {
            round.addLast(new Target(masters.get((next + i) % masters.size()), true));
        }
        next++;
        if (withLeader || masters.isEmpty()) {
            round.addLast(new Target(leader, false));
        }
        return round;
    }

    private List<ServerId> masters(ServerId leader) {
        List<ServerId> masters = new ArrayList<>();
        if (membership.isObserver() && observers.isServed()) {
            masters.addAll(membership.active().voters());
            masters.remove(leader);
            masters.sort(Comparator.comparingLong(sid -> new Random(seed ^ sid.value()).nextLong()));
        }
        return masters;
    }

    /** The delay before the first attempt of a round of connection attempts. */
    long connectDelayMillis() {
        return drawn(ObserverConfig::reconnectDelayMillis);
    }

    /** The delay before looking for a leader again. */
    long electionDelayMillis() {
        return drawn(ObserverConfig::electionDelayMillis);
    }

    private long drawn(ToIntFunction<ObserverConfig> bound) {
        int most = membership.isObserver() ? bound.applyAsInt(observers) : 0;
        return most == 0 ? 0 : random.nextInt(most + 1);
    }
}
