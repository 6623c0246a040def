package io.matriarch.sim.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.client.Request;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkloadTest {
    /** The liveness check expects every server to hold the tree once the bulk clients have deleted their znodes. */
    @Test
    void candidateZnodesOfALongSessionAreBounded() {
        int most = 0;
        for (int seed = 1; seed <= 20; seed++) {
            Workload workload = new Workload(SimClient.FIRST, new RandomSource(seed), false);
            Set<String> existing = new HashSet<>();
            for (int i = 0; i < 5_000; i++) {
                Request request = workload.next(key -> 0).get(0);
                if (request instanceof Request.Create create && create.path().startsWith(Workload.CANDIDATES + "/")) {
                    existing.add(create.path() + i);
                    workload.created(create.path() + i);
                } else if (request instanceof Request.Delete delete) {
                    existing.remove(delete.path());
                }
                most = Math.max(most, existing.size());
            }
        }
        assertThat(most).isBetween(1, 32);
    }
}
