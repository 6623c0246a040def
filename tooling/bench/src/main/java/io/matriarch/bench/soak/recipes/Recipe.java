package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import java.util.Locale;

/** The recipes under test. */
enum Recipe {
    ELECTION,
    FOLLOWER,
    JOB,
    SHARE,
    LOCK,
    READ_WRITE_LOCK,
    MULTI_LOCK,
    SEMAPHORE,
    COUNTER,
    QUEUE,
    GROUP,
    BARRIER,
    KEPT_ZNODE,
    CONTENT_WATCH,
    TREE_WATCH,
    SERVICE_DISCOVERY,
    /** Curator's LeaderLatch, whose losses are reported for comparison. */
    CURATOR_LATCH;

    /** Whether the recipe takes part in this fault. A fault of a minority tests those that have a lease to lose. */
    boolean isTestedBy(Fault fault) {
        return switch (this) {
            case ELECTION, JOB, SHARE, LOCK, READ_WRITE_LOCK, MULTI_LOCK, SEMAPHORE -> true;
            case CURATOR_LATCH -> fault.strikesMinority();
            default -> !fault.strikesMinority();
        };
    }

    /** Whether the recipe hands out fencing tokens, and therefore stays out by default after the servers have lost their data. */
    boolean isFenced() {
        return switch (this) {
            case ELECTION, JOB, SHARE, LOCK, READ_WRITE_LOCK, MULTI_LOCK, SEMAPHORE, QUEUE -> true;
            default -> false;
        };
    }

    Fleet newFleet(Fleet.Context context) {
        return switch (this) {
            case ELECTION -> new ElectionFleet(context);
            case FOLLOWER -> new FollowerFleet(context);
            case JOB -> new JobFleet(context);
            case SHARE -> new ShareFleet(context);
            case LOCK, READ_WRITE_LOCK, MULTI_LOCK, SEMAPHORE -> new LockFleet(context);
            case COUNTER -> new CounterFleet(context);
            case QUEUE -> new QueueFleet(context);
            case GROUP -> new GroupFleet(context);
            case BARRIER -> new BarrierFleet(context);
            case KEPT_ZNODE -> new KeptZnodeFleet(context);
            case CONTENT_WATCH, TREE_WATCH -> new WatchFleet(context);
            case SERVICE_DISCOVERY -> new DiscoveryFleet(context);
            case CURATOR_LATCH -> throw new IllegalStateException("the progress of " + this + " is not tested");
        };
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
