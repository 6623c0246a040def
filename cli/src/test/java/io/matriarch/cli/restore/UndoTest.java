package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.dump;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.printed;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.run;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.shell;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.Archive;
import io.matriarch.cli.backup.BackupCommand;
import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.core.tree.Znode;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.ClientProxy.Cut;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.wire.Zxid;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mistakes in a subtree that an application uses, undone with the command that {@code history} prints. */
@Timeout(180)
@VerifyTier
class UndoTest {
    private static final List<ACL> OPEN = Ids.OPEN_ACL_UNSAFE;

    @TempDir
    private Path directory;

    private MatriarchServer server;
    private ZooKeeper app;
    private ZooKeeper operator;

    @BeforeEach
    void start() throws Exception {
        server = Restores.server(directory.resolve("data"));
        app = superuser(address(server));
        operator = superuser(address(server));
        put(app, "/anchor", "");
        put(app, "/app", "settings");
    }

    @AfterEach
    void stop() throws Exception {
        app.close();
        operator.close();
        server.kill();
    }

    private String history(Object... more) {
        return run(
                        new HistoryCommand(),
                        "/app",
                        "--from",
                        directory.resolve("data"),
                        "--servers",
                        address(server),
                        List.of(more))
                .succeeded()
                .text();
    }

    private Outcome undo(List<String> command, Object... more) {
        return restore(command, "--save-dir", directory, "--yes", List.of(more));
    }

    private List<String> onlyCommand() {
        String text = history();
        assertThat(printed("restore", text)).as(text).hasSize(1);
        return printed("restore", text).get(0);
    }

    private String offer(String parent, String data) throws Exception {
        return app.create(
                parent + "/item-", data.getBytes(StandardCharsets.UTF_8), OPEN, CreateMode.PERSISTENT_SEQUENTIAL);
    }

    private List<String> items() throws Exception {
        List<String> items = new ArrayList<>();
        for (String name : new TreeSet<>(app.getChildren("/app", false))) {
            items.add(get(app, "/app/" + name));
        }
        return items;
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("matriarch.seeds", 3));
    }

    /** The operator deletes random leaves until nothing is left, while the application writes, produces and consumes. */
    @ParameterizedTest
    @MethodSource("seeds")
    void everyZnodeReturnsAsItWasDeleted_andNoNumberIsIssuedTwice(int seed) throws Exception {
        Random random = new Random(seed);
        Map<String, String> deleted = new TreeMap<>();
        Map<String, String> issued = new HashMap<>();
        for (String path : List.of("/app/a", "/app/a/b", "/app/c")) {
            put(app, path, "initial");
        }
        for (int step = 0; operator.exists("/app", false) != null; step++) {
            List<String> paths = ZKUtil.listSubTreeBFS(operator, "/app");
            String path = paths.get(random.nextInt(paths.size()));
            boolean isItem = path.contains("item-");
            int action = random.nextInt(step < 30 ? 4 : 12);
            if (action >= 4 && operator.exists(path, false).getNumChildren() == 0) {
                deleted.put(
                        path.substring("/app".length()), dump(operator, path).get(""));
                operator.delete(path, -1);
            } else if (action == 0) {
                set(app, path, "v" + step);
            } else if (action == 1 && isItem) {
                app.delete(path, -1);
            } else if (action < 4 && !isItem) {
                issued.put(path, offer(path, "job" + step));
            }
        }
        List<String> command = onlyCommand();

        undo(command).succeeded();
        assertThat(undo(command).succeeded().text()).contains("Nothing was changed");
        assertThat(dump(app, "/app")).isEqualTo(deleted);
        for (Map.Entry<String, String> last : issued.entrySet()) {
            assertThat(offer(last.getKey(), "next")).isGreaterThan(last.getValue());
        }
    }

    @Test
    void aPlainRestoreNamesTheWritesThatItMisses_andAdvancesPastLaterNumbers() throws Exception {
        put(app, "/app/a", "");
        Zxid point = put(app, "/app/b", "");
        operator.delete("/app/a", -1);
        String item = offer("/app", "late");
        ZKUtil.deleteRecursive(operator, "/app");

        assertThat(undo(List.of(
                                "--from",
                                directory + "/data",
                                "--at",
                                point.toString(),
                                "--path",
                                "/app/",
                                "--servers",
                                address(server)))
                        .succeeded()
                        .text())
                .contains(item, "history")
                .doesNotContain("committed");
        assertThat(offer("/app", "next")).isGreaterThan(item);
    }

    @Test
    void itemsWhoseNamesProducersHaveTakenAreAppendedOnce() throws Exception {
        for (int i = 0; i < 4; i++) {
            offer("/app", "old" + i);
        }
        ZKUtil.deleteRecursive(operator, "/app");
        put(app, "/app", "");
        offer("/app", "new0");
        offer("/app", "new1");
        List<String> command = onlyCommand();

        undo(command).failedWith("/app/item-0000000001: ", "--renumber");
        undo(command, "--renumber").succeeded();
        undo(command, "--renumber", "--overwrite").succeeded();
        offer("/app", "next");
        assertThat(items()).containsExactly("new0", "new1", "old2", "old3", "old0", "old1", "next");
        assertThat(get(app, "/app")).isEqualTo("settings");
    }

    @Test
    void ofAZnodeThatWasDeletedTwice_theFirstReturns_andEveryItem() throws Exception {
        for (String life : List.of("first", "second")) {
            put(app, "/app/q", life);
            operator.delete(offer("/app/q", life), -1);
            operator.delete("/app/q", -1);
        }
        List<String> command = onlyCommand();

        undo(command).succeeded();
        undo(command).succeeded();
        assertThat(get(app, "/app/q")).isEqualTo("first");
        assertThat(app.getChildren("/app/q", false)).hasSize(2);
        assertThat(get(app, "/app/q/item-0000000000") + get(app, "/app/q/item-0000000001"))
                .isEqualTo("firstsecond");
    }

    @Test
    void anApplicationsCleanupDoesNotCompeteWithTheDeletion() throws Exception {
        put(app, "/app/backlog", "");
        app.delete(offer("/app/backlog", ""), -1);
        app.delete("/app/backlog", -1);
        for (int i = 0; i < 40; i++) {
            offer("/app", "job");
        }
        ZKUtil.deleteRecursive(operator, "/app");

        assertThat(history("--summary"))
                .contains("Deletion of 41 znodes", "not shown: 1")
                .containsOnlyOnce("matriarch restore");
    }

    /** A work queue refills its head in this way. Undoing that would deliver the items twice. */
    @Test
    void itemsThatAnApplicationMovesDoNotCompeteWithTheDeletion() throws Exception {
        put(app, "/app/backlog", "");
        put(app, "/app/head", "");
        List<Op> move = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            move.add(Op.delete(offer("/app/backlog", "job"), -1));
            move.add(Op.create(
                    "/app/head/item-",
                    "job".getBytes(StandardCharsets.UTF_8),
                    Ids.OPEN_ACL_UNSAFE,
                    CreateMode.PERSISTENT_SEQUENTIAL));
        }
        app.multi(move);
        app.delete("/app/backlog", -1);
        ZKUtil.deleteRecursive(operator, "/app");

        assertThat(history("--summary")).contains("Deletion of 27 znodes").containsOnlyOnce("matriarch restore");
    }

    @Test
    void aRepeatedUndoDeliversNoItemTwice() throws Exception {
        app.delete(offer("/app", "done"), -1);
        for (int i = 1; i < 5; i++) {
            offer("/app", "old" + i);
        }
        ZKUtil.deleteRecursive(operator, "/app");
        put(app, "/app", "");
        offer("/app", "new0");
        offer("/app", "new1");
        List<String> command = onlyCommand();
        undo(command).succeeded();
        for (int consumed = 0; consumed < 4; consumed++) {
            app.delete("/app/item-000000000" + consumed, -1);
        }

        undo(command).succeeded();
        assertThat(items()).containsExactly("old4", "old1");
    }

    /** Few distinct payloads make names and data collide. The model counts what is queued, and what consumers have taken. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void everyItemIsDeliveredOnce_whateverProducersAndConsumersDoBetweenRuns(int seed) throws Exception {
        Random random = new Random(seed);
        List<String> offered = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        app.delete(offer("/app", "done"), -1);
        offerTogether(random, 6, offered);
        ZKUtil.deleteRecursive(operator, "/app");
        put(app, "/app", "");
        List<String> command = onlyCommand();

        for (int run = 0; run < 3; run++) {
            offerTogether(random, random.nextInt(10), offered);
            for (String name : app.getChildren("/app", false).stream().sorted().toList()) {
                if (random.nextInt(3) == 0) {
                    taken.add(new String(app.getData("/app/" + name, false, null), StandardCharsets.UTF_8));
                    app.delete("/app/" + name, -1);
                }
            }
            undo(command).succeeded();
        }
        taken.addAll(items());
        assertThat(taken).containsExactlyInAnyOrderElementsOf(offered);
    }

    /**
     * Two items return under their own names in one multi, and two under new numbers. One write of each kind, or its reply, is lost. A
     * consumer takes items before the command has reconnected.
     */
    @ParameterizedTest
    @CsvSource({"REPLY, 0", "REPLY, 3", "REPLY, 9", "REQUEST, 9"})
    void aLostWriteDeliversEveryItemOnce(Cut cut, int appetite) throws Exception {
        app.delete(offer("/app", "done"), -1);
        List<String> offered = new ArrayList<>();
        for (int i = 1; i < 5; i++) {
            offered.add(get(app, offer("/app", "old" + i)));
        }
        ZKUtil.deleteRecursive(operator, "/app");
        put(app, "/app", "");
        for (int i = 0; i < 3; i++) {
            offered.add(get(app, offer("/app", "new" + i)));
        }
        List<String> command = onlyCommand();
        List<String> taken = new CopyOnWriteArrayList<>();
        Set<String> cutOnce = ConcurrentHashMap.newKeySet();
        AtomicBoolean isCut = new AtomicBoolean();
        Outcome outcome;
        try (ClientProxy proxy = new ClientProxy(server.clientPort(), request -> {
            if (isCut.getAndSet(false)) {
                consume(appetite, taken);
            }
            isCut.set(Stream.of("old1", "old3").anyMatch(item -> request.text().contains(item) && cutOnce.add(item)));
            return isCut.get() ? cut : Cut.NONE;
        })) {
            List<String> faulty = new ArrayList<>(command);
            faulty.set(faulty.indexOf(address(server)), proxy.connectString());
            outcome = undo(faulty);
        }

        assertThat(cutOnce).hasSize(2);
        if (cut == Cut.REQUEST) {
            outcome.succeeded();
        } else if (outcome.exit() != 0) {
            outcome.unknownWith("/app/item-0000000001: ", "reply was lost");
            undo(command).succeeded();
        }
        taken.addAll(items());
        assertThat(taken).containsExactlyInAnyOrderElementsOf(offered);
    }

    /** Takes the oldest items. */
    private void consume(int count, List<String> taken) {
        try {
            for (String name : app.getChildren("/app", false).stream()
                    .sorted()
                    .limit(count)
                    .toList()) {
                taken.add(get(app, "/app/" + name));
                app.delete("/app/" + name, -1);
            }
        } catch (Exception e) {
            throw new IllegalStateException("the consumer failed", e);
        }
    }

    private void offerTogether(Random random, int count, List<String> offered) throws Exception {
        List<Op> creates = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String payload = random.nextBoolean() ? "refresh" : "flush";
            offered.add(payload);
            creates.add(Op.create(
                    "/app/item-", payload.getBytes(StandardCharsets.UTF_8), OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        app.multi(creates);
    }

    @Test
    void numberedZnodesReturnAfterASecondDeletion_andCanBeOverwritten() throws Exception {
        String shard = "/app/shard-0000000000";
        put(app, shard, "good");
        put(app, "/app/shard-0000000001", "good");
        ZKUtil.deleteRecursive(operator, "/app");
        List<String> command = new ArrayList<>(onlyCommand());
        undo(command).succeeded();
        ZKUtil.deleteRecursive(operator, "/app");

        undo(command).succeeded();
        assertThat(app.getChildren("/app", false)).hasSize(2);
        app.setData(shard, new byte[1], -1);
        command.add("--overwrite");
        undo(command).succeeded();
        assertThat(app.getData(shard, false, null))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("good");
    }

    @Test
    void aTaskWithChildrenIsNeitherMergedNorDeliveredTwice() throws Exception {
        app.delete(offer("/app", "done"), -1);
        List<String> tasks = List.of(offer("/app", ""), offer("/app", ""));
        for (String task : tasks) {
            put(app, task + "/result", "old");
        }
        ZKUtil.deleteRecursive(operator, "/app");
        List<String> command = onlyCommand();
        put(app, "/app", "");
        offer("/app", "");
        offer("/app", "");

        undo(command);
        assertThat(app.getChildren(tasks.get(0), false)).isEmpty();
        ZKUtil.deleteRecursive(app, tasks.get(1));
        undo(command);
        assertThat(app.exists(tasks.get(1), false)).isNull();
    }

    @Test
    void numberedNamesAreNeverInvented_andNoTaskInheritsChildren() throws Exception {
        List<String> named = List.of("/app/named", "/app/named/account-1234567890", "/app/named/shard-0000000000");
        for (String life : List.of("old", "new")) {
            for (String path : named) {
                put(app, path, life);
            }
            put(app, "/app/tasks", "");
            String task = offer("/app/tasks", life);
            if (life.equals("old")) {
                put(app, task + "/result", "");
                ZKUtil.deleteRecursive(operator, "/app");
                put(app, "/app", "");
            }
        }

        undo(onlyCommand(), "--renumber").failedWith("/app/tasks/item-0000000000: ", "--to", named.get(1));
        assertThat(ZKUtil.listSubTreeBFS(app, "/app")).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothPartsOfAnInterruptedDeleteAllAreShown(boolean isQueue) throws Exception {
        for (int i = 0; i < 50; i++) {
            app.create("/app/n" + i, null, OPEN, isQueue ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT);
        }
        for (String name : operator.getChildren("/app", false).subList(0, 45)) {
            operator.delete("/app/" + name, -1);
        }
        ZKUtil.deleteRecursive(app, "/app");

        for (List<String> command : printed("restore", history("--summary"))) {
            undo(command).succeeded();
        }
        assertThat(app.getChildren("/app", false)).hasSize(50);
    }

    @Test
    void anImportTakesNoTimestampForASequenceNumber() throws Exception {
        for (String name : List.of("run-1736374800", "e-1730000123456", "b-20270108221700", "shard70000000004")) {
            put(app, "/app/" + name, "");
        }
        Path file = directory.resolve("export.json");
        shell("--servers", address(server), "export", "/app", file).succeeded();

        shell("--servers", address(server), "import", file, "/copy").succeeded();
        assertThat(offer("/copy", "")).isBetween("/copy/item-0000000005", "/copy/item-0000000009");
    }

    @Test
    void anImportAdvancesCostlyCountersOnlyOnRequest() throws Exception {
        put(app, "/app/item-0000000003", "");
        put(app, "/app/item-0000010500", "");
        Path file = directory.resolve("export.json");
        shell("--servers", address(server), "export", "/app", file).succeeded();

        shell("--servers", address(server), "import", file, "/copy").failedWith("-s advances", "-S");
        shell("--servers", address(server), "import", "-S", file, "/copy").succeeded();
        assertThat(app.exists("/copy", false).getCversion()).isEqualTo(2);
        shell("--servers", address(server), "import", "-s", file, "/copy").succeeded();
        assertThat(offer("/copy", "")).isEqualTo("/copy/item-0000010501");
    }

    @Test
    void theAclThatDeleteAllGaveABusyQueueIsNotRestored() throws Exception {
        operator.delete(offer("/app", "first"), -1);
        operator.setACL("/app", new ArrayList<>(List.of(new ACL(Perms.ALL & ~Perms.CREATE, Ids.ANYONE_ID_UNSAFE))), -1);
        operator.delete("/app", -1);

        undo(onlyCommand()).succeeded();
        assertThat(app.getACL("/app", null)).isEqualTo(OPEN);
    }

    @Test
    void aParentThatALockHasCreatedAsAContainerIsReplacedOnceItIsFree() throws Exception {
        operator.delete("/app", -1);
        app.create("/app", new byte[0], OPEN, CreateMode.CONTAINER);
        app.create("/app/lock", null, OPEN, CreateMode.EPHEMERAL);
        List<String> command = onlyCommand();

        undo(command).failedWith("/app: ", "container");
        app.delete("/app/lock", -1);
        undo(command).succeeded();
        Znode restored = Archive.open(directory.resolve("data"))
                .load(put(app, "/now", ""))
                .find("/app");
        assertThat(restored.isContainer()).isFalse();
        assertThat(restored.data().asUtf8()).isEqualTo("settings");
    }

    @Test
    void anOverwriteIsUndoneWithoutTouchingOtherWrites() throws Exception {
        for (String name : List.of("a", "b", "busy", "fixed")) {
            put(app, "/app/" + name, "good");
        }
        set(operator, "/app/a", "bad");
        for (int i = 0; i < 5; i++) {
            set(app, "/app/busy", "count" + i);
        }
        set(operator, "/app/b", "bad");
        set(operator, "/app/fixed", "bad");
        set(app, "/app/fixed", "better");
        for (int i = 0; i < 5; i++) {
            set(app, "/app/busy", "count" + i);
        }

        assertThat(history()).startsWith("Overwrite of 3 znodes in /app").contains("not shown: 1");
        assertThat(history("--summary")).doesNotContain("setData");
        undo(onlyCommand()).succeeded();
        assertThat(items()).containsExactly("good", "good", "count4", "better");
    }

    @Test
    void aZnodeThatOnlySetDataCanFillIsRestoredExportedAndImported() throws Exception {
        set(app, "/app", "x".repeat(0xfffff - 8 - (4 + "/app".length()) - 4 - 4));
        Stat stat = app.exists("/app", false);
        Path file = directory.resolve("export.json");
        shell("--servers", address(server), "export", "/app", file).succeeded();
        operator.delete("/app", -1);

        undo(onlyCommand()).succeeded();
        shell("--servers", address(server), "import", file, "/cop").succeeded();
        for (String path : List.of("/app", "/cop")) {
            assertThat(app.exists(path, false).getDataLength()).isEqualTo(stat.getDataLength());
            assertThat(app.getACL(path, null)).isEqualTo(OPEN);
        }
    }

    /** Five items remain of eight. A quota of six znodes is exactly full, and one of four is too small. */
    @ParameterizedTest
    @ValueSource(ints = {6, 4})
    void aHardQuotaIsFilledButNotExceeded(int quota) throws Exception {
        for (int i = 0; i < 8; i++) {
            String item = offer("/app", "job" + i);
            if (i < 3) {
                app.delete(item, -1);
            }
        }
        shell("--servers", address(server), "setquota", "-N", quota, "/app").succeeded();
        ZKUtil.deleteRecursive(operator, "/app");

        assertThat(undo(onlyCommand()).exit()).isEqualTo(quota == 6 ? 0 : 1);
        assertThat(items()).hasSize(quota - 1);
        if (quota == 6) {
            app.delete("/app/item-0000000003", -1);
            assertThat(offer("/app", "next")).isGreaterThan("/app/item-0000000007");
        }
    }

    /** The first release marked the unfinished work of import with cra, and that of restore with r. */
    @ParameterizedTest
    @CsvSource({"restore, cra, cra", "import, cdrwa, r"})
    void eachCommandFinishesWhatTheOtherHasLeft(String command, String own, String marker) throws Exception {
        put(app, "/app/child", "x");
        app.setACL("/app", Ids.READ_ACL_UNSAFE, -1);
        Map<String, String> saved = dump(app, "/app");
        Path file = directory.resolve("export.json");
        shell("--servers", address(server), "export", "/app", file).succeeded();
        ZKUtil.deleteRecursive(operator, "/app");
        shell(
                        "--servers",
                        address(server),
                        "create",
                        "/app",
                        "settings",
                        "world:anyone:r,ip:127.0.0.1:" + own + ",ip:0.0.0.0/32:" + marker)
                .succeeded();

        (command.equals("import") ? shell("--servers", address(server), "import", file) : undo(onlyCommand()))
                .succeeded();
        assertThat(dump(app, "/app")).isEqualTo(saved);
    }

    @Test
    void ctrlCSaysHowToContinue() throws Exception {
        put(app, "/app/a", "");
        ZKUtil.deleteRecursive(operator, "/app");
        List<String> command = new ArrayList<>(onlyCommand());
        CompletableFuture<Process> process = new CompletableFuture<>();
        try (ClientProxy proxy = RestoreFaults.onWrite(server.clientPort(), write -> {
            process.join().toHandle().destroy();
            return process.join().waitFor() != 0;
        })) {
            command.set(command.indexOf(address(server)), proxy.connectString());
            process.complete(Restores.start(directory.resolve("output"), List.of(), command, "--yes"));
            process.join().waitFor();
        }
        assertThat(directory.resolve("output")).content().contains("interrupted", "/app may be restored", "again");
    }

    @Test
    void aBackupAndAnExportOfTheFirstReleaseAreRestored() throws Exception {
        Path release = Path.of("src/test/resources/release-5d536485");
        run(new BackupCommand(), "--verify", release.resolve("backup")).succeeded();
        restore(
                        "--from",
                        release.resolve("backup"),
                        "--at",
                        "latest",
                        "--path",
                        "/app",
                        "--to",
                        "/restored",
                        "--servers",
                        address(server),
                        "--allow-foreign",
                        "--yes")
                .succeeded();
        shell("--servers", address(server), "import", release.resolve("export.json"), "/imported")
                .succeeded();

        assertThat(get(app, "/restored") + get(app, "/restored/q/item-0000000001"))
                .isEqualTo("newerb");
        assertThat(dump(app, "/imported")).isEqualTo(dump(app, "/restored"));
        for (String root : List.of("/restored", "/imported")) {
            assertThat(offer(root + "/q", "next")).matches(".*000000000[23]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/app/", "/"})
    void aShellLoopIsUndoneByOneCommand_withoutWhatTheApplicationConsumed(String prefix) throws Exception {
        for (int i = 0; i < 6; i++) {
            put(app, prefix + i, "data " + i);
        }
        Map<String, String> before = dump(app, "/");
        for (int i = 0; i < 6; i++) {
            String item = offer("/app", "consumed");
            shell("--servers", address(server), i == 3 ? "deleteall" : "delete", prefix + i)
                    .succeeded();
            app.delete(item, -1);
        }

        String text = run(new HistoryCommand(), "/", "--from", directory.resolve("data"), "--servers", address(server))
                .text();
        assertThat(text).contains("Deletion of 6 znodes", "5 more sessions");
        undo(printed("restore", text).get(0)).succeeded();
        assertThat(dump(app, "/")).isEqualTo(before);
    }
}
