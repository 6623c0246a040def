package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.leader.ElectionQueue;
import io.matriarch.admin.leader.ElectionReader;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The round trips, memory and errors of a listing of many elections. */
@Timeout(180)
@VerifyTier
class ManyElectionsTest {
    private TestEnsemble server;
    private ZooKeeper client;

    /** Sends a request of an election only when every election has one, so each phase is one round trip. */
    @SuppressWarnings("try") // the inherited close() throws InterruptedException
    private static final class LockstepClient extends ZooKeeper {
        final Phaser roundTrips;

        LockstepClient(String servers, int elections) throws IOException {
            super(servers, 30_000, _ -> {});
            roundTrips = new Phaser(elections);
        }

        private void awaitOthers() {
            try {
                roundTrips.awaitAdvanceInterruptibly(roundTrips.arrive(), 60, TimeUnit.SECONDS);
            } catch (InterruptedException | TimeoutException e) {
                throw new AssertionError("the elections are not read together", e);
            }
        }

        @Override
        public @Nullable Stat exists(String path, @Nullable Watcher watcher)
                throws KeeperException, InterruptedException {
            awaitOthers();
            return super.exists(path, watcher);
        }

        @Override
        public void exists(String path, @Nullable Watcher watcher, StatCallback done, @Nullable Object context) {
            awaitOthers();
            super.exists(path, watcher, done, context);
        }

        @Override
        public List<String> getChildren(String path, @Nullable Watcher watcher)
                throws KeeperException, InterruptedException {
            awaitOthers();
            return super.getChildren(path, watcher);
        }

        @Override
        public byte[] getData(String path, @Nullable Watcher watcher, @Nullable Stat stat)
                throws KeeperException, InterruptedException {
            awaitOthers();
            return super.getData(path, watcher, stat);
        }

        @Override
        public void getData(String path, @Nullable Watcher watcher, DataCallback done, @Nullable Object context) {
            awaitOthers();
            super.getData(path, watcher, done, context);
        }
    }

    @BeforeEach
    void start() throws Exception {
        server = TestEnsemble.start(1);
        client = new ZooKeeper(server.connectString(), 30_000, _ -> {});
        client.create("/e", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    /** Creates elections with one candidate each, and returns their sorted paths. */
    private List<String> create(int count, int dataBytes) throws Exception {
        List<String> paths = new ArrayList<>();
        List<Op> ops = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String path = "/e/e" + (1000 + i);
            paths.add(path);
            ops.add(Op.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            ops.add(Op.create(path + "/n_", new byte[dataBytes], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL));
            if (dataBytes > 0 || i == count - 1) {
                client.multi(ops);
                ops.clear();
            }
        }
        return paths;
    }

    @Test
    void thousandElections_shareFiveRoundTrips() throws Exception {
        List<String> paths = create(1000, 0);
        LockstepClient lockstep = new LockstepClient(server.connectString(), paths.size());
        try {
            assertThat(ElectionListing.read(lockstep, "/e").rows())
                    .extracting(row -> row.cells().getFirst())
                    .isEqualTo(paths);
            assertThat(lockstep.roundTrips.getPhase()).isEqualTo(5);
        } finally {
            lockstep.close();
        }
    }

    @Test
    void unreadableLeader_hidesOnlyItsOwnElection() throws Exception {
        List<String> paths = create(5, 0);
        String denied = paths.remove(2);
        client.setACL(
                denied + "/n_0000000000", Collections.singletonList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)), -1);
        ElectionListing listing = ElectionListing.read(client, "/e");
        assertThat(listing.rows()).extracting(row -> row.cells().getFirst()).isEqualTo(paths);
        assertThat(listing.unreadable()).containsExactly(denied);
    }

    @Test
    void largeCandidates_areReadOnlyAFewAtATime() throws Exception {
        List<String> paths = create(20, 1_000_000);
        AtomicInteger requested = new AtomicInteger();
        AtomicInteger summarized = new AtomicInteger();
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort(), request -> {
            if (request.operation() == OpCode.GET_DATA && request.text().contains("/n_")) {
                requested.incrementAndGet();
            }
            return ClientProxy.Cut.NONE;
        })) {
            ZooKeeper counted = new ZooKeeper(proxy.connectString(), 30_000, _ -> {});
            try {
                assertThat(new ElectionReader(counted, ElectionQueue.Selection.LEADER)
                                .read(paths, (_, _) -> requested.get() - summarized.getAndIncrement()))
                        .hasSize(20)
                        .allSatisfy(held -> assertThat(held.orElseThrow()).isLessThanOrEqualTo(4));
            } finally {
                counted.close();
            }
        }
    }

    @Test
    void lostConnection_failsTheWholeListing() throws Exception {
        create(50, 0);
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort())) {
            ZooKeeper cut = new ZooKeeper(proxy.connectString(), 30_000, _ -> {});
            try {
                proxy.dropReply(OpCode.GET_DATA);
                assertThatThrownBy(() -> ElectionListing.read(cut, "/e"))
                        .isInstanceOf(KeeperException.ConnectionLossException.class);
            } finally {
                cut.close();
            }
        }
    }
}
