package io.matriarch.bench.soak.recipes;

import java.util.List;

/** Candidates that run a task while they lead. In a roll call, each leads in turn. */
final class ElectionFleet extends Fleet {
    private static final String WORK = "work as leader";

    ElectionFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        String ownWork = by(WORK, instance.number());
        instance.session()
                .candidacy(path)
                .whileLeading(leadership -> {
                    granted("the election", instance, leadership);
                    while (leadership.isCurrent() && !shouldYield(ownWork)) {
                        recordIfConfirmed(leadership, WORK, ownWork);
                        pause(500);
                    }
                })
                .start();
    }

    @Override
    List<String> required() {
        return isRollCall() ? byEach(WORK) : List.of(WORK);
    }
}
