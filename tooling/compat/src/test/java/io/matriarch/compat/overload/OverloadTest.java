package io.matriarch.compat.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The short run of the overload generator. It has deadlines for liveness, but no bound for latency. */
@VerifyTier
class OverloadTest {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @Test
    void oneServerServesBystandersUnderOverload() throws Exception {
        assertThat(run(1, 9, 7, 34)).contains("tree full", "setWatches cut off");
    }

    @Test
    void threeServersServeBystandersUnderOverload() throws Exception {
        assertThat(run(3, 23)).contains("tree full", "follower restarted");
    }

    /** Returns the situations that the seeds reached. */
    private static Set<String> run(int count, long... seeds) throws Exception {
        Path directory = Path.of("target", "compat", "OverloadTest", "servers-" + count);
        Set<String> reached = new TreeSet<>();
        try (SmallHeapServers servers =
                new SmallHeapServers(directory, Flavor.MATRIARCH, count, List.of("-XX:TieredStopAtLevel=1"))) {
            for (long seed : seeds) {
                SeedResult result = new Trial(Scenario.of(seed), servers, DEADLINE).run();
                assertThat(result.describe(Outcome.Status.FAILED))
                        .as("%s, with logs in %s", result, directory)
                        .isEmpty();
                reached.addAll(result.limits().keySet());
            }
        }
        return reached;
    }
}
