package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every addition counts once, on Apache's real server. */
@Timeout(60)
class CounterTest extends TwoSessions {
    private static final int ADDITIONS = 40;

    private static void add(Counter counter) {
        try {
            for (int i = 0; i < ADDITIONS; i++) {
                counter.add(1);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void additionsOfTwoProcesses_allCount_andCuratorReadsTheSum() throws Exception {
        CompletableFuture<Void> mine = CompletableFuture.runAsync(() -> add(one.counter("/counts/a")));
        add(two.counter("/counts/a"));
        mine.join();
        assertThat(one.counter("/counts/a").add(-3)).isEqualTo(2 * ADDITIONS - 3);
        ZooKeeper client = server.client();
        assertThat(ByteBuffer.wrap(client.getData("/counts/a", false, null)).getLong())
                .isEqualTo(2 * ADDITIONS - 3);
        client.close();
    }

    @Test
    void additionWhoseAnswerIsLost_countsOnce() throws Exception {
        Counter counter = one.counter("/counts/b");
        assertThat(counter.get()).isZero();
        for (int i = 1; i <= 4; i++) {
            if (i % 2 == 0) {
                proxy.dropRequest(ZooDefs.OpCode.multi);
            } else {
                proxy.dropReply(ZooDefs.OpCode.multi);
            }
            assertThat(counter.add(1)).isEqualTo(i);
            assertThat(proxy.isDropPending()).isFalse();
        }
    }
}
