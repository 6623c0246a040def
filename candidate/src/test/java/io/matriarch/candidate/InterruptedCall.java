package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The blocking calls of the library, in each state that makes them send other requests. */
enum InterruptedCall {
    TAKE,
    TAKE_AGAIN,
    TAKE_FROM_BACKLOG_INTO_OVERFLOW,
    TAKE_FROM_EMPTY_QUEUE,
    ADD,
    DONE,
    REMOVE,
    READS,
    COUNTER,
    LOCK,
    HELD_LOCK,
    READ_LOCK,
    MULTI_LOCK,
    SEMAPHORE,
    FULL_SEMAPHORE,
    ENTER_BARRIER,
    ENTER_INCOMPLETE_BARRIER,
    LEAVE_BARRIER,
    ELECTION,
    TREE_WATCH;

    private static final Duration LONG = Duration.ofSeconds(30);

    /** The timeout of a call that cannot succeed. */
    private static final Duration SHORT = Duration.ofMillis(250);

    /** A queue's head holds two such ids, and five claims on them. */
    private static final String LONG_ID = "x".repeat(50_000);

    void run(InterruptTrial trial) throws Exception {
        ElectionSession victim = trial.victim();
        ElectionSession rival = trial.rival();
        String root = trial.root();
        switch (this) {
            case TAKE -> take(trial, "item", 0);
            case TAKE_AGAIN -> take(trial, "item", 1);
            case TAKE_FROM_BACKLOG_INTO_OVERFLOW -> takeIntoOverflow(trial);
            case TAKE_FROM_EMPTY_QUEUE -> {
                rival.queue(root).add("item", new byte[0]); // a consumer waits in line only once the queue exists
                rival.queue(root).remove("item");
                trial.acquire(() -> victim.queue(root).take(SHORT));
            }
            case ADD -> add(trial);
            case DONE -> done(trial);
            case REMOVE -> {
                rival.queue(root).add("item", new byte[0]);
                trial.call(() -> victim.queue(root).remove("item"));
            }
            case READS ->
                trial.call(() ->
                        List.of(victim.queue(root).size(), victim.counter(root).get(), victim.jobRuns(root)));
            case COUNTER -> {
                long added = trial.call(() -> victim.counter(root).add(1)).orElse(0L);
                assertThat(victim.counter(root).add(1)).isBetween(added + 1, 2L);
            }
            case LOCK -> trial.acquire(() -> Optional.of(victim.lock(root).acquire()));
            case HELD_LOCK -> {
                HeldLock held = rival.lock(root).acquire();
                trial.acquire(() -> victim.lock(root).tryAcquire(SHORT));
                held.close();
            }
            case READ_LOCK ->
                trial.acquire(() -> victim.readWriteLock(root).readLock().tryAcquire(LONG));
            case MULTI_LOCK ->
                trial.acquire(() ->
                        victim.multiLock(List.of(root + "/a", root + "/b")).tryAcquire(LONG));
            case SEMAPHORE -> trial.acquire(() -> victim.semaphore(root, 1).tryAcquire(LONG));
            case FULL_SEMAPHORE -> {
                HeldLock held = rival.semaphore(root, 1).tryAcquire(LONG).orElseThrow();
                trial.acquire(() -> victim.semaphore(root, 1).tryAcquire(SHORT));
                held.close();
            }
            case ENTER_BARRIER -> {
                Barrier party = victim.barrier(root, 1);
                if (trial.call(() -> party.enter(LONG)).isPresent()) {
                    assertThat(party.leave(LONG)).isTrue();
                }
            }
            case ENTER_INCOMPLETE_BARRIER ->
                trial.call(() -> victim.barrier(root, 2).enter(SHORT));
            case LEAVE_BARRIER -> {
                Barrier party = victim.barrier(root, 1);
                assertThat(party.enter(LONG)).isTrue();
                trial.call(() -> party.leave(LONG));
            }
            case ELECTION -> election(trial);
            case TREE_WATCH ->
                trial.call(() -> {
                    try (TreeWatch watch = victim.watchTree(root, event -> {})) {
                        return watch.awaitComplete(LONG);
                    }
                });
        }
    }

    /** A delivery that is counted wrongly delays the item's next retry, and makes an application give up on the item. */
    private static void take(InterruptTrial trial, String id, int earlierDeliveries) throws Exception {
        WorkQueue queue = trial.rival().queue(trial.root());
        queue.add(id, new byte[] {7});
        for (int i = 0; i < earlierDeliveries; i++) {
            queue.take(LONG).orElseThrow().close();
        }
        boolean isDelivered =
                trial.acquire(() -> trial.victim().queue(trial.root()).take(LONG));

        WorkQueue.Item item = queue.take(LONG).orElseThrow();
        assertThat(item.deliveries()).as("deliveries").isEqualTo(earlierDeliveries + (isDelivered ? 2 : 1));
        assertThat(item.content()).containsExactly(7);
        assertThat(item.done()).isTrue();
    }

    private static void takeIntoOverflow(InterruptTrial trial) throws Exception {
        WorkQueue queue = trial.rival().queue(trial.root());
        List<WorkQueue.Item> held = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            queue.add(LONG_ID, new byte[0]);
            held.add(queue.take(LONG).orElseThrow());
        }
        take(trial, LONG_ID, 0);
        for (WorkQueue.Item item : held) {
            assertThat(item.done()).isTrue();
        }
        assertThat(queue.take(Duration.ZERO)).isEmpty();
    }

    private static void add(InterruptTrial trial) throws Exception {
        WorkQueue queue = trial.victim().queue(trial.root());
        Optional<Long> added = trial.call(() -> {
            queue.add("item", new byte[0]);
            return 1L;
        });
        assertThat(queue.size()).isBetween(added.orElse(0L), 1L);
    }

    private static void done(InterruptTrial trial) throws Exception {
        WorkQueue queue = trial.victim().queue(trial.root());
        queue.add("item", new byte[0]);
        try (WorkQueue.Item item = queue.take(LONG).orElseThrow()) {
            trial.call(item::done);
        }
    }

    private static void election(InterruptTrial trial) throws Exception {
        trial.call(() -> {
            try (Candidacy candidacy = trial.victim().candidacy(trial.root()).start()) {
                try {
                    return candidacy.awaitLeadership(LONG).isPresent();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt(); // so that close does not wait
                    return false;
                }
            }
        });
    }
}
