package io.matriarch.sim.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

class BulkWorkloadTest {
    @Test
    void theCleanUpContinuesAfterItsOwnLastDeletion() {
        BulkWorkload workload = new BulkWorkload(1, BulkWorkload.Role.WRITER, new RandomSource(1));
        List<Request> all = workload.cleanUp();

        workload.deleted(all.get(0));
        // A create may have followed this earlier request.
        workload.deleted(new Request.Delete(((Request.Delete) all.get(1)).path(), -1));

        assertThat(workload.cleanUp()).isEqualTo(all.subList(1, all.size()));
    }
}
