package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A caller that releases its turn in the round trip that creates its permit, with replies that arrive at the worst moment. */
@Timeout(120)
@VerifyTier
class PermitTurnTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LINE = "/pool/line";
    private static final String PERMITS = "/pool/permits";

    /** The replies to lists without a watch that the client holds back, by path. */
    private final Map<String, Queue<Runnable>> delayed = new ConcurrentHashMap<>();

    private ElectionSession session;
    private ZooKeeper observer;

    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private final class DelayingClient extends ZooKeeper {
        DelayingClient(String servers, int timeoutMillis, Watcher watcher) throws IOException {
            super(servers, timeoutMillis, watcher);
        }

        @Override
        public void getChildren(String path, boolean watch, AsyncCallback.ChildrenCallback then, Object context) {
            AsyncCallback.ChildrenCallback delaying =
                    (code, _, _, names) -> deliver(path, () -> then.processResult(code, path, context, names));
            super.getChildren(path, watch, delaying, context);
        }

        @Override
        public void create(
                String path,
                byte[] data,
                List<ACL> acl,
                CreateMode mode,
                AsyncCallback.Create2Callback then,
                Object context) {
            if (path.startsWith(PERMITS)) {
                // The session's thread is here, so it handles these replies between this create and the release.
                resume(LINE);
            }
            super.create(path, data, acl, mode, then, context);
        }
    }

    private synchronized void deliver(String path, Runnable reply) {
        Queue<Runnable> replies = delayed.get(path);
        if (replies == null) {
            reply.run();
        } else {
            replies.add(reply);
        }
    }

    private void delay(String path) {
        delayed.put(path, new ConcurrentLinkedQueue<>());
    }

    private boolean hasDelayedReply(String path) {
        Queue<Runnable> replies = delayed.get(path);
        return replies != null && !replies.isEmpty();
    }

    private synchronized void resume(String path) {
        Optional.ofNullable(delayed.remove(path)).ifPresent(replies -> replies.forEach(Runnable::run));
    }

    @BeforeEach
    void open() throws Exception {
        session = ElectionSession.builder(server.address())
                .sessionTimeout(Duration.ofSeconds(40))
                .clientFactory(DelayingClient::new)
                .start();
        observer = server.client();
        session.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow().close();
    }

    @AfterEach
    void close() throws Exception {
        session.close();
        observer.close();
    }

    @Test
    void permitWhoseTurnWasReplaced_isGivenBack() throws Exception {
        delay(PERMITS);
        FutureTask<Optional<HeldLock>> acquired =
                new FutureTask<>(() -> session.semaphore("/pool", 1).tryAcquire(TIMEOUT));
        new Thread(acquired).start();
        await().until(() -> hasDelayedReply(PERMITS));
        String turn = LINE + "/" + observer.getChildren(LINE, false).getFirst();
        await().until(() -> server.watchedPaths(LINE).contains(turn));

        // The caller has seen a free permit. It loses its turn to a rival, and does not know that yet.
        delay(LINE);
        observer.delete(turn, -1);
        await().until(() -> hasDelayedReply(LINE));
        HeldLock rival = two.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow();

        // It creates a permit, finds its turn missing, creates another znode for it, and deletes that one.
        resume(PERMITS);

        await().until(() -> acquired.isDone() || server.watchedPaths("/pool").contains(PERMITS));
        assertThat(acquired).isNotDone();
        rival.close();
        assertThat(acquired.get()).isPresent();
    }
}
