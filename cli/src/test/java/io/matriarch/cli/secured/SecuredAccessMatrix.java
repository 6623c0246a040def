package io.matriarch.cli.secured;

import static io.matriarch.cli.secured.SecuredEnsemble.DATA;
import static io.matriarch.cli.secured.SecuredEnsemble.ZNODE;
import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.context.Context;
import io.matriarch.admin.discovery.LeaderTransfer;
import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.internal.will.SessionCloser;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.wire.client.OpCode;
import java.io.Console;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries each way to read or write data as an authenticated stranger, who is refused, and then as a caller who has the permission. */
class SecuredAccessMatrix extends SecuredFixture {
    /** Matches the names and the data of the owner's znodes. */
    private static final String HIDDEN = "hidden-(name|data)";

    @ParameterizedTest(name = "{0}")
    @Covers("opcode {0}")
    @CsvSource(delimiter = '|', textBlock = """
            EXISTS                  | $P false
            GET_DATA                | $P false
            GET_ACL                 | $P
            GET_CHILDREN            | $P false
            GET_CHILDREN2           | $P false
            GET_ALL_CHILDREN_NUMBER | $P
            FILTERED_LIST           | $P false false
            LIST_WITH_DATA          | $P false false true true
            LIST_RECURSIVE          | $P 10
            CHECK_NOT_EXISTS        | $P 7
            CHECK_STAT              | $P 0 STAT
            CREATE                  | $P/new data 1 ACL 0
            CREATE2                 | $P/new data 1 ACL 0
            CREATE_CONTAINER        | $P/new data 1 ACL 4
            CREATE_TTL              | $P/new data 1 ACL 5 TTL
            CREATE_IF_NOT_EXISTS    | $P/new data 1 ACL 0
            SET_DATA                | $P data 0
            SET_ACL                 | $P 1 ACL 0
            DELETE                  | $P/hidden-name 0
            TRY_REMOVE              | $P/hidden-name 0
            REMOVE_RECURSIVE        | $P 10
            """)
    void request(String name, String body) throws Exception {
        int opcode = OpCode.class.getField(name).getInt(null);
        String path = newSubtree();
        try (RawClient denied = stranger.connect();
                RawClient allowed = owner.connect()) {
            Stat before = allowed.exists(path, false);
            List<Object> fields = Stream.of(body.split(" "))
                    .<Object>map(word -> switch (word) {
                        case "true", "false" -> Boolean.valueOf(word);
                        case "ACL" -> ZooDefs.Ids.OPEN_ACL_UNSAFE.get(0);
                        case "STAT" -> before;
                        case "TTL" -> 60_000L;
                        default -> word.matches("\\d+") ? Integer.valueOf(word) : word.replace("$P", path);
                    })
                    .toList();

            assertThat(denied.send(opcode, fields)).isEqualTo(Code.NOAUTH);
            assertThat(allowed.exists(path, false)).isEqualTo(before);
            assertThat(allowed.send(opcode, fields)).isEqualTo(Code.OK);
        }
    }

    @Test
    @Covers({"opcode MULTI", "opcode CHECK", "opcode MULTI_READ"})
    void multi() throws Exception {
        String path = newSubtree();
        try (RawClient denied = stranger.connect();
                RawClient allowed = owner.connect()) {
            for (Op read : List.of(Op.getData(path), Op.getChildren(path))) {
                assertThat(denied.multi(List.of(read)))
                        .containsExactly(new OpResult.ErrorResult(Code.NOAUTH.intValue()));
                assertThat(allowed.multi(List.of(read)).get(0).getType()).isEqualTo(read.getType());
            }
            for (Op write : List.of(
                    Op.check(path, 0),
                    Op.setData(path, null, 0),
                    Op.create(path + "/new", null, ensemble.ownerAcl(), CreateMode.PERSISTENT),
                    Op.delete(path + "/new", 0))) {
                assertThatThrownBy(() -> denied.multi(List.of(write)))
                        .isInstanceOf(KeeperException.NoAuthException.class);
                allowed.multi(List.of(write));
            }
        }
    }

    /** Only the leader issues this operation. Its body is a path without a length. */
    @Test
    @Covers("opcode DELETE_CONTAINER")
    void deleteContainer() throws Exception {
        try (RawClient denied = stranger.connect();
                RawClient allowed = owner.connect()) {
            String path = allowed.create("/app/box", new byte[0], ensemble.ownerAcl(), CreateMode.CONTAINER);
            long unprefixed = ByteBuffer.wrap(path.getBytes(UTF_8)).getLong();
            assertThat(denied.send(OpCode.DELETE_CONTAINER, List.of(unprefixed)))
                    .isNotEqualTo(Code.OK);
            assertThat(ensemble.read(path)).isNotNull();
        }
    }

    @Test
    @Covers("opcode GET_EPHEMERALS")
    void ephemerals() throws Exception {
        try (RawClient denied = stranger.connect();
                RawClient allowed = activeOwner()) {
            assertThat(denied.getEphemerals("/")).isEmpty();
            assertThat(allowed.getEphemerals("/")).hasSize(1);
        }
    }

    @ParameterizedTest
    @Covers("opcode AUTH")
    @ValueSource(strings = {"digest", "x509", "sasl", "super"})
    void claimingTheOwnersName(String scheme) throws Exception {
        try (RawClient denied = stranger.connect()) {
            denied.addAuthInfo(
                    scheme,
                    (scheme.equals("digest") ? "owner:wrong" : mode.id("owner").getId()).getBytes(UTF_8));
            assertThatThrownBy(() -> denied.getData(ZNODE, false, null)).isInstanceOf(KeeperException.class);
        }
    }

    @Test
    @Covers("opcode SASL")
    void clientWithoutCredentials() throws Exception {
        List<String> lines = Files.readAllLines(stranger.context()).stream()
                .filter(line -> !line.startsWith("zookeeper.ssl.keyStore") && !line.startsWith("zookeeper.sasl"))
                .toList();
        ProcessResult result = ensemble.terminal.run(Files.write(newPath(), lines), "", "shell ls /");
        assertRefused(result, mode.hasTls() ? "certificate" : "SASL|authenticat");
        assertThat(stranger.run("shell ls /")).contains("app");
    }

    @ParameterizedTest(name = "{0}")
    @Covers("opcode {0}")
    @CsvSource(delimiter = '|', textBlock = """
            EXISTS       | false | false
            ADD_WATCH    | true  | false
            SET_WATCHES  | false | true
            SET_WATCHES2 | true  | true
            """)
    void watch(String opcode, boolean isPersistent, boolean reconnects) throws Exception {
        for (Caller caller : List.of(stranger, owner)) {
            String closed = ZNODE + opcode + caller.name;
            String open = "/app/" + opcode + caller.name;
            List<String> seen = new CopyOnWriteArrayList<>();
            Watcher watcher =
                    event -> seen.add(event.getPath() == null ? event.getState().name() : event.getPath());
            try (RawClient client = caller.connect();
                    RawClient writer = owner.connect()) {
                if (isPersistent) {
                    client.addWatch("/", watcher, AddWatchMode.PERSISTENT_RECURSIVE);
                } else {
                    client.exists(closed, watcher);
                    client.exists(open, watcher);
                }
                if (reconnects) {
                    seen.clear();
                    client.updateServerList(ensemble.address(2));
                    await().until(() -> seen.contains("SyncConnected"));
                    client.whoAmI();
                }
                writer.create(closed, null, ensemble.ownerAcl(), CreateMode.EPHEMERAL);
                writer.create(open, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                await().until(() -> seen.contains(open));
                assertThat(seen.contains(closed)).as(caller.name).isEqualTo(caller.equals(owner));
            }
        }
    }

    @Test
    void noFourLetterWordRevealsZnodesOrSessions() throws Exception {
        try (RawClient client = activeOwner()) {
            for (String word : Inventory.fourLetterWords()) {
                assertThat(stranger.word(1, word.equals("lead") ? "lead\n" : word))
                        .as(word)
                        .isNotEmpty()
                        .doesNotContainPattern(HIDDEN)
                        .doesNotContain(Long.toHexString(client.getSessionId()));
            }
        }
    }

    @Test
    void noAdminRouteRevealsZnodesOrPasswords() throws Exception {
        try (RawClient client = activeOwner()) {
            List<String> revealing = new ArrayList<>();
            for (String route : Inventory.adminRoutes()) {
                String url = route.replace("admin ", ensemble.adminUrl(1));
                assertThat(stranger.get(url).body())
                        .as(url)
                        .doesNotContainPattern(HIDDEN)
                        .doesNotContain(DigestAuthenticationProvider.generateDigest(SecurityMode.SUPERUSER));
                if (admin.get(url).body().contains(client.getEphemerals().get(0))) {
                    revealing.add(route);
                }
            }
            assertThat(revealing).contains("admin /commands/dump", "admin /commands/snapshot");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "snapshot",
                "history_files",
                "session_record",
                "environment",
                "system_properties",
                "initial_configuration",
                "set_trace_mask?traceMask=1",
                "stat_reset",
                "connection_stat_reset",
                "observer_connection_stat_reset"
            })
    void commandOfAdministrators(String command) throws Exception {
        String url = ensemble.adminUrl(1) + "/commands/" + command;
        stranger.get(url).assertRefused();
        owner.get(url).assertRefused();
        admin.get(url).ok();
    }

    @Test
    void onlyAdministratorsCloseSessions() throws Exception {
        try (RawClient client = owner.connect(1)) {
            String session = "0x" + Long.toHexString(client.getSessionId());
            String url = ensemble.adminUrl(1) + "/commands/close_session?id=" + session;
            stranger.send("POST", url, "").assertRefused();
            owner.send("POST", url, "").assertRefused();
            admin.send("POST", url, "").ok();
        }
    }

    @Test
    void onlyAdministratorsShedConnections() throws Exception {
        String url = ensemble.adminUrl(1) + "/commands/shed_connections";
        String body = "{\"percentage\":0}";
        stranger.send("POST", url, body).assertRefused();
        owner.send("POST", url, body).assertRefused();
        admin.send("POST", url, body).ok();
    }

    @ParameterizedTest(name = "{0}")
    @Covers("console {0}")
    @CsvSource(delimiter = '|', textBlock = """
            GET /znode?path=$P                               | ''
            GET /znode?path=$P&raw=true                      | ''
            GET /znodes?path=$P&data=true                    | ''
            POST /znode?path=$P/new                          | data
            PUT /znode?path=$P&version=0                     | data
            DELETE /znode?path=$P/hidden-name&version=0      | ''
            DELETE /znode?path=$P&version=0&recursive=true   | ''
            PUT /acl?path=$P&version=0                       | [{"scheme":"ip","id":"127.0.0.9","perms":"r"}]
            POST /multi                                      | [{"op":"create","path":"$P/new","data":"x"}]
            """)
    void consoleRequest(String request, String body) throws Exception {
        for (Console console : consoles()) {
            String path = newSubtree();
            assertOnlyTheUserMay(console, request.replace("$P", path), body.replace("$P", path));
        }
    }

    /** A write is made so that it cannot succeed twice. The user's success therefore shows that the stranger changed nothing. */
    private void assertOnlyTheUserMay(Console console, String request, String body) throws Exception {
        String[] words = request.split(" ");
        stranger.send(words[0], console.api() + words[1], body).assertRefused();
        console.send(words[0], words[1], body).ok();
    }

    @Test
    void separateConsoleDoesNotWriteWithItsOwnIdentity() throws Exception {
        var request = HttpRequest.newBuilder(URI.create(separateConsole() + "/znode?version=-1&path=" + ZNODE))
                .DELETE();
        var response = HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(ensemble.read(ZNODE)).isEqualTo(DATA);
    }

    @ParameterizedTest(name = "{0}")
    @Covers("console GET {0}")
    @CsvSource(textBlock = """
            /overview
            /members
            /elections
            /elections/1
            /load
            /sessions?watches=true
            /znodes?path=/&data=true
            /history?path=/
            /identity?path=/app
            """)
    void consoleListing(String route) throws Exception {
        try (RawClient client = activeOwner()) {
            for (Console console : consoles()) {
                client.getData(ZNODE, false, null);
                assertThat(stranger.get(console.api() + route).body()).doesNotContainPattern(HIDDEN);
            }
        }
    }

    @Test
    @Covers("console GET /events")
    void consoleEvents() throws Exception {
        for (Console console : consoles()) {
            String url = console.api() + "/events?path=/";

            try (Stream<String> denied = stranger.lines(url);
                    Stream<String> allowed = owner.lines(url);
                    RawClient writer = admin.connect()) {
                newSubtree();
                writer.create("/public", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                assertThat(readUntil(denied, "/public")).doesNotContainPattern(HIDDEN);
                assertThat(readUntil(allowed, "/public")).containsPattern(HIDDEN);
            }
        }
    }

    @Test
    @Covers({"console GET /history/data", "console DELETE /sessions"})
    void historyAndSessionsInTheBuiltInConsole() throws Exception {
        String path = newSubtree();
        try (RawClient client = owner.connect()) {
            await().until(
                            () -> builtIn()
                                    .send("GET", "/history?path=" + path, "")
                                    .ok(),
                            body -> body.contains("hidden-name"));
            assertThat(stranger.get(builtIn().api() + "/history?path=" + path).body())
                    .doesNotContainPattern(HIDDEN);
            String data = "/history/data?path=" + path + "&zxid=0x"
                    + Long.toHexString(client.exists(path, false).getCzxid());
            assertThat(stranger.get(builtIn().api() + data).status()).isIn(401, 403, 404);
            assertThat(builtIn().send("GET", data, "").ok()).contains(DATA);
            assertOnlyTheUserMay(
                    new Console(builtIn().api(), admin),
                    "DELETE /sessions?session=0x" + Long.toHexString(client.getSessionId()),
                    "");
        }
    }

    @Test
    @Covers({
        "console GET /leader",
        "console GET /candidates",
        "console POST /leader/run",
        "console POST /leader/pause",
        "console POST /leader/resume",
        "console POST /leader/step-down"
    })
    void leaderRequests() throws Exception {
        try (Terminal.Daemon job = startJob()) {
            for (String command :
                    List.of("leader", "leader pause", "leader resume", "leader run", "leader step-down")) {
                assertRefused(stranger.attempt(command, "--path", JOB), "permission|denied");
            }
            for (Console console : consoles()) {
                assertThat(stranger.get(console.api() + "/candidates").body()).doesNotContain(JOB);
                assertOnlyTheUserMay(console, "GET /leader?path=" + JOB_ELECTION, "");
                for (String request : List.of("GET /candidates", "POST /leader/pause", "POST /leader/resume")) {
                    assertOnlyTheUserMay(console, request + "?path=" + JOB, "");
                }
                stranger.send("POST", console.api() + "/leader/run?path=" + JOB, "")
                        .assertRefused();
                stranger.send("POST", console.api() + "/leader/step-down?path=" + JOB, "")
                        .assertRefused();
            }
            try (RawClient denied = stranger.connect();
                    RawClient allowed = owner.connect()) {
                assertThat(ZKUtil.listSubTreeBFS(allowed, JOB))
                        .hasSizeGreaterThan(1)
                        .allSatisfy(path -> assertThat(denied.send(OpCode.GET_DATA, List.of(path, false)))
                                .isEqualTo(Code.NOAUTH));
            }
            assertThat(job.process().output()).isEmpty();
            owner.run("leader run --path", JOB);
            job.awaitText("job ran");
        }
    }

    @Test
    @Covers({"sidecar /election", "sidecar /lock"})
    void sidecar() throws Exception {
        String address = "127.0.0.1:" + ensemble.port("sidecar");
        admin.run("shell create /own none world:anyone:cdrw");
        try (Terminal.Daemon sidecar = stranger.start("sidecar --listen", address)) {
            sidecar.awaitText("listening");
            for (String route : List.of("/election", "/lock")) {
                assertThat(readUntil(stranger.lines("http://" + address + route + "?path=/app"), "permission"))
                        .doesNotContain("\"leading\"")
                        .doesNotContainPattern(HIDDEN);
                readUntil(stranger.lines("http://" + address + route + "?path=/own" + route), "\"leading\"");
            }
        }
    }

    @Test
    void willWithTheWrongPassword_closesNothing() throws Exception {
        try (RawClient client = owner.connect()) {
            String path = client.create("/app/mine", new byte[0], ensemble.ownerAcl(), CreateMode.EPHEMERAL);
            List<InetSocketAddress> servers =
                    List.of(InetSocketAddress.createUnresolved("localhost", ensemble.port("client2")));
            SessionCloser closer = new SessionCloser(
                    Runnable::run, Context.read(stranger.context()).access().login(), servers);
            assertThat(closer.close(new LastWill(client.getSessionId(), new byte[16], 60_000, servers, mode.hasTls())))
                    .as("answered")
                    .isTrue();
            assertThat(client.setData(path, new byte[1], -1).getEphemeralOwner())
                    .isEqualTo(client.getSessionId());
        }
    }

    @Test
    void elect() throws Exception {
        try (Terminal.Daemon elect =
                stranger.start("elect --path /app -- echo started").awaitText("permission")) {
            assertThat(elect.process().output()).isEmpty();
        }
    }

    @Test
    void joiningAsAnObserver() throws Exception {
        for (Caller caller : List.of(stranger, owner)) {
            Path copy = Files.createDirectory(newPath());
            assertRefused(caller.attempt("backup --to", copy), "certificate|SASL|rejected");
            try (Stream<Path> files = Files.walk(copy)) {
                assertThat(files.map(file -> file.getFileName().toString()))
                        .noneMatch(name -> name.matches("(snapshot|log)\\..*"));
            }
            assertRefused(caller.attempt("ensemble verify --leader-only"), "certificate|SASL|rejected");
        }
        admin.run("backup --to", newPath());
        admin.run("ensemble verify --leader-only");
    }

    @Test
    @Order(LAST)
    void historyAndRestore() throws Exception {
        String path = newSubtree();
        Path backup = newPath();
        admin.run("backup --to", backup);
        owner.run("shell set", path, "backed-up");
        admin.run("backup --to", backup);
        owner.run("shell deleteall", path);

        assertThat(stranger.run("history --from", backup, path))
                .doesNotContain(mode.id("owner").getId());
        assertThat(admin.runOverHttp("history --from", backup, path))
                .contains(mode.id("owner").getId());

        Object[] source = {"--yes", "--at", "latest", "--from", backup, "--save-dir", ensemble.directory};
        assertRefused(stranger.attempt("restore --path " + path, source), "permission|denied");
        assertRefused(owner.attempt("restore --no-wait", source), "permission|denied|superuser");
        String url = ensemble.adminUrl(ensemble.leader()) + "/commands/";
        owner.send("POST", url + "restore", admin.get(url + "snapshot").ok()).assertRefused();
        assertThat(ensemble.read(path)).isNull();

        owner.run("restore --path " + path, source);
        assertThat(ensemble.read(path)).isEqualTo("backed-up");
        admin.runOverHttp("restore --no-wait", source);
        ensemble.awaitServing();
    }

    @Test
    void exportAndImport() throws Exception {
        String path = newSubtree();
        Path file = newPath();
        assertRefused(stranger.attempt("shell export", path, file), "permission");
        assertThat(file).doesNotExist();
        owner.run("shell export", path, file);
        assertRefused(stranger.attempt("shell import", file, path + "/copy"), "permission");
        assertThat(ensemble.read(path + "/copy")).isNull();
        owner.run("shell import", file, path + "/copy");
        assertThat(ensemble.read(path + "/copy")).isEqualTo(DATA);
    }

    @Test
    @Covers("opcode RECONFIG")
    @Order(LAST)
    void reconfig() throws Exception {
        String line = ensemble.memberLine(4, "observer");
        assertRefused(owner.attempt("shell reconfig -add", line), "permission");
        assertThat(ensemble.read("/zookeeper/config")).doesNotContain(line);
        assertThat(admin.run("shell reconfig -add", line)).contains(line);
        admin.run("shell reconfig -remove 4");
    }

    @Test
    @Order(LAST)
    void transferOfLeadership() throws Exception {
        int leader = ensemble.leader();
        int next = ensemble.follower();
        assertThat(transferAs(owner, next)).contains("refused", "administrator");
        assertThat(ensemble.leader()).isEqualTo(leader);
        assertThat(transferAs(admin, next)).startsWith("done");
        assertThat(ensemble.leader()).isEqualTo(next);
    }

    /** Makes the request that the command makes from another host. A server does not ask callers on its own host for credentials. */
    private String transferAs(Caller caller, int target) throws Exception {
        Network network =
                new Network(null, 60_000, Context.read(caller.context()).access());
        return LeaderTransfer.requestAsAdministrator(
                network, new Address("localhost", ensemble.port("client" + ensemble.leader())), target);
    }

    private static void assertRefused(ProcessResult result, String reason) {
        assertThat(result.exitCode()).as("%s", result).isIn(1, 2);
        assertThat(result.output() + result.errors())
                .containsPattern("(?i)" + reason)
                .doesNotContain(DATA);
    }

    @Test
    void aConsoleWithAnImplicitContext_needsItsPassword() throws Exception {
        try (Terminal.Daemon console = admin.start("console --port 0").awaitText("http://.*/\n")) {
            assertThat(stranger.get(console.process().output().strip() + "api/v1/znode?path=/app")
                            .status())
                    .isEqualTo(401);
            assertThat(console.errors()).containsPattern("password \\S{36}");
        }
    }
}
