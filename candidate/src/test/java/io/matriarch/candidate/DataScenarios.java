package io.matriarch.candidate;

import static io.matriarch.candidate.FaultTrial.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.queue.QueueClaim;
import io.matriarch.candidate.internal.queue.QueueInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.apache.zookeeper.KeeperException;

/** Fault scenarios for the recipes that write the user's data. */
final class DataScenarios {
    private static final byte[] CONTENT = {1, 2, 3};

    private DataScenarios() {}

    static void counter(FaultTrial trial) throws Exception {
        Counter victim = trial.victim.counter(trial.root);
        Future<Long> rival =
                trial.inBackground(() -> trial.rival.counter(trial.root).add(100));
        // Each addition has its own decimal digit.
        boolean isFirstDone = trial.attempt(() -> victim.add(1)).isPresent();
        boolean isSecondDone = trial.attempt(() -> victim.add(10)).isPresent();
        rival.get();
        long sum = trial.retry(victim::get);
        assertThat(sum % 10).isBetween(isFirstDone ? 1L : 0L, 1L);
        assertThat(sum / 10 % 10).isBetween(isSecondDone ? 1L : 0L, 1L);
        assertThat(sum / 100).isEqualTo(1);
    }

    /** The rival consumes each item at once, so that the victim cannot find the item after a lost reply. */
    static void queueProducer(FaultTrial trial) throws Exception {
        WorkQueue victim = trial.victim.queue(trial.root);
        List<String> consumed = new CopyOnWriteArrayList<>();
        Future<?> consumer = trial.inBackground(() -> {
            WorkQueue rival = trial.rival.queue(trial.root);
            while (!consumed.contains("end")) {
                WorkQueue.Item item = rival.take(TIMEOUT).orElseThrow();
                consumed.add(item.id());
                trial.check(item.done(), "the rival keeps its claim");
            }
            return true;
        });
        List<String> confirmed = new ArrayList<>();
        for (String id : List.of("a", "b")) {
            trial.attempt(() -> {
                victim.add(id, CONTENT);
                return confirmed.add(id);
            });
        }
        trial.retry(() -> trial.victim.counter(trial.root + "/flush").get()); // ordered after an interrupted add
        trial.rival.queue(trial.root).add("end", CONTENT);
        consumer.get();
        assertThat(consumed).doesNotHaveDuplicates().containsAll(confirmed).isSorted();

        trial.rival.queue(trial.root).add("cancelled", CONTENT);
        Optional<Integer> removed = trial.attempt(() -> victim.remove("cancelled"));
        assertThat(removed.orElse(1)).isEqualTo(1);
        trial.retry(() -> victim.remove("cancelled"));
    }

    /** The victim returns one item while the rival waits for it, and completes another. */
    static void queueConsumer(FaultTrial trial) throws Exception {
        WorkQueue victim = trial.victim.queue(trial.root);
        WorkQueue rival = trial.rival.queue(trial.root);
        assertThat(trial.retry(() -> victim.take(Duration.ofMillis(50)))).isEmpty();
        rival.add("returned", CONTENT);
        WorkQueue.Item first = trial.retry(() -> victim.take(TIMEOUT)).orElseThrow();
        assertThat(first.content()).isEqualTo(CONTENT);
        Future<WorkQueue.Item> waiting =
                trial.inBackground(() -> rival.take(TIMEOUT).orElseThrow());
        trial.close(first);
        WorkQueue.Item second = waiting.get();
        assertThat(second.fencingToken()).isGreaterThan(first.fencingToken());

        rival.add("completed", CONTENT);
        boolean isDone = false;
        while (!isDone && trial.children(trial.root + "/items") == 2) {
            assertThat(trial.isOverdue()).as("the item is stranded").isFalse();
            Optional<WorkQueue.Item> third = trial.retry(() -> victim.take(Duration.ofMillis(500)));
            if (third.isPresent()) {
                assertThat(third.get().id()).as("an item has one holder").isEqualTo("completed");
                isDone = trial.retry(third.get()::done);
                trial.check(isDone || trial.faults.hasExpired(), "a claim lasts as long as its session");
                trial.close(third.get());
            }
        }
        trial.until("only the rival's claim is left", () -> trial.children(trial.root + "/taken") <= 1);
        assertThat(second.done()).as("nobody removed the rival's claim").isTrue();
    }

    /** Long ids make the head and each bucket hold two items, so that the victim opens a bucket and moves items. */
    static void queueBacklog(FaultTrial trial) throws Exception {
        String padding = "x".repeat(44_000);
        WorkQueue victim = trial.victim.queue(trial.root);
        WorkQueue rival = trial.rival.queue(trial.root);
        rival.add("1" + padding, CONTENT);
        rival.add("2" + padding, CONTENT);
        boolean isAdded = trial.attempt(() -> {
                    victim.add("3" + padding, CONTENT);
                    return true;
                })
                .isPresent();
        trial.close(trial.retry(() -> victim.take(TIMEOUT)).orElseThrow());
        List<Character> consumed = new ArrayList<>();
        while (rival.size() > 0 || trial.children(trial.root + "/items") > 0 || (isAdded && consumed.size() < 3)) {
            Optional<WorkQueue.Item> item = rival.take(Duration.ofMillis(500));
            if (item.isPresent() && item.get().done()) {
                consumed.add(item.get().id().charAt(0));
            }
            assertThat(trial.isOverdue()).as("consumed only %s", consumed).isFalse();
        }
        assertThat(consumed).doesNotHaveDuplicates().contains('1', '2');
    }

    /** The victim moves an item to the overflow and returns it, and completes a second one there. */
    static void queueOverflow(FaultTrial trial) throws Exception {
        WorkQueue rival = trial.rival.queue(trial.root);
        rival.add("returned", CONTENT);
        Optional<QueueClaim> first = claimInOverflow(trial);
        first.ifPresent(claim -> claim.release(0));
        WorkQueue.Item second = rival.take(TIMEOUT).orElseThrow();
        assertThat(second.content()).isEqualTo(CONTENT);
        if (first.isPresent()) {
            assertThat(second.deliveries()).isEqualTo(2);
            assertThat(second.fencingToken()).isGreaterThan(first.get().fencingToken());
        }
        assertThat(second.done()).isTrue();

        rival.add("completed", CONTENT);
        Optional<QueueClaim> third = claimInOverflow(trial);
        if (third.isPresent() && trial.retry(third.get()::complete)) {
            assertThat(rival.take(Duration.ZERO)).isEmpty();
        } else {
            trial.check(third.isEmpty() || trial.faults.hasExpired(), "a claim lasts as long as its session");
        }
        trial.until("the item is done", () -> {
            Optional<WorkQueue.Item> left = rival.take(Duration.ZERO);
            return (left.isEmpty() || left.get().done())
                    && trial.children(trial.root + "/overflow") + trial.children(trial.root + "/items") == 0;
        });
    }

    /** Claims the only item as a consumer does when the head is full. Empty after an interrupt or a session expiry. */
    private static Optional<QueueClaim> claimInOverflow(FaultTrial trial) throws Exception {
        String name = new BlockingRequests(Internals.of(trial.rival))
                .children(QueueInternals.itemsPath(trial.root))
                .get(0);
        return trial.attempt(() -> QueueInternals.claimInOverflow(Internals.of(trial.victim), trial.root, name))
                .flatMap(claim -> claim);
    }

    static void keptZnode(FaultTrial trial) throws Exception {
        String path = trial.root + "/a/kept";
        KeptZnode victim = trial.victim.keep(path, new byte[] {1});
        awaitContent(trial, path, 1);
        victim.publish(new byte[] {2});
        awaitContent(trial, path, 2);
        try {
            trial.observer.delete(path, -1);
        } catch (KeeperException.NoNodeException e) {
            trial.check(trial.faults.hasExpired(), "the znode stays as long as its session");
        }
        awaitContent(trial, path, 2);
        KeptZnode rival = trial.rival.keep(path, new byte[] {3});
        trial.close(victim);
        awaitContent(trial, path, 3);
        long created = trial.observer.exists(path, false).getCzxid();
        trial.retry(() -> trial.victim.counter(trial.root + "/flush").get());
        assertThat(trial.observer.exists(path, false).getCzxid())
                .as("the rival's znode is left alone")
                .isEqualTo(created);
        rival.close();
    }

    private static void awaitContent(FaultTrial trial, String path, int content) throws Exception {
        trial.until("the content is " + content, () -> {
            try {
                return trial.observer.getData(path, false, null)[0] == content;
            } catch (KeeperException.NoNodeException e) {
                return false;
            }
        });
    }
}
