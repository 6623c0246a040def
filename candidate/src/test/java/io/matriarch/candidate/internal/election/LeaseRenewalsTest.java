package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Internals;
import io.matriarch.candidate.TwoSessions;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
@VerifyTier
class LeaseRenewalsTest extends TwoSessions {
    @Test
    void deletedZnode_endsOnlyItsOwnLease() throws Exception {
        CompletableFuture<Code> present = new CompletableFuture<>();
        CompletableFuture<Code> missing = new CompletableFuture<>();
        ZooKeeper client = new BlockingRequests(Internals.of(one)).client();
        Internals.of(one).execute(() -> {
            LeaseRenewals.of(Internals.of(one)).confirm(client, "/missing", missing::complete);
            LeaseRenewals.of(Internals.of(one)).confirm(client, "/zookeeper", present::complete);
        });
        assertThat(List.of(missing.get(), present.get())).containsExactly(Code.NONODE, Code.OK);
    }
}
