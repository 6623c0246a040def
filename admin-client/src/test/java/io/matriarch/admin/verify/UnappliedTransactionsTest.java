package io.matriarch.admin.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.LogEntry;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class UnappliedTransactionsTest {
    private final UnappliedTransactions backlog = new UnappliedTransactions(100);

    @Test
    void fullQueue_blocksTheProducer() throws Exception {
        assertThat(backlog.put(entry(1, 100), never())).isTrue();
        CompletableFuture<Boolean> second = Background.supply(() -> put(2));
        assertThatThrownBy(() -> second.get(50, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(backlog.take(System.nanoTime()).zxid()).isEqualTo(new Zxid(1));
        assertThat(second.get()).isTrue();
        assertThat(backlog.take(System.nanoTime()).zxid()).isEqualTo(new Zxid(2));
    }

    @Test
    void queueThatStaysFull_refusesTheEntry() throws Exception {
        assertThat(backlog.put(entry(1, 100), System.nanoTime())).isTrue();
        assertThat(backlog.put(entry(2, 1), System.nanoTime())).isFalse();
        assertThat(backlog.take(System.nanoTime())).isNotNull();
        assertThat(backlog.take(System.nanoTime())).isNull();
    }

    @Test
    void closedConsumer_unblocksTheProducer() throws InterruptedException, ExecutionException {
        backlog.put(entry(1, 100), never());
        CompletableFuture<Boolean> second = Background.supply(() -> put(2));
        backlog.leave();
        assertThat(second.get()).isFalse();
    }

    @Test
    void queuedTransactions_areDeliveredBeforeTheEnd() throws Exception {
        backlog.put(entry(1, 1), never());
        backlog.end("lost it");
        assertThat(backlog.take(System.nanoTime())).isNotNull();
        assertThatThrownBy(() -> backlog.take(System.nanoTime())).hasMessage("lost it");
    }

    private boolean put(long zxid) {
        try {
            return backlog.put(entry(zxid, 1), never());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long never() {
        return System.nanoTime() + TimeUnit.HOURS.toNanos(1);
    }

    private static LogEntry entry(long zxid, int bytes) {
        return new LogEntry(new Zxid(zxid), Bytes.wrap(new byte[bytes]));
    }
}
