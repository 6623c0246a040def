package io.matriarch.bench.soak.recipes;

import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Instances of a frequent job. In a roll call, each instance that has had a run restarts its job, so that the next one leads. */
final class JobFleet extends Fleet {
    private static final String RUN = "run";
    private static final Schedule SCHEDULE = Schedule.every(Duration.ofMillis(300));

    JobFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        String ownRun = by(RUN, instance.number());
        repeat(instance, () -> {
            AtomicBoolean hasRun = new AtomicBoolean();
            ScheduledJob job = instance.session().job(path, SCHEDULE).start((due, leadership) -> {
                granted("the job", instance, leadership);
                safety.once("the run for " + due + " started");
                record(RUN);
                record(ownRun);
                hasRun.set(true);
            });
            while (!hasRun.get() || !shouldYield(ownRun)) {
                pause(1000);
            }
            job.close();
        });
    }

    @Override
    List<String> required() {
        return isRollCall() ? byEach(RUN) : List.of(RUN);
    }

    @Override
    boolean holdsData(String kind) {
        return kind.isEmpty() || kind.equals("runs");
    }
}
