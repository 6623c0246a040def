package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.DeleteTxn;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The deletion of containers that never had a child (CLIENT-9.5). */
class ZnodeReaperTest {
    @Test
    void aScanThatReachesItsMemoryLimitIsRepeatedBeforeTheNextCheck() {
        PeerFixture server = PeerFixture.standalone(new MemoryDisk())
                .with(ZnodeConfig.DEFAULT.withRemoval(new ZnodeConfig.Removal(5000, 60_000, 1)));
        var client = server.client().connects(2000);
        for (int i = 1; i <= 30; i++) {
            String path = "/" + "c".repeat(50_000) + i;
            client.asks(
                    i,
                    new Request.Create(OpCode.CREATE_CONTAINER, path, Bytes.EMPTY, Acl.OPEN, 4, Request.Create.NO_TTL));
        }

        server.afterMillis(5000);
        IntStream.range(0, 50).forEach(i -> server.afterMillis(1));
        assertThat(server.peer().tree().unusedContainers(Long.MAX_VALUE).count())
                .isBetween(10L, 25L);

        IntStream.range(0, 500).forEach(i -> server.afterMillis(1));
        assertThat(server.peer().tree().unusedContainers(Long.MAX_VALUE).count())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "250, 1"})
    void anUnusedContainerIsDeletedOnlyAfterAConfiguredAge(long neverUsedMillis, int deletions) {
        PeerFixture server = PeerFixture.standalone(new MemoryDisk())
                .with(ZnodeConfig.DEFAULT.withRemoval(new ZnodeConfig.Removal(100, 6000, neverUsedMillis)));
        server.client()
                .connects(2000)
                .asks(
                        1,
                        new Request.Create(
                                OpCode.CREATE_CONTAINER, "/c", Bytes.EMPTY, Acl.OPEN, 4, Request.Create.NO_TTL));
        assertThat(server.forget().afterMillis(250).logged()).isEmpty();
        assertThat(server.afterMillis(250).logged())
                .hasSize(deletions)
                .allMatch(txn -> txn.body() instanceof DeleteTxn);
    }
}
