package io.matriarch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.backup.archive.ApacheDirectory;
import io.matriarch.backup.archive.LimitedVolume;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.provision.check.ClientLoad;
import io.matriarch.provision.check.ConfigSource;
import io.matriarch.provision.check.LimitResult;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.provision.check.LoadProcess;
import io.matriarch.provision.check.Release;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.provision.check.ServerHeap;
import io.matriarch.provision.check.ServerJvm;
import io.matriarch.provision.check.TrialLoad;
import io.matriarch.provision.check.VolumeCheck;
import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.Restriction;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ZnodeKeys;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotExport;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Triggers each restriction, follows its way out, and compares the list with the manual. */
@VerifyTier
class LimitChecksTest {
    private static final String MEMBER = "initLimit=5\nsyncLimit=5\nserver.1=127.0.0.1:1:2\nserver.2=127.0.0.2:1:2\n";

    @TempDir
    private Path dir;

    private Path data;
    private String settings = "";
    private long heapBytes = 16L << 20;
    private ClientLoad load = ClientLoad.UNKNOWN;
    private final List<NodeRecord> nodes = new ArrayList<>();
    private final Map<Long, Integer> sessions = new HashMap<>();

    @BeforeEach
    void createData() throws IOException {
        data = Files.createDirectories(dir.resolve("data/version-2"));
        Files.writeString(data.resolveSibling("myid"), "1");
        List.of("", "/zookeeper", "/zookeeper/config", "/zookeeper/quota").forEach(path -> add(path, 0));
        save();
    }

    @Test
    void manual_hasOneCompleteRowForEachResult() throws IOException {
        String section = Files.readString(Path.of("../docs/reference/compatibility.md"))
                .split("## Limits and refusals", -1)[1]
                .split("\n## ", -1)[0];
        List<List<String>> rows = section.lines()
                .filter(line -> line.startsWith("| `"))
                .map(line -> List.of(line.substring(2).split(" \\| ", -1)))
                .toList();
        assertThat(rows).allSatisfy(row -> assertThat(row).hasSize(4).noneMatch(String::isBlank));
        List<String> ids = rows.stream().map(row -> row.get(0).replace("`", "")).toList();
        for (String each : List.of("", MEMBER, "tickTime=x")) {
            settings = each;
            ServerCheck check = check();
            assertThat(new JsonMapper()
                            .readTree(CheckJson.of(check))
                            .get("limits")
                            .findValuesAsString("id"))
                    .containsExactlyInAnyOrderElementsOf(ids);
            StringWriter text = new StringWriter();
            new CheckText(new PrintWriter(text)).print(check);
            assertThat(text.toString()).contains(ids);
        }
    }

    @Test
    void dataOfZooKeeper_causesNoFinding_andClientLimitsNeverPass() throws IOException {
        useZooKeepersData();
        settings = MEMBER + "admin.enableServer=false";
        load = new ClientLoad(1L, 1L, List.of());
        ServerCheck check = check();
        assertThat(check.limits().values()).extracting(LimitResult::status).containsOnly(Status.PASSED, Status.UNKNOWN);
        assertThat(List.of(
                        Restriction.SESSIONS,
                        Restriction.CONNECTIONS,
                        Restriction.WATCHES,
                        Restriction.CLIENT_BUFFERS,
                        Restriction.REPLICATION_BUFFERS,
                        Restriction.TRANSACTION_SIZE))
                .allMatch(each -> check.limits().get(each).status() == Status.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "DATA_PATH, dataLogDir=~/log, dataLogDir=DIR/log",
        "MEMBERSHIP, server.1=127.0.0.1:1:2&server.1=127.0.0.2:1:2, server.1=127.0.0.1:1:2",
        "MEMBERSHIP, dynamicConfigFile=DIR/empty, ''",
        "PLUGIN, authProvider.1=com.example.Missing, ''",
        "PLUGIN, audit.enable=true&audit.impl.class=com.example.Audit, audit.enable=true",
        "IGNORED_SECURITY, zookeeper.audit.enable=true, audit.enable=true",
        "SECURITY_SETUP, secureClientPort=2281, ''",
        "SECURITY_SETUP, secureClientPort=2281&ssl.clientAuth=none&ssl.keyStore.type=PEM&ssl.keyStore.location=DIR/empty, ''"
    })
    void configuration(Restriction restriction, String wrong, String corrected) throws IOException {
        Files.createFile(dir.resolve("empty"));
        settings = wrong.replace('&', '\n').replace("DIR", dir.toString());
        expect(restriction, Status.REFUSED);
        settings = corrected.replace("DIR", dir.toString());
        expect(restriction, Status.PASSED);
    }

    @Test
    void reconfigDirectory() throws IOException {
        settings = MEMBER + "reconfigEnabled=true";
        expect(Restriction.RECONFIG_DIRECTORY, Status.PASSED);
        // Even root cannot write to a directory that does not exist.
        String file = dir.resolve("absent/zoo.cfg").toString();
        ServerCheck check = check(new ConfigSource(file, Map.of(), Map.of(file, Files.readString(zooCfg()))));
        assertThat(check.limits().get(Restriction.RECONFIG_DIRECTORY).status()).isEqualTo(Status.REFUSED);
    }

    @Test
    void misplacedData() throws IOException {
        Files.move(data.resolve("snapshot.5"), data.resolveSibling("snapshot.5"));
        expect(Restriction.MISPLACED_DATA, Status.REFUSED);
        Files.move(data.resolveSibling("snapshot.5"), data.resolve("snapshot.5"));
        expect(Restriction.MISPLACED_DATA, Status.PASSED);
    }

    @Test
    void replacedFiles() throws Exception {
        withClient(LimitChecksTest::lock);
        for (StoredFile log : logs()) {
            Files.delete(Path.of(log.path()));
        }
        expect(Restriction.REPLACED_FILES, Status.REFUSED);
        Files.delete(data.resolve("durable"));
        expect(Restriction.REPLACED_FILES, Status.PASSED);
    }

    @Test
    void emptiedMember() throws IOException {
        settings = MEMBER;
        expect(Restriction.EMPTY_VOTER, Status.PASSED);
        Files.delete(data.resolve("snapshot.5"));
        Files.writeString(data.resolve("currentEpoch"), "1");
        expect(Restriction.REPLACED_FILES, Status.WARNING);
        expect(Restriction.EMPTY_VOTER, Status.UNKNOWN);
        expect(Restriction.TREE_SIZE, Status.UNKNOWN);
        Files.createFile(data.resolveSibling("initialize"));
        expect(Restriction.REPLACED_FILES, Status.PASSED);
    }

    @Test
    void damagedHistory() throws IOException {
        Files.writeString(data.resolve("snapshot.9"), "damaged");
        expect(Restriction.DAMAGED_HISTORY, Status.REFUSED);
        Files.delete(data.resolve("snapshot.9"));
        expect(Restriction.DAMAGED_HISTORY, Status.PASSED);
    }

    @ParameterizedTest
    @CsvSource({"Invalid argument, WARNING", "Input/output error, REFUSED"})
    void volume(String error, Status expected) throws IOException {
        FileSystem files = new LimitedVolume(error);
        LimitResult result = VolumeCheck.of(ServerConfig.load(zooCfg()), files);
        assertThat(result.status()).isEqualTo(expected);
        assertThat(check().with(Restriction.VOLUME, result).exitCode()).isEqualTo(expected == Status.REFUSED ? 10 : 0);
        expect(Restriction.VOLUME, Status.PASSED);
    }

    @Test
    void databaseLargerThanTheHeap_isAFinding() throws IOException {
        for (int i = 0; i < 200; i++) {
            add("/n" + i, 100_000);
        }
        save();
        expect(Restriction.HEAP_SIZE, Status.REFUSED);
        List<Long> progress = new ArrayList<>();
        TrialLoad larger =
                LoadProcess.run(ConfigSource.of(zooCfg()), new ServerHeap(128L << 20, "test"), progress::add);
        assertThat(larger.start().database().znodes()).isEqualTo(204);
        assertThat(progress).isNotEmpty();
    }

    @Test
    void truncatedResultOfTheLoad_isUnknown() {
        ServerJvm jvm = new ServerJvm() {
            @Override
            public Process start(String mainClass) {
                return ProcessCommand.of("echo", "result {").start().process();
            }

            @Override
            public String failure(String output) {
                return "no result: " + output;
            }
        };

        TrialLoad load = LoadProcess.run(jvm, new ServerHeap(128L << 20, "test"), records -> {});

        assertThat(load.start().refusal()).isNull();
        assertThat(load.unchecked()).contains("no result");
    }

    @Test
    void listedServerThatCannotBeQueried_makesTheCheckUnknown() throws IOException {
        load = new ClientLoad(null, null, List.of("zk1 did not respond"));
        assertThat(check().exitCode()).isZero();

        load = load.requested();
        ServerCheck check = check();
        StringWriter text = new StringWriter();
        new CheckText(new PrintWriter(text)).printSummary(check);

        assertThat(check.exitCode()).isEqualTo(2);
        assertThat(CheckJson.of(check)).contains("\"outcome\":\"unknown\"", "\"starts\":null");
        assertThat(text.toString()).contains("zk1 did not respond").doesNotContain("would start", "passed.");
    }

    @Test
    void treeSize_predictsWhetherAClientCanCreate() throws Exception {
        settings = "treeHeapPercent=1";
        add("/large", 500_000);
        save();
        expect(Restriction.RESTORE_SPACE, Status.WARNING);
        LimitResult result = expect(Restriction.TREE_SIZE, Status.EXCEEDED);
        ClientAction create =
                client -> client.create("/new", new byte[10_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        assertThatThrownBy(() -> withClient(create)).isInstanceOf(KeeperException.BadArgumentsException.class);
        heapBytes = result.used() * 110;
        expect(Restriction.TREE_SIZE, Status.WARNING);
        followAdvice(result);
        expect(Restriction.TREE_SIZE, Status.PASSED);
        expect(Restriction.RESTORE_SPACE, Status.UNKNOWN);
        withClient(create);
    }

    @Test
    void listingSize_predictsWhetherGetChildrenWorks() throws Exception {
        add("/wide", 0);
        for (int i = 0; i < 3000; i++) {
            add("/wide/" + "x".repeat(1000) + i, 0);
        }
        save();
        LimitResult result = expect(Restriction.LISTING_SIZE, Status.EXCEEDED);
        assertThat(result.details().get(0)).contains("/wide");
        assertThatThrownBy(() -> withClient(client -> client.getChildren("/wide", false)))
                .isInstanceOf(KeeperException.BadArgumentsException.class);
        followAdvice(result);
        expect(Restriction.LISTING_SIZE, Status.PASSED);
        withClient(client -> client.getChildren("/wide", false));
    }

    @ParameterizedTest
    @CsvSource({"SESSIONS, EXCEEDED", "CONNECTIONS, WARNING", "WATCHES, WARNING"})
    void manyClients(Restriction restriction, Status expected) throws IOException {
        for (long id = 1; id <= 4096; id++) {
            sessions.put(id, 30_000);
        }
        save();
        load = new ClientLoad(10_000L, 1_000_000L, List.of());
        followAdvice(expect(restriction, expected));
        expect(restriction, Status.UNKNOWN);
    }

    @Test
    void runningServer_reportsItsLoad() throws Exception {
        for (String word : List.of("mntr", "srvr")) {
            try (MatriarchServer server = MatriarchServer.start(
                    builder().fourLetterWords(List.of(word)).build())) {
                assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
                load = ClientLoad.query(
                        new Network(null, 30_000), List.of(new Address("127.0.0.1", server.clientPort())));
            }
            assertThat(load.connections()).isPositive();
            assertThat(Release.reportedIn(load.responses())).allMatch(release -> release.obstacle() == null);
            assertThat(load.watches()).isEqualTo(word.equals("mntr") ? Long.valueOf(0) : null);
        }
        assertThat(check().warnings()).anyMatch(warning -> warning.contains("mntr"));
    }

    @Test
    void sequenceCounter() throws Exception {
        nodes.add(new NodeRecord("/queue", null, -1, 1, 1, 0, 0, 0, Integer.MAX_VALUE, 0, 0, 1));
        save();
        assertThat(expect(Restriction.SEQUENCE_COUNTER, Status.WARNING)
                        .details()
                        .get(0))
                .contains("/queue");
        withClient(client -> client.delete("/queue", -1));
        expect(Restriction.SEQUENCE_COUNTER, Status.PASSED);
    }

    @Test
    void transactionSize() throws IOException {
        ServerCheck check =
                check(new ConfigSource(zooCfg().toString(), Map.of("jute.maxbuffer", "100000000"), Map.of()));
        assertThat(check.limits().get(Restriction.TRANSACTION_SIZE).status()).isEqualTo(Status.WARNING);
    }

    @Test
    void adminAccess() throws IOException {
        expect(Restriction.ADMIN_ACCESS, Status.PASSED);
        settings = "enforce.auth.enabled=true\nenforce.auth.schemes=digest\n";
        expect(Restriction.ADMIN_ACCESS, Status.WARNING);
        settings += "admin.enforceClientAccess=false";
        expect(Restriction.ADMIN_ACCESS, Status.PASSED);
    }

    @Test
    void peers() throws IOException {
        settings = MEMBER
                + IntStream.range(3, 259)
                        .mapToObj(id -> "server." + id + "=127.0.0.3:" + id + ":" + (1000 + id) + ":observer\n")
                        .collect(Collectors.joining());
        expect(Restriction.PEER_CONNECTIONS, Status.EXCEEDED);
        expect(Restriction.LEADER_TIMEOUT, Status.UNKNOWN);
        settings += "observerMasterPort=2191\nmatriarch.heartbeat.maxMillis=0";
        expect(Restriction.PEER_CONNECTIONS, Status.UNKNOWN);
        expect(Restriction.LEADER_TIMEOUT, Status.PASSED);
    }

    @Test
    void directoryLock() throws IOException {
        expect(Restriction.DIRECTORY_LOCK, Status.PASSED);
        boolean listsLocks = Files.isReadable(Path.of("/proc/locks"));
        DirectoryLocks locks = DirectoryLocks.take(dir.resolve("data"), dir.resolve("data"));
        try (locks) {
            expect(Restriction.DIRECTORY_LOCK, listsLocks ? Status.WARNING : Status.UNKNOWN);
        }
        expect(Restriction.DIRECTORY_LOCK, Status.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "ADMIN_REQUESTS, zk_watch_count 100001, WARNING",
        "ADMIN_REQUESTS, zk_ephemerals_count 1.0E7, WARNING",
        "ADMIN_REQUESTS, zk_ephemerals_count 100000, UNKNOWN",
        "LEADER_TIMEOUT, zk_max_fsynctime 900, WARNING",
        "LEADER_TIMEOUT, zk_max_jvm_pause_time_ms 1200, WARNING",
        "LEADER_TIMEOUT, zk_max_fsynctime 9, UNKNOWN",
        "PEER_RELEASE, Zookeeper version: 3.9.3-c26634f, EXCEEDED",
        "PEER_RELEASE, Zookeeper version: 3.9.5-293c895, UNKNOWN"
    })
    void responseOfARunningServer(Restriction restriction, String line, Status expected) throws Exception {
        settings = MEMBER;
        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            CompletableFuture<ClientLoad> query = Background.supply(() -> ClientLoad.query(
                    new Network(null, 30_000), List.of(new Address("127.0.0.1", server.getLocalPort()))));
            for (String response : List.of("Connections: 1\n", line)) {
                try (Socket caller = server.accept()) {
                    assertThat(caller.getInputStream().readNBytes(4)).hasSize(4);
                    caller.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
                }
            }
            load = query.get();
        }
        expect(restriction, expected);
    }

    @Test
    void aclWithTheEmptyCertificateId_isReportedWithTheUpgradeStep() throws IOException {
        nodes.add(new NodeRecord("/billing", Bytes.EMPTY, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        nodes.add(new NodeRecord("/ann", Bytes.EMPTY, 2, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        save(Map.of(1L, List.of(new Acl(31, new Id("x509", ""))), 2L, List.of(new Acl(31, new Id("x509", "CN=ann")))));
        assertThat(String.join("\n", check().warnings()))
                .contains("The ACL of /billing", "security.md#certificates-without-a-subject");
    }

    /** Also asserts that only a refusal changes the exit code. */
    private LimitResult expect(Restriction restriction, Status status) throws IOException {
        ServerCheck check = check();
        LimitResult result = check.limits().get(restriction);
        assertThat(result.status()).as("%s %s", result, check.obstacles()).isEqualTo(status);
        assertThat(check.exitCode() != 0).isEqualTo(status == Status.REFUSED);
        return result;
    }

    private void followAdvice(LimitResult result) {
        heapBytes = ServerHeap.parse(result.details().get(0).replaceFirst(".*-Xmx(\\w+).*", "$1"));
    }

    private ServerCheck check() throws IOException {
        return check(new ConfigSource(zooCfg().toString(), Map.of(), Map.of()));
    }

    private ServerCheck check(ConfigSource source) {
        return ServerCheck.of(
                source,
                new ServerHeap(heapBytes, "test"),
                load,
                new ProgressLine(new PrintWriter(new StringWriter()), false));
    }

    private Path zooCfg() throws IOException {
        return Files.writeString(
                dir.resolve("zoo.cfg"), "dataDir=" + data.getParent() + "\nclientPort=2181\n" + settings);
    }

    private void useZooKeepersData() throws IOException {
        Files.delete(data.resolve("snapshot.5"));
        ApacheDirectory.copy("plain", data.getParent());
    }

    private List<StoredFile> logs() throws IOException {
        return StoredFile.logsIn(new RealFileSystem(), data.toString());
    }

    private void add(String path, int bytes) {
        nodes.add(new NodeRecord(path, Bytes.wrap(new byte[bytes]), -1, 0, 0, 0, 0, 0, 0, 0, 0, 0));
    }

    private void save() throws IOException {
        save(Map.of());
    }

    private void save(Map<Long, List<Acl>> acls) throws IOException {
        Iterator<SnapshotPiece> pieces = List.<SnapshotPiece>of(
                        new SnapshotPiece.Tables(sessions, acls),
                        new SnapshotPiece.Nodes(nodes),
                        SnapshotPiece.End.BARE)
                .iterator();
        SnapshotExport.write(new RealFileSystem(), data.resolve("snapshot.5").toString(), new Zxid(5), pieces::next);
    }

    private ServerConfig.Builder builder() throws IOException {
        return ServerConfig.builder()
                .dataDir(data.getParent())
                .clientAddress("127.0.0.1", 0)
                .memory(MemoryBudget.of(heapBytes, ServerConfig.load(zooCfg()).get(ZnodeKeys.TREE_HEAP_PERCENT)));
    }

    private interface ClientAction {
        void run(ZooKeeper client) throws Exception;
    }

    private void withClient(ClientAction action) throws Exception {
        try (MatriarchServer server = MatriarchServer.start(builder().build())) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
            ZooKeeper client = BatchClient.open(
                    "127.0.0.1:" + server.clientPort(), 30_000, event -> {}, false, new ZKClientConfig());
            try {
                action.run(client);
            } finally {
                client.close();
            }
        }
    }

    private static void lock(ZooKeeper client) throws Exception {
        client.create("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
    }
}
