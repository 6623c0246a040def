package io.matriarch.cli.shell;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.batch.ChildPage;
import io.matriarch.admin.batch.SubtreeDeletion;
import io.matriarch.admin.batch.SubtreePaths;
import io.matriarch.admin.batch.SubtreeSizes;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AsyncCallback.ChildrenCallback;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The round trips, transactions and order of the commands that walk a tree. */
@Timeout(180)
@VerifyTier
class TreeWalkTest {
    private TestEnsemble server;
    private ZooKeeper client;
    private SteppedClient stepped;

    /** Holds back asynchronous reads until their sender waits, so that the number of round trips does not depend on timing. */
    @SuppressWarnings("try") // the inherited close() throws InterruptedException
    private static final class SteppedClient extends ZooKeeper {
        private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
        final AtomicInteger requests = new AtomicInteger();
        int roundTrips;

        SteppedClient(String servers) throws IOException {
            super(servers, 30_000, _ -> {});
        }

        @Override
        public void exists(String path, boolean watch, StatCallback done, Object context) {
            requests.incrementAndGet();
            held.add(() -> super.exists(path, watch, done, context));
        }

        @Override
        public void getChildren(String path, boolean watch, ChildrenCallback done, Object context) {
            requests.incrementAndGet();
            held.add(() -> super.getChildren(path, watch, done, context));
        }

        <T> T run(Callable<T> walk) throws Exception {
            FutureTask<T> result = new FutureTask<>(walk);
            Thread walker = Thread.ofPlatform().daemon().start(result);
            while (true) {
                await().pollInterval(Duration.ofMillis(1))
                        .atMost(Duration.ofMinutes(2))
                        .until(() -> result.isDone() || (!held.isEmpty() && walker.getState() == Thread.State.WAITING));
                if (result.isDone()) {
                    return result.get();
                }
                roundTrips++;
                for (int left = held.size(); left > 0; left--) {
                    held.remove().run();
                }
            }
        }
    }

    @BeforeEach
    void start() throws Exception {
        server = TestEnsemble.start(1);
        client = new ZooKeeper(server.connectString(), 30_000, _ -> {});
        stepped = new SteppedClient(server.connectString());
    }

    @AfterEach
    void stop() throws Exception {
        stepped.close();
        client.close();
        server.close();
    }

    /** Creates /k with one fan-out for each level, and returns the paths depth-first and sorted. */
    private List<String> create(int... fanOuts) throws Exception {
        List<String> paths = new ArrayList<>();
        collect("/k", fanOuts, 0, paths);
        for (int from = 0; from < paths.size(); from += 1000) {
            client.multi(paths.subList(from, Math.min(paths.size(), from + 1000)).stream()
                    .map(path -> Op.create(path, new byte[1], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                    .toList());
        }
        // With these names, the order of strings is depth-first.
        Collections.sort(paths);
        return paths;
    }

    private static void collect(String path, int[] fanOuts, int depth, List<String> paths) {
        paths.add(path);
        for (int i = 0; depth < fanOuts.length && i < fanOuts[depth]; i++) {
            collect(path + "/n" + i, fanOuts, depth + 1, paths);
        }
    }

    private static SubtreeDeletion deletion(ZooKeeper through) {
        return new SubtreeDeletion(through, "/k", -1, 1000, _ -> {}, _ -> {});
    }

    @Test
    void sizes_needTwoRoundTripsForEachLevel() throws Exception {
        create(300, 1);
        assertThat(stepped.run(() -> SubtreeSizes.largest(stepped, "/k", 1, _ -> {})))
                .extracting(SubtreeSizes.Size::znodes)
                .containsExactly(601L);
        assertThat(stepped.roundTrips).isEqualTo(5);
    }

    @Test
    void smallSubtree_needsAtMostThreeRoundTripsForEachLevel() throws Exception {
        create(300, 1);
        assertThat(stepped.run(() -> ChildPage.smallSubtree(stepped, "/k", 1 << 20)))
                .hasValueSatisfying(paths -> assertThat(paths).hasSize(601));
        assertThat(stepped.roundTrips).isLessThanOrEqualTo(9);
    }

    @Test
    void smallSubtree_staysBreadthFirstAcrossWindows() throws Exception {
        List<String> paths = create(3, 600, 2);
        List<String> listed = ChildPage.smallSubtree(client, "/k", 1 << 20).orElseThrow();
        assertThat(listed.stream().sorted().toList()).isEqualTo(paths);
        assertThat(listed.subList(1, listed.size()).stream()
                        .map(path -> listed.indexOf(path.substring(0, path.lastIndexOf('/'))))
                        .toList())
                .isSorted();
    }

    @Test
    void smallSubtree_reportsTheLimitOrAnUnreadableZnode_whicheverComesFirst() throws Exception {
        create(3, 600);
        List<String> parents =
                ChildPage.smallSubtree(client, "/k", 1 << 20).orElseThrow().subList(1, 4);
        client.setACL(parents.get(1), Collections.singletonList(new ACL(Perms.ADMIN, Ids.ANYONE_ID_UNSAFE)), -1);
        assertThat(ChildPage.smallSubtree(client, "/k", 1000)).isEmpty();
        assertThatThrownBy(() -> ChildPage.smallSubtree(client, "/k", 7000))
                .isInstanceOf(KeeperException.NoAuthException.class)
                .hasMessageContaining(parents.get(1));
    }

    @Test
    void smallSubtree_requestsOnlyOneLongListingAtATime() throws Exception {
        create(5, 1001);
        assertThat(stepped.run(() -> ChildPage.smallSubtree(stepped, "/k", 1000)))
                .isEmpty();
        // A stat for each of the six parents, and at most four requests for the page of the root and of one child.
        assertThat(stepped.requests.get()).isLessThanOrEqualTo(6 + 2 * 4);
    }

    @Test
    void setAcl_leavesTheZnodesAfterAnErrorUnchanged() throws Exception {
        create(1, 1, 1);
        client.setACL("/k/n0", Ids.READ_ACL_UNSAFE, -1);
        assertThat(BatchOperationsTest.run(server.connectString(), "setAcl -R /k world:anyone:ra"))
                .contains("NOAUTH", "/k/n0", "exit 1");
        assertThat(client.exists("/k", false).getAversion()).isEqualTo(1);
        assertThat(client.exists("/k/n0/n0", false).getAversion()).isZero();
    }

    @Test
    void listing_needsTwoRoundTripsForEachLevel() throws Exception {
        List<String> paths = create(300, 1);
        List<String> listed = new ArrayList<>();
        stepped.run(() -> {
            SubtreePaths.depthFirst(stepped, "/k", false, listed::add);
            return listed;
        });
        assertThat(listed).isEqualTo(paths);
        assertThat(stepped.roundTrips).isEqualTo(5);
    }

    @Test
    void listing_keepsItsOrderAcrossWindows_andReadsOnlyAFewAhead() throws Exception {
        List<String> paths = create(30, 30, 10, 2);
        List<String> listed = new ArrayList<>();
        AtomicInteger mostAhead = new AtomicInteger();
        stepped.run(() -> {
            SubtreePaths.depthFirst(stepped, "/k", false, path -> {
                listed.add(path);
                mostAhead.accumulateAndGet(stepped.requests.get() - 2 * listed.size(), Math::max);
            });
            return listed;
        });
        assertThat(listed).isEqualTo(paths);
        // Two requests for each znode, 1,000 in a window, and two windows for each of the five levels.
        assertThat(stepped.roundTrips).isLessThanOrEqualTo(2 * paths.size() / 1000 + 10);
        assertThat(mostAhead.get()).isLessThanOrEqualTo(10 * 1000);
        assertThat(SubtreePaths.byLevel(client, "/k")).isEqualTo(ZKUtil.listSubTreeBFS(client, "/k"));
    }

    @Test
    void export_listsAParentOnlyWhenItsChildrenAreNext_andNoLeaf(@TempDir Path directory) throws Exception {
        List<String> paths = create(12, 1000);
        Path file = directory.resolve("k.json");
        List<Integer> readsBeforeListing = Collections.synchronizedList(new ArrayList<>());
        AtomicInteger reads = new AtomicInteger();
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort(), request -> {
            if (request.operation() == OpCode.GET_DATA) {
                reads.incrementAndGet();
            } else if (request.operation() == OpCode.GET_CHILDREN
                    && request.text().contains("/k")) {
                readsBeforeListing.add(reads.get());
            }
            return ClientProxy.Cut.NONE;
        })) {
            assertThat(BatchOperationsTest.run(proxy.connectString(), "export /k " + file))
                    .contains("exit 0");
        }
        assertThat(readsBeforeListing.size()).isEqualTo(13);
        assertThat(readsBeforeListing.getLast()).isGreaterThan(9000);
        paths.sort(Comparator.comparingInt(path -> path.split("/", -1).length));
        assertThat(Files.readAllLines(file).stream()
                        .filter(line -> line.startsWith("{\"path\""))
                        .map(line -> line.split("\"", -1)[3])
                        .toList())
                .isEqualTo(paths);
    }

    @Test
    void deletion_needsTwoTransactions_whichHistoryReportsAsOneDeletion() throws Exception {
        create(300, 1);
        stepped.sync("/");
        long before = client.setData("/k", null, -1).getMzxid();
        SubtreeDeletion deletion = deletion(stepped);
        assertThat(stepped.run(() -> {
                    deletion.run();
                    return deletion.deleted();
                }))
                .isEqualTo(601);
        assertThat(client.exists("/", false).getPzxid() - before).isEqualTo(2);
        assertThat(stepped.roundTrips).isEqualTo(4);
        StringWriter out = new StringWriter();
        new CommandLine(new HistoryCommand())
                .setOut(new PrintWriter(out))
                .execute("/k", "--json", "--from", server.server(1).dataDir().toString());
        assertThat(out.toString().lines().filter(line -> line.contains("\"deletion\"")))
                .singleElement()
                .asString()
                .contains("\"0x" + Long.toHexString(before + 1) + "\"", "\"znodes\":601");
    }

    @Test
    void deletion_isUnknownIfTheReplyToAMultiIsLost() throws Exception {
        create(3, 1);
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort())) {
            ZooKeeper cut = new ZooKeeper(proxy.connectString(), 30_000, _ -> {});
            try {
                proxy.dropReply(OpCode.MULTI);
                SubtreeDeletion deletion = deletion(cut);
                assertThatThrownBy(deletion::run).isInstanceOf(KeeperException.ConnectionLossException.class);
                assertThat(deletion.outcome()).isEqualTo(Outcome.UNKNOWN);
                assertThat(deletion.deleted()).isZero();
            } finally {
                cut.close();
            }
        }
    }

    @Test
    void deletion_suggestsSingleDeletesAfterALostMulti() throws Exception {
        create(3, 1);
        PrintWriter ignored = new PrintWriter(new StringWriter());
        Screen screen = new Screen(ignored, ignored, Screen.Style.PLAIN, false);
        try (ClientProxy proxy = new ClientProxy(server.server(1).clientPort())) {
            ZooKeeper cut = new ZooKeeper(proxy.connectString(), 30_000, _ -> {});
            try {
                proxy.dropRequest(OpCode.MULTI);
                assertThatThrownBy(() -> SubtreeCommands.DeleteAll.drain(cut, screen, "/k", 1000))
                        .isInstanceOfSatisfying(
                                ShellException.class,
                                e -> assertThat(e.text()).contains("run deleteall again", "jute.maxbuffer", "-b 1"));
            } finally {
                cut.close();
            }
        }
        assertThat(SubtreeCommands.DeleteAll.drain(client, screen, "/k", 1)).isEqualTo(7);
    }

    @Test
    void deletion_countsTheChrootInTheSizeOfAMulti() throws Exception {
        String chroot = client.create("/" + "c".repeat(2000), null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        client.create(chroot + "/k", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (int i = 0; i < 3; i++) {
            client.multi(Collections.nCopies(
                    200, Op.create(chroot + "/k/n", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL)));
        }
        ZooKeeper below =
                BatchClient.open(server.connectString() + chroot, 30_000, _ -> {}, false, new ZKClientConfig());
        try {
            SubtreeDeletion deletion = deletion(below);
            deletion.run();
            assertThat(deletion.deleted()).isEqualTo(601);
        } finally {
            below.close();
        }
    }

    @Test
    void deletion_namesTheZnodeThatARejectedMultiCouldNotDelete() throws Exception {
        create(3, 1);
        client.setACL("/k/n1", Ids.READ_ACL_UNSAFE, -1);
        SubtreeDeletion deletion = deletion(client);
        assertThatThrownBy(deletion::run)
                .isInstanceOf(KeeperException.NoAuthException.class)
                .hasMessageContaining("/k/n1/n0");
        assertThat(deletion.outcome()).isEqualTo(Outcome.PARTLY_DONE);
        assertThat(deletion.deleted()).isEqualTo(6 - client.getAllChildrenNumber("/k"));
    }

    @Test
    void deletion_descendsBelowAWideParent() throws Exception {
        int znodes = create(10_001, 1).size();
        SubtreeDeletion deletion = deletion(client);
        deletion.run();
        assertThat(deletion.deleted()).isEqualTo(znodes);
        assertThat(deletion.outcome()).isEqualTo(Outcome.DONE);
    }
}
