package io.matriarch.candidate.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lost connections look like an oversized list. They must not block a short list after the network has recovered. */
@Timeout(120)
@VerifyTier
class ChildListsTest {
    private final AtomicInteger lossesLeft = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger temporarySessions = new AtomicInteger();
    private final ChildLists lists = new ChildLists(
            watcher -> {
                temporarySessions.incrementAndGet();
                return new LossyClient();
            },
            Runnable::run,
            nanos::get);

    /** Reports a lost reply. */
    private Executor losses = Runnable::run;

    private ApacheServer server;
    private ZooKeeper client;

    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private final class LossyClient extends ZooKeeper {
        LossyClient() throws IOException {
            super(server.address(), 30_000, event -> {});
        }

        @Override
        public List<String> getChildren(String path, boolean watch) throws KeeperException, InterruptedException {
            if (lossesLeft.getAndDecrement() > 0) {
                throw new KeeperException.ConnectionLossException();
            }
            return super.getChildren(path, watch);
        }

        @Override
        public void getChildren(String path, boolean watch, AsyncCallback.ChildrenCallback callback, Object context) {
            if (lossesLeft.getAndDecrement() > 0) {
                losses.execute(() -> callback.processResult(Code.CONNECTIONLOSS.intValue(), path, context, null));
            } else {
                super.getChildren(path, watch, callback, context);
            }
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = ApacheServer.start(directory);
        client = new LossyClient();
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        server.close();
    }

    private Code list() throws Exception {
        CompletableFuture<Code> result = new CompletableFuture<>();
        lists.list(client, "/", 1, (code, names) -> result.complete(code));
        return result.get();
    }

    @Test
    void fewLosses_doNotMakeAShortListTooLarge() throws Exception {
        lossesLeft.set(5);
        assertThat(List.of(list(), list(), list())).containsExactly(Code.CONNECTIONLOSS, Code.CONNECTIONLOSS, Code.OK);
    }

    @Test
    void listsThatOneDisconnectLoses_openNoTemporarySession() throws Exception {
        List<Runnable> inFlight = new ArrayList<>();
        losses = inFlight::add;
        lossesLeft.set(3);
        for (int i = 0; i < 3; i++) {
            lists.list(client, "/", 1, (code, names) -> {});
        }
        assertThat(inFlight).hasSize(3).allSatisfy(Runnable::run);

        assertThat(list()).isEqualTo(Code.OK);
        assertThat(temporarySessions).hasValue(0);
    }

    @Test
    void wrongVerdict_isCorrectedAfterASecond() throws Exception {
        lossesLeft.set(1000);
        assertThat(List.of(list(), list(), list())).endsWith(ResultCodes.LIST_TOO_LARGE);
        lossesLeft.set(0);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(list()).isEqualTo(Code.OK);
    }

    @Test
    void confirmedVerdict_isCheckedLessOften_butEveryMinute() throws Exception {
        lossesLeft.set(1000);
        assertThat(List.of(list(), list(), list())).endsWith(ResultCodes.LIST_TOO_LARGE);
        List<Integer> probedAt = new ArrayList<>();
        for (int second = 1; second < 130; second++) {
            nanos.set(TimeUnit.SECONDS.toNanos(second));
            int before = lossesLeft.get();
            assertThat(list()).isEqualTo(ResultCodes.LIST_TOO_LARGE);
            if (lossesLeft.get() < before) {
                probedAt.add(second);
            }
        }
        assertThat(probedAt).containsExactly(1, 3, 7, 15, 31, 63, 123);
    }
}
