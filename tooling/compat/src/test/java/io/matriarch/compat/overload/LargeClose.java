package io.matriarch.compat.overload;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of a session that owns the whole filling. One transaction deletes its ephemeral znodes. It may block the bystanders beyond the
 * latency bound, but then no longer than on ZooKeeper.
 *
 * <p>There can be several hundred thousand such znodes. The generator closes that session alone. If bystanders wait more than 2 s, it at
 * once repeats the transaction on ZooKeeper, with the same number of znodes, a 1 GB heap and a higher {@code jute.maxbuffer}. The seed
 * fails if Matriarch blocked for longer. It is {@code STARVED} if ZooKeeper does not complete the transaction. This comparison needs no
 * {@code --control}.
 *
 * @param blockedMillis the bystanders' highest latency during the transaction
 * @param control the same transaction on ZooKeeper; null if it was not run
 */
record LargeClose(int znodes, long blockedMillis, @Nullable SeedResult control) {
    static final String PHASE = "large closeSession";

    /** Runs the control. It cannot be the seed itself, because only Matriarch's tree limit determines the number of znodes. */
    LargeClose withControl(Scenario scenario, Path directory, int serverCount, Duration deadline)
            throws IOException, InterruptedException {
        Scenario closeOnly = new Scenario(
                scenario.seed(),
                scenario.filling().withZnodes(znodes),
                false,
                List.of(),
                scenario.placement(),
                Scenario.Restart.NEVER,
                scenario.loadMillis());
        try (SmallHeapServers servers = SmallHeapServers.forLargeClose(directory, serverCount)) {
            return new LargeClose(znodes, blockedMillis, new Trial(closeOnly, servers, deadline).run());
        }
    }

    /** Compares a late transaction with the control. Starvation on either side never decides the comparison. */
    Verdict judge(SeedResult.Timing timing) {
        LargeClose other = completedControl();
        if (control == null || other == null) {
            return Verdict.INCONCLUSIVE;
        }
        if (blockedMillis <= control.timing().withoutStarvation(other.blockedMillis)) {
            return Verdict.OK;
        }
        long boundMillis = Math.max(SeedResult.Timing.BOUND_MILLIS, other.blockedMillis);
        return timing.withoutStarvation(blockedMillis) > boundMillis ? Verdict.FAILED : Verdict.INCONCLUSIVE;
    }

    String describe() {
        LargeClose other = completedControl();
        return "closeSession of " + znodes + " znodes blocked for " + blockedMillis + " ms"
                + (other != null ? ", on ZooKeeper for " + other.blockedMillis + " ms" : "")
                + (other == null && control != null ? ", and ZooKeeper did not complete it" : "");
    }

    private @Nullable LargeClose completedControl() {
        LargeClose other =
                control == null || !control.describe(Outcome.Status.FAILED).isEmpty() ? null : control.largeClose();
        return other != null && other.znodes == znodes ? other : null;
    }
}
