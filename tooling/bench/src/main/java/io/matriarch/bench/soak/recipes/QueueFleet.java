package io.matriarch.bench.soak.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.WorkQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Instances that each add and take items. A new item of every instance must be delivered. In a roll call, every instance must also take
 * one, and all items that were acknowledged before must have been processed.
 */
final class QueueFleet extends Fleet {
    private static final String DELIVERY = "delivery of an item added";
    private static final String TAKE = "item taken";

    private final AtomicLong lastId = new AtomicLong();
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private final Set<Long> processed = ConcurrentHashMap.newKeySet();
    private volatile long lastIdBeforeChallenge;

    QueueFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        WorkQueue queue = instance.session().queue(path);
        repeat(instance, () -> {
            long id = lastId.incrementAndGet();
            queue.add(Long.toString(id), Integer.toString(instance.number()).getBytes(UTF_8));
            acknowledged.add(id);
            // A producer that hurried while no consumer works would only add load.
            Thread.sleep(acknowledged.size() - processed.size() > size() ? 400 : 0);
            pause(1000);
        });
        repeat(instance, () -> consume(instance, queue));
    }

    private void consume(Instance instance, WorkQueue queue) throws InterruptedException {
        String ownTake = by(TAKE, instance.number());
        try (WorkQueue.Item item = queue.take(FOREVER).orElseThrow()) {
            long id = Long.parseLong(item.id());
            safety.leases.fenced("the deliveries to " + instance, item.fencingToken());
            record(ownTake);
            if (id > lastIdBeforeChallenge) {
                record(by(DELIVERY, Integer.parseInt(new String(item.content(), UTF_8))));
            }
            pause(300);
            if (!maybeOutlastFault()) { // otherwise the item returns to the queue, and must be delivered again
                processed.add(id);
                item.done();
            }
        }
        while (shouldYield(ownTake) && !hasAll(byEach(TAKE))) {
            pause(100);
        }
    }

    @Override
    public synchronized void challenge(boolean isRollCall) {
        lastIdBeforeChallenge = lastId.get();
        super.challenge(isRollCall);
    }

    @Override
    List<String> required() {
        Stream<String> takes = isRollCall() ? byEach(TAKE).stream() : Stream.empty();
        return Stream.concat(byEach(DELIVERY).stream(), takes).toList();
    }

    @Override
    public List<String> missing() throws InterruptedException {
        List<String> missing = new ArrayList<>(super.missing());
        if (isRollCall() && !safety.isDataLossExcused()) {
            acknowledged.stream()
                    .filter(id -> id <= lastIdBeforeChallenge && !processed.contains(id))
                    .limit(3)
                    .forEach(id -> missing.add("the acknowledged item " + id + " was not processed"));
        }
        return missing;
    }

    @Override
    boolean holdsData(String kind) {
        return kind.isEmpty() || kind.startsWith("items");
    }
}
