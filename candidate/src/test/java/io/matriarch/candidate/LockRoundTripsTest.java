package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Locks and permits on a path that the session has used before, whose requests are pipelined. */
@Timeout(120)
@VerifyTier
class LockRoundTripsTest extends TwoSessions {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The creates, transactions, deletes and lists without a watch that the client has been given. */
    private final List<String> sent = new CopyOnWriteArrayList<>();

    /** The parents of the znodes whose leases the client has renewed. */
    private final List<String> renewed = new CopyOnWriteArrayList<>();

    /** The paths of the reads with a watch. */
    private final List<String> watched = new CopyOnWriteArrayList<>();

    private final List<Hold> holds = new CopyOnWriteArrayList<>();

    private record Hold(int operation, String prefix, CompletableFuture<Void> released) {}

    private ElectionSession session;
    private ZooKeeper observer;

    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private final class RecordingClient extends ZooKeeper {
        RecordingClient(String servers, int timeoutMillis, Watcher watcher) throws IOException {
            super(servers, timeoutMillis, watcher);
        }

        @Override
        public void create(
                String path,
                byte[] data,
                List<ACL> acl,
                CreateMode mode,
                AsyncCallback.Create2Callback then,
                Object context) {
            sent.add("create " + parentOf(path));
            super.create(path, data, acl, mode, then, context);
        }

        @Override
        public void multi(Iterable<Op> ops, AsyncCallback.MultiCallback then, Object context) {
            // A renewal checks the holder's znode, and can be due at any time.
            String path = ops.iterator().next().getPath();
            if (!path.contains("_c_")) {
                sent.add("check " + path);
            } else {
                renewed.add(parentOf(path));
            }
            super.multi(ops, then, context);
        }

        @Override
        public void getChildren(String path, boolean watch, AsyncCallback.ChildrenCallback then, Object context) {
            sent.add("list " + path);
            super.getChildren(path, watch, then, context);
        }

        @Override
        public void getChildren(String path, Watcher watcher, AsyncCallback.ChildrenCallback then, Object context) {
            if (watcher != null) {
                watched.add(path);
            }
            super.getChildren(path, watcher, then, context);
        }

        @Override
        public void getData(String path, Watcher watcher, AsyncCallback.DataCallback then, Object context) {
            if (watcher != null) {
                watched.add(path);
            }
            super.getData(path, watcher, then, context);
        }

        @Override
        public void delete(String path, int version, AsyncCallback.VoidCallback then, Object context) {
            sent.add("delete " + parentOf(path));
            super.delete(path, version, then, context);
        }
    }

    private static String parentOf(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    @BeforeEach
    void open() throws Exception {
        session = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(Duration.ofSeconds(40))
                .clientFactory(RecordingClient::new)
                .start();
        observer = server.client();
        session.lock("/lock").acquire().close();
        session.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow().close();
        sent.clear();
        renewed.clear();
        watched.clear();
    }

    @AfterEach
    void close() throws Exception {
        session.close();
        observer.close();
    }

    /** Holds back the requests of a kind under {@code parent}, and all requests behind them, until the result is completed. */
    private CompletableFuture<Void> hold(int operation, String parent) {
        CompletableFuture<Void> released = new CompletableFuture<Void>().orTimeout(60, TimeUnit.SECONDS);
        holds.add(new Hold(operation, parent + "/", released));
        proxy.intercept(request -> {
            holds.stream()
                    .filter(hold -> hold.operation == request.operation()
                            && request.text().contains(hold.prefix))
                    .forEach(hold -> hold.released.join());
            return ClientProxy.Cut.NONE;
        });
        return released;
    }

    /** Cuts the connection at the next request of a kind that names {@code path}. The result shows whether that has happened. */
    private AtomicBoolean cutOnce(int operation, String path, ClientProxy.Cut cut) {
        AtomicBoolean isCut = new AtomicBoolean();
        proxy.intercept(request ->
                request.operation() == operation && request.text().contains(path) && isCut.compareAndSet(false, true)
                        ? cut
                        : ClientProxy.Cut.NONE);
        return isCut;
    }

    @Test
    void freeLock_takesOneRoundTripToAcquire_andOneToRelease() throws Exception {
        CompletableFuture<Void> create = hold(OpCode.create2, "/lock");
        FutureTask<HeldLock> acquired = new FutureTask<>(session.lock("/lock")::acquire);
        new Thread(acquired).start();
        await().untilAsserted(() -> assertThat(sent).containsExactly("create /lock", "check /lock", "list /lock"));
        create.complete(null);

        HeldLock held = acquired.get();
        String znode = "/lock/" + observer.getChildren("/lock", false).getFirst();
        assertThat(held.fencingToken()).isEqualTo(observer.exists(znode, false).getCzxid());
        held.close();
        assertThat(sent).containsExactly("create /lock", "check /lock", "list /lock", "delete /lock");
    }

    @Test
    void callerThatHasSeenAQueue_sendsItsConfirmationWithItsCreate() throws Exception {
        assertThat(two.lock("/lock").tryAcquire(TIMEOUT)).isPresent();
        FutureTask<HeldLock> first = new FutureTask<>(session.lock("/lock")::acquire);
        new Thread(first).start();
        await().until(() -> !watched.isEmpty());
        first.cancel(true);
        await().until(() -> sent.contains("delete /lock"));
        sent.clear();

        FutureTask<HeldLock> second = new FutureTask<>(session.lock("/lock")::acquire);
        new Thread(second).start();

        await().until(() -> sent.contains("list /lock"));
        assertThat(sent).startsWith("create /lock", "check /lock", "list /lock");
        second.cancel(true);
    }

    @Test
    void holder_noticesThatItsZnodeIsDeleted() throws Exception {
        HeldLock held = session.lock("/lock").acquire();
        String znode = "/lock/" + observer.getChildren("/lock", false).getFirst();
        await().until(() -> server.watchedPaths("/lock").contains(znode));
        observer.delete(znode, -1);
        held.whenReleased().get();
    }

    @Test
    void deletedParent_isCreatedAgain() throws Exception {
        observer.delete("/lock", -1);
        assertThat(session.lock("/lock").tryAcquire(TIMEOUT)).isPresent();
        assertThat(observer.getChildren("/lock", false)).hasSize(1);
    }

    @Test
    void callerThatMayNoLongerList_isRefused_andStopsCreatingZnodes() throws Exception {
        int perms = ZooDefs.Perms.CREATE | ZooDefs.Perms.DELETE;
        observer.setACL("/lock", new ArrayList<>(List.of(new ACL(perms, ZooDefs.Ids.ANYONE_ID_UNSAFE))), -1);
        assertThatIllegalStateException().isThrownBy(() -> session.lock("/lock").tryAcquire(TIMEOUT));
        await().until(() -> sent.contains("delete /lock"));
        proxy.dropRequest(OpCode.create);
        assertThatIllegalStateException().isThrownBy(() -> session.lock("/lock").tryAcquire(TIMEOUT));
        assertThat(sent).containsOnlyOnce("create /lock");
        assertThat(proxy.isDropPending()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        OpCode.create2 + ", REQUEST",
        OpCode.create2 + ", REPLY",
        OpCode.multi + ", REPLY",
        OpCode.getChildren + ", REPLY"
    })
    void lockWhoseConnectionIsCut_hasExactlyOneZnode(int operation, ClientProxy.Cut cut) throws Exception {
        AtomicBoolean isCut = cutOnce(operation, "/lock", cut);
        HeldLock held = session.lock("/lock").tryAcquire(TIMEOUT).orElseThrow();
        assertThat(isCut).isTrue();
        assertThat(observer.getChildren("/lock", false)).hasSize(1);
        held.close();
        assertThat(observer.getChildren("/lock", false)).isEmpty();
    }

    private FutureTask<Optional<HeldLock>> startPermit(Duration timeout) {
        FutureTask<Optional<HeldLock>> acquired =
                new FutureTask<>(() -> session.semaphore("/pool", 1).tryAcquire(timeout));
        new Thread(acquired).start();
        return acquired;
    }

    @Test
    void freePermit_takesTwoRoundTripsToAcquire_andOneToRelease() throws Exception {
        CompletableFuture<Void> turn = hold(OpCode.create2, "/pool/line");
        FutureTask<Optional<HeldLock>> acquired = startPermit(TIMEOUT);
        await().untilAsserted(() -> assertThat(sent)
                .containsExactly("create /pool/line", "check /pool/line", "list /pool/line", "list /pool/permits"));
        sent.clear();
        CompletableFuture<Void> permit = hold(OpCode.create2, "/pool/permits");
        turn.complete(null);
        await().untilAsserted(() -> assertThat(sent)
                .containsExactly(
                        "create /pool/permits", "check /pool/permits", "list /pool/permits", "delete /pool/line"));
        sent.clear();
        permit.complete(null);

        HeldLock taken = acquired.get().orElseThrow();
        assertThat(observer.getChildren("/pool/line", false)).isEmpty();
        assertThat(sent).isEmpty();
        taken.close();
        // A holder starts to watch for rivals after 5 ms. If the release overtakes that list, it is sent without a
        // watch.
        assertThat(sent).filteredOn(request -> !request.equals("list /pool")).containsExactly("delete /pool/permits");
    }

    @Test
    void permit_setsNoWatchBeforeTheCallerHasIt() throws Exception {
        CompletableFuture<Void> release = hold(OpCode.delete, "/pool/line");
        FutureTask<Optional<HeldLock>> acquired = startPermit(TIMEOUT);
        await().until(() -> renewed.contains("/pool/permits"));
        assertThat(watched).allMatch(path -> path.startsWith("/pool/line"));
        release.complete(null);

        HeldLock taken = acquired.get().orElseThrow();
        String znode =
                "/pool/permits/" + observer.getChildren("/pool/permits", false).getFirst();
        await().until(() -> server.watchedPaths("/pool").containsAll(List.of("/pool", znode)));
        observer.delete(znode, -1);
        taken.whenReleased().get();
    }

    @Test
    void callerThatHasSeenAQueue_listsNoPermitsBeforeItsTurn() throws Exception {
        assertThat(two.semaphore("/pool", 1).tryAcquire(TIMEOUT)).isPresent();
        new Thread(new FutureTask<>(() -> two.semaphore("/pool", 1).tryAcquire(TIMEOUT))).start();
        await().until(() -> observer.getChildren("/pool/line", false).size() == 1);
        FutureTask<Optional<HeldLock>> first = startPermit(TIMEOUT);
        await().until(() -> watched.stream().anyMatch(path -> path.startsWith("/pool/line/")));
        first.cancel(true);
        await().until(() -> sent.contains("delete /pool/line"));
        sent.clear();
        watched.clear();

        FutureTask<Optional<HeldLock>> second = startPermit(TIMEOUT);

        await().until(() -> watched.stream().anyMatch(path -> path.startsWith("/pool/line/")));
        assertThat(sent).contains("create /pool/line").doesNotContain("list /pool/permits");
        second.cancel(true);
    }

    @Test
    void permitWhoseTurnWasDeleted_isGivenBack() throws Exception {
        CompletableFuture<Void> permit = hold(OpCode.create2, "/pool/permits");
        FutureTask<Optional<HeldLock>> acquired = startPermit(TIMEOUT);
        await().until(() -> sent.contains("delete /pool/line"));
        observer.delete(
                "/pool/line/" + observer.getChildren("/pool/line", false).getFirst(), -1);

        assertWaitsForRival(acquired, () -> permit.complete(null));
    }

    @Test
    void permitThatIsCreatedAfterItsTurn_isGivenBack() throws Exception {
        CompletableFuture<Void> permit = hold(OpCode.create2, "/pool/permits");
        FutureTask<Optional<HeldLock>> acquired = startPermit(TIMEOUT);
        await().until(() -> sent.contains("delete /pool/line"));
        observer.delete("/pool/permits", -1);
        CompletableFuture<Void> parent = hold(OpCode.createContainer, "/pool");
        permit.complete(null);
        await().until(() -> observer.getChildren("/pool/line", false).isEmpty());

        assertWaitsForRival(acquired, () -> parent.complete(null));
    }

    /** Lets another session take the only permit, and then lets the caller continue. */
    private void assertWaitsForRival(FutureTask<Optional<HeldLock>> acquired, Runnable resume) throws Exception {
        HeldLock rival = two.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow();
        resume.run();
        await().until(() -> acquired.isDone() || server.watchedPaths("/pool").contains("/pool/permits"));
        assertThat(acquired).isNotDone();
        rival.close();
        assertThat(acquired.get()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        OpCode.create2 + ", /pool/line, REPLY",
        OpCode.getChildren + ", /pool/permits, REPLY",
        OpCode.create2 + ", /pool/permits, REQUEST",
        OpCode.create2 + ", /pool/permits, REPLY",
        OpCode.delete + ", /pool/line, REQUEST",
        OpCode.delete + ", /pool/line, REPLY"
    })
    void permitWhoseConnectionIsCut_hasExactlyOneZnode(int operation, String path, ClientProxy.Cut cut)
            throws Exception {
        AtomicBoolean isCut = cutOnce(operation, path, cut);
        HeldLock taken = session.semaphore("/pool", 1).tryAcquire(TIMEOUT).orElseThrow();
        assertThat(isCut).isTrue();
        assertThat(observer.getChildren("/pool/permits", false)).hasSize(1);
        assertThat(observer.getChildren("/pool/line", false)).isEmpty();
        taken.close();
        assertThat(observer.getChildren("/pool/permits", false)).isEmpty();
    }
}
