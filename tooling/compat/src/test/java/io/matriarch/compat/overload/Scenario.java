package io.matriarch.compat.overload;

import java.util.ArrayList;
import java.util.List;

/**
 * Everything that a seed determines. It is the same for both implementations and for any number of servers.
 *
 * @param fillsDuringLoad whether the tree grows while the workloads run, instead of before
 * @param placement the server of all workloads, where 0 is the leader, or {@link #SPREAD}
 * @param loadMillis the minimum duration of the load
 */
record Scenario(
        long seed,
        TreeFilling filling,
        boolean fillsDuringLoad,
        List<Workload> workloads,
        int placement,
        Restart restart,
        int loadMillis) {
    static final int SPREAD = 2;

    /** When a follower without clients is killed. It starts again during the load. */
    enum Restart {
        NEVER,
        BEFORE_FILLING,
        AFTER_FILLING
    }

    static Scenario of(long seed) {
        Choices choices = new Choices(seed);
        TreeFilling filling = TreeFilling.draw(choices);
        List<Workload> workloads = new ArrayList<>();
        workloads.add(JavaWatcher.draw(choices));
        for (int left = 1 + choices.below(choices.oneIn(5) ? 6 : 3); left > 0; left--) {
            workloads.add(workload(choices));
        }
        return new Scenario(
                seed,
                filling,
                choices.oneIn(5),
                List.copyOf(workloads),
                choices.below(3),
                choices.oneIn(6) ? choices.of(Restart.values()) : Restart.NEVER,
                choices.oneIn(8) ? 2500 : 500);
    }

    /** The watch events of all bursts, which run at the same time. */
    int burstEvents() {
        return workloads.stream()
                .mapToInt(workload -> workload instanceof EventBurst burst ? burst.events() : 0)
                .sum();
    }

    private static Workload workload(Choices choices) {
        return switch (choices.below(15)) {
            case 0, 1, 2 -> ReadPipelines.draw(choices, Pace.HEALTHY);
            case 3, 4 -> ReadPipelines.draw(choices, Pace.SLOW);
            case 5 -> ReadPipelines.draw(choices, Pace.STALLED);
            case 6, 7 -> WritePipelines.draw(choices);
            case 8, 9, 10 -> EventBurst.draw(choices);
            case 11 -> SlowSenders.draw(choices);
            case 12 -> ChangingZnode.draw(choices);
            case 13 -> ManyConnections.draw(choices);
            default -> MixedOperations.draw(choices);
        };
    }
}
