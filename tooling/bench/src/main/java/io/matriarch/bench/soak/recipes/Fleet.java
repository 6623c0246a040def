package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Operator;
import io.matriarch.candidate.Leadership;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.zookeeper.KeeperException;

/**
 * The instances of one deployment, which keep using their recipe as an application would. They work slowly, to keep the load light, and
 * hurry while a challenge lacks evidence. Thread-safe.
 */
abstract class Fleet implements ProgressChecker.Subject, AutoCloseable {
    /** The timeout of blocking calls. It outlasts every trial, because a new call could hide that the former one was stuck. */
    static final Duration FOREVER = Duration.ofHours(1);

    private static final long HURRY_MILLIS = 40;

    /** The surroundings of a fleet. */
    record Context(
            Deployment deployment,
            String servers,
            Duration timeout,
            boolean rejoinsAfterDataLoss,
            Operator operator,
            Random random,
            Consumer<String> log) {}

    /** One round of an instance's work. */
    interface Work {
        void run() throws InterruptedException;
    }

    final Context context;
    final String path;
    final SafetyChecker safety = new SafetyChecker();
    final List<Instance> instances = new CopyOnWriteArrayList<>();

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Set<String> evidence = new HashSet<>();
    private long challengedNanos = System.nanoTime();
    private boolean isRollCall;
    private boolean isFaultActive;
    private volatile boolean isClosed;

    Fleet(Context context) {
        this.context = context;
        this.path = context.deployment().path();
    }

    /** Starts to use the recipe on this instance. */
    abstract void start(Instance instance);

    /** Returns the evidence that a challenge requires. */
    abstract List<String> required();

    /** Returns whether deleting this kind of znode destroys the recipe's data. The empty kind is the whole path. */
    boolean holdsData(String kind) {
        return kind.isEmpty();
    }

    void start() {
        for (int number = 1; number <= size(); number++) {
            Instance instance = new Instance(
                    number, context.servers(), context.timeout(), context.rejoinsAfterDataLoss(), context.log());
            instances.add(instance);
            start(instance);
        }
    }

    final boolean isClosed() {
        return isClosed;
    }

    final int size() {
        return context.deployment().instances();
    }

    /** Announces a fault of the servers. It lasts until the next challenge. */
    final synchronized void faultStarts() {
        isFaultActive = true;
    }

    @Override
    public synchronized void challenge(boolean isRollCall) {
        this.isRollCall = isRollCall;
        isFaultActive = false;
        challengedNanos = System.nanoTime();
        evidence.clear();
        notifyAll();
    }

    @Override
    public List<String> missing() throws InterruptedException {
        return lacking().stream().map(what -> "no " + what).toList();
    }

    private synchronized List<String> lacking() {
        return required().stream().filter(what -> !evidence.contains(what)).toList();
    }

    @Override
    public final List<Health> health() {
        return instances.stream().map(Instance::health).toList();
    }

    @Override
    public final void logState() throws InterruptedException {
        for (Thread thread : threads) {
            context.log().accept(thread.getName() + " is at " + Arrays.toString(thread.getStackTrace()));
        }
        context.log().accept(health().toString());
        try {
            context.log().accept("znodes: " + context.operator().descendants(path));
        } catch (KeeperException e) {
            context.log().accept("cannot list the znodes: " + e.getMessage());
        }
    }

    final synchronized void record(String what) {
        evidence.add(what);
    }

    /** Records work under a lease, if the servers have confirmed that lease since the challenge. */
    final synchronized void recordIfConfirmed(Leadership leadership, String... work) {
        // A lease lasts for half a session timeout from when its confirmation was sent.
        long confirmedNanos = System.nanoTime()
                + leadership.remaining().minus(context.timeout().dividedBy(2)).toNanos();
        if (leadership.isCurrent() && confirmedNanos - challengedNanos >= 0) {
            evidence.addAll(List.of(work));
        }
    }

    final void granted(String resource, Instance instance, Leadership leadership) {
        safety.granted(resource, instance, 1, leadership.fencingToken(), leadership::isCurrent);
    }

    final synchronized boolean isRollCall() {
        return isRollCall;
    }

    /** Returns whether a roll call has this evidence but lacks other evidence, so that the instance should let the next one work. */
    final synchronized boolean shouldYield(String what) {
        return isRollCall && evidence.contains(what) && !lacking().isEmpty();
    }

    final synchronized boolean hasAll(List<String> wanted) {
        return evidence.containsAll(wanted);
    }

    /** Returns one piece of evidence for each instance. */
    final List<String> byEach(String what) {
        return IntStream.rangeClosed(1, size()).mapToObj(n -> by(what, n)).toList();
    }

    static String by(String what, int instance) {
        return what + " by instance " + instance;
    }

    /** Waits for about this long, but only briefly while a challenge lacks evidence. */
    final synchronized void pause(long millis) throws InterruptedException {
        long start = System.nanoTime();
        long slowMillis = millis / 2 + context.random().nextLong(millis);
        while (true) {
            long left = (lacking().isEmpty() ? slowMillis : HURRY_MILLIS)
                    - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
            if (left <= 0) {
                return;
            }
            wait(left);
        }
    }

    /** In half of the calls during a fault of the servers, waits until the fault has ended. Returns whether it waited. */
    final synchronized boolean maybeOutlastFault() throws InterruptedException {
        if (!isFaultActive || context.random().nextBoolean()) {
            return false;
        }
        while (isFaultActive) {
            wait();
        }
        return true;
    }

    /** Repeats the work on a new thread until the fleet is closed. A rejected call is tried again, as an application would. */
    final void repeat(Instance instance, Work work) {
        Thread thread = new Thread(() -> runUntilClosed(instance, work), context.deployment() + " " + instance);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void runUntilClosed(Instance instance, Work work) {
        try {
            while (!isClosed) {
                try {
                    work.run();
                } catch (IllegalStateException rejected) {
                    context.log().accept(instance + " catches " + rejected);
                    Thread.sleep(500);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            safety.violated(instance + " got the undocumented exception " + e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        threads.forEach(Thread::interrupt);
        instances.forEach(Instance::close);
    }
}
