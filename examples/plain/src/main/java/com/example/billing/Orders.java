package com.example.billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.WorkQueue;
import java.time.Duration;
import java.util.Optional;

/** A queue of orders. Each order is processed by one instance at a time. */
final class Orders {
    private Orders() {}

    static void submit(ElectionSession session) throws InterruptedException {
        // snippet: queue-add
        session.queue("/orders").add("order-17", "3 chairs".getBytes(UTF_8));
        // end snippet
    }

    /** Processes orders until the thread is interrupted. */
    static void process(ElectionSession session, Ledger ledger) throws InterruptedException {
        // snippet: queue-take
        WorkQueue orders = session.queue("/orders");
        while (true) {
            Optional<WorkQueue.Item> next = orders.take(Duration.ofMinutes(1));
            if (next.isEmpty()) {
                continue;
            }
            try (WorkQueue.Item order = next.get()) { // an item that is not done returns to the queue
                if (ledger.isReachable()) {
                    ledger.write(order.id(), new String(order.content(), UTF_8), order.fencingToken());
                    order.done();
                } else {
                    order.retryAfter(Duration.ofSeconds(10L * order.deliveries()));
                }
            }
        }
        // end snippet
    }
}
