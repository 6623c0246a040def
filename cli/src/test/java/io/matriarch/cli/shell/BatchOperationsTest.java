package io.matriarch.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.StreamInterceptor;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.client.OpCode;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** The shell on a server with Keeper's operations, compared with one without them. */
@Timeout(180)
@VerifyTier
class BatchOperationsTest {
    private static TestEnsemble plain;
    private static TestEnsemble keeper;
    private static ZooKeeper client;

    private final Queue<Integer> sent = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void start() throws Exception {
        plain = TestEnsemble.start(1);
        keeper = TestEnsemble.start(1, settings -> settings.znodes(ZnodeConfig.DEFAULT.withKeeper(true)));
        client = new ZooKeeper(keeper.connectString(), 30_000, event -> {});
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        plain.close();
        keeper.close();
    }

    private ClientProxy recording(TestEnsemble ensemble) {
        return new ClientProxy(ensemble.server(1).clientPort(), request -> {
            sent.add(request.operation());
            return ClientProxy.Cut.NONE;
        });
    }

    /** Runs commands that are separated by semicolons, and returns the JSON output, the errors and the exit codes. */
    static String run(String servers, String commands) throws Exception {
        StringWriter all = new StringWriter();
        Screen screen = new Screen(new PrintWriter(all), new PrintWriter(all), Screen.Style.JSON, false);
        ConnectOptions options = new ConnectOptions(30_000, 30_000, true, false, ClientAccess.plain());
        try (Session session = new Session(screen, options, servers)) {
            session.connect(servers);
            Shell shell = new Shell(session, screen, "test");
            for (String command : commands.split("; ", -1)) {
                int exit = shell.execute(command);
                all.append("exit " + exit + "\n");
            }
        }
        return all.toString();
    }

    private String runOnBoth(String chroot, String commands) throws Exception {
        try (ClientProxy proxy = recording(keeper)) {
            String output = run(proxy.connectString() + chroot, commands);
            assertThat(output).isEqualTo(run(plain.connectString() + chroot, commands));
            return output;
        }
    }

    private static void createChildren(String parent, String prefix, int count) throws Exception {
        client.create(parent, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        List<Op> ops = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            ops.add(Op.create(parent + "/" + prefix + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
            if (ops.size() == 250 || i == count) {
                client.multi(ops);
                ops.clear();
            }
        }
    }

    @Test
    void listsDepthFirstAndDeletesInOneRequest_underAChroot() throws Exception {
        runOnBoth("", "create /jail");
        String output = runOnBoth(
                "/jail",
                "create /a; create /a/b; create /a/b/c; create /a/b-; create /a/b.x; create -e /a/é; ls -R /; ls -R /a/b/c;"
                        + " deleteall /a; ls -R /; deleteall /a; ls -R /a; ls -R a");
        assertThat(output).contains("\"znodes\":6", "NONODE");
        assertThat(sent)
                .contains(OpCode.LIST_RECURSIVE)
                .containsOnlyOnce(OpCode.REMOVE_RECURSIVE)
                .doesNotContain(OpCode.DELETE);
    }

    @Test
    void anUnreadableZnodeIsReportedAndNotDeleted() throws Exception {
        String output = runOnBoth(
                "",
                "create /u; create /u/a; create /u/hidden x world:anyone:cdwa; create /u/z; ls -R /u; deleteall /u; ls /u");
        assertThat(output).contains("NOAUTH", "[\"a\",\"hidden\",\"z\"]");
        assertThat(sent).contains(OpCode.LIST_RECURSIVE).doesNotContain(OpCode.REMOVE_RECURSIVE);
    }

    @Test
    void aLeafNeedsNoDeletePermission() throws Exception {
        assertThat(runOnBoth("", "create /p; create /p/leaf x world:anyone:r; deleteall /p"))
                .contains("\"znodes\":2");
        assertThat(sent).contains(OpCode.REMOVE_RECURSIVE, OpCode.DELETE);
    }

    @Test
    void aWatchingListUsesGetChildren() throws Exception {
        runOnBoth("", "create /w; create /w/a; ls -R -w /w");
        assertThat(sent).contains(OpCode.GET_CHILDREN).doesNotContain(OpCode.LIST_RECURSIVE);
    }

    @Test
    void aRealZnodeAtTheVirtualPathAnnouncesNothing() throws Exception {
        try (ClientProxy proxy = recording(plain)) {
            assertThat(run(proxy.connectString(), "create /keeper; create /keeper/feature_flags; deleteall /keeper"))
                    .contains("\"znodes\":2");
        }
        assertThat(sent).doesNotContain(OpCode.LIST_RECURSIVE, OpCode.REMOVE_RECURSIVE);
    }

    @Test
    void aSubtreeAboveJuteMaxbufferIsDeletedOneByOne() throws Exception {
        String parent = "/" + "l".repeat(2500);
        createChildren(parent, "c", 1000);
        try (ClientProxy proxy = recording(keeper)) {
            assertThat(run(proxy.connectString(), "deleteall " + parent)).contains("\"znodes\":1001", "exit 0");
        }
        assertThat(sent).contains(OpCode.REMOVE_RECURSIVE, OpCode.DELETE);
    }

    @Test
    void aSubtreeThatGrowsBeyondTheRequestedLimitIsListedCompletely() throws Exception {
        createChildren("/grows", "c", 2);
        try (ClientProxy proxy = new ClientProxy(keeper.server(1).clientPort(), request -> {
            if (request.operation() == OpCode.LIST_RECURSIVE) {
                try {
                    createChildren("/grows/new", "c", 3);
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            }
            return ClientProxy.Cut.NONE;
        })) {
            assertThat(run(proxy.connectString(), "ls -R /grows").lines().filter(line -> line.contains("/grows")))
                    .hasSize(7);
        }
    }

    @Test
    void outcomeOfADeletion_isUnknownOnlyIfTheReplyToAWriteIsLost() throws Exception {
        createChildren("/outcome", "c", 2);
        assertThat(outcomeWithoutReplyTo(OpCode.EXISTS)).isEqualTo(Outcome.NOT_DONE);
        assertThat(outcomeWithoutReplyTo(OpCode.DELETE)).isEqualTo(Outcome.UNKNOWN);
    }

    private static @Nullable Outcome outcomeWithoutReplyTo(int operation) throws Exception {
        PrintWriter ignored = new PrintWriter(new StringWriter());
        Screen screen = new Screen(ignored, ignored, Screen.Style.PLAIN, false);
        try (ClientProxy proxy = new ClientProxy(keeper.server(1).clientPort())) {
            ZooKeeper cut = new ZooKeeper(proxy.connectString(), 30_000, event -> {});
            try {
                proxy.dropReply(operation);
                return catchThrowableOfType(
                                ShellException.class, () -> SubtreeCommands.DeleteAll.drain(cut, screen, "/outcome", 1))
                        .outcome();
            } finally {
                cut.close();
            }
        }
    }

    @Test
    void aLostReplyIsReportedAndTheDeleteIsNotRepeated() throws Exception {
        createChildren("/lost", "c", 2);
        try (ClientProxy proxy = recording(keeper)) {
            proxy.dropReply(OpCode.REMOVE_RECURSIVE);
            assertThat(run(proxy.connectString(), "deleteall /lost")).contains("CONNECTIONLOSS", "exit 1");
        }
        assertThat(sent).doesNotContain(OpCode.REMOVE_RECURSIVE, OpCode.DELETE);
        assertThat(client.exists("/lost", false)).isNull();
    }

    @Test
    void aWrongVersionDeletesNothing() throws Exception {
        createChildren("/versioned", "c", 2);
        BatchClient batches =
                BatchClient.open(keeper.connectString(), 30_000, event -> {}, false, new ZKClientConfig());
        try {
            assertThatThrownBy(() -> batches.tryDeleteSubtree("/versioned", 1))
                    .isInstanceOf(KeeperException.BadVersionException.class);
            assertThat(batches.tryDeleteSubtree("/versioned", 0)).hasValue(3);
        } finally {
            batches.close();
        }
    }

    /** The proxy replaces the opcode, so the server responds like one that the session reached just after the check. */
    @Test
    void anUnknownOperationClosesTheConnection_andTheCommandStillSucceeds() throws Exception {
        createChildren("/moved", "c", 2);
        try (ClientProxy proxy = ClientProxy.raw(keeper.server(1).clientPort(), () -> new StreamInterceptor() {
            @Override
            public void copyToServer(InputStream from, OutputStream server) throws IOException {
                DataInputStream in = new DataInputStream(from);
                while (true) {
                    int length = in.readInt();
                    ByteBuffer frame =
                            ByteBuffer.allocate(4 + length).putInt(length).put(in.readNBytes(length));
                    if (frame.getInt(8) == OpCode.REMOVE_RECURSIVE) {
                        frame.putInt(8, 599);
                    }
                    server.write(frame.array());
                }
            }
        })) {
            assertThat(run(proxy.connectString(), "deleteall /moved")).contains("\"znodes\":3", "exit 0");
        }
    }

    @Test
    void historyFindsTheStartOfAnAtomicDeleteall() throws Exception {
        createChildren("/gone", "c", 20);
        run(keeper.connectString(), "deleteall /gone");
        client.sync("/");
        long zxid = client.exists("/", false).getPzxid();
        StringWriter out = new StringWriter();
        new CommandLine(new HistoryCommand())
                .setOut(new PrintWriter(out))
                .execute("/gone", "--json", "--from", keeper.server(1).dataDir().toString());
        String hex = "\"0x" + Long.toHexString(zxid) + "\"";
        assertThat(out.toString().lines().filter(line -> line.contains("\"delete\"")))
                .hasSize(21)
                .allMatch(line -> line.contains(hex));
        assertThat(out.toString().lines().filter(line -> line.contains("\"deletion\"")))
                .singleElement()
                .asString()
                .contains(hex, "\"znodes\":21");
    }
}
