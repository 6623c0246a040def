package io.matriarch.bench.soak.recipes;

import io.matriarch.candidate.Counter;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Instances that add 1 to a counter. Each sum must be returned once, and no addition may be applied twice. */
final class CounterFleet extends Fleet {
    private static final String ADDITION = "addition";

    private final AtomicLong calls = new AtomicLong();

    CounterFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        Counter counter = instance.session().counter(path);
        repeat(instance, () -> {
            calls.incrementAndGet();
            long sum = counter.add(1);
            safety.once("the counter returned " + sum);
            if (sum > calls.get()) {
                safety.violated("the counter is at " + sum + " after " + calls + " additions");
            }
            record(by(ADDITION, instance.number()));
            pause(800);
        });
    }

    @Override
    List<String> required() {
        return byEach(ADDITION);
    }
}
