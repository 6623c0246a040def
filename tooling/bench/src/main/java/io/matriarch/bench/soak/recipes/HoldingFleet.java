package io.matriarch.bench.soak.recipes;

import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException;

/** Instances that each acquire a lease and never release it. Those with odd numbers are connected to a victim, the others are not. */
abstract class HoldingFleet extends Fleet {
    /** At least a third of all new sessions reach the wanted side. */
    private static final int MAX_SESSIONS = 50;

    private final List<LossChecker.Hold> holds = new CopyOnWriteArrayList<>();

    /** A connected session that does not use its recipe yet. */
    record Connected(long sessionId, Runnable use, Runnable discard) {}

    HoldingFleet(Context context) {
        super(context);
    }

    /** Opens a session for this instance. */
    abstract Connected connect(int number) throws InterruptedException, KeeperException;

    /** Lets each instance also wait for the lease of another one. Call when all leases are held. */
    void addStandbys() {}

    /** Starts the instances. Each opens sessions until one is on the wanted side, because a host provider is not a default setting. */
    final void place(Supplier<Set<Long>> sessionsOnVictims) throws InterruptedException, KeeperException {
        for (int number = 1; number <= size(); number++) {
            Connected session = connect(number);
            for (int opened = 1; opened < MAX_SESSIONS; opened++) {
                if (sessionsOnVictims.get().contains(session.sessionId()) == (number % 2 == 1)) {
                    break;
                }
                session.discard().run();
                session = connect(number);
            }
            session.use().run();
        }
    }

    final String resourceOf(int number) {
        return path + "/" + number;
    }

    final void acquired(int number, String resource, long sessionId, BooleanSupplier isValid) {
        holds.add(new LossChecker.Hold(context.deployment(), number, resource, sessionId, isValid));
    }

    /** Returns the leases that are valid now. */
    final List<LossChecker.Hold> holds() {
        return holds.stream().filter(hold -> hold.isValid().getAsBoolean()).toList();
    }

    @Override
    final List<String> required() {
        return List.of(); // a lease from before the challenge counts too
    }

    /** Requires an even distribution, because a share gives up parts until it has one. */
    @Override
    public final List<String> missing() {
        int[] counts = new int[size()];
        holds().forEach(hold -> counts[hold.instance() - 1]++);
        IntSummaryStatistics held = Arrays.stream(counts).summaryStatistics();
        int wanted = context.deployment().recipe() == Recipe.SHARE ? ShareFleet.PARTS.size() : size();
        return held.getSum() == wanted && held.getMax() - held.getMin() <= 1
                ? List.of()
                : List.of("the instances hold " + Arrays.toString(counts) + " of " + wanted + " leases");
    }
}
