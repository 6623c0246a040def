package io.matriarch.cli.ensemble;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.matriarch.cli.explain.ExplainCommand;
import io.matriarch.cli.provision.MemberCommand;
import io.matriarch.cli.restore.RestoreCommand;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The commands report no success that they have not checked, on real servers with wrong or differing configurations. */
@Timeout(240)
@VerifyTier
class UncheckedVerdictsTest {
    @TempDir
    private Path directory;

    private final List<MatriarchServer> servers = new ArrayList<>();
    private final StringWriter out = new StringWriter();

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::kill);
    }

    @ParameterizedTest
    @ValueSource(strings = {"srvr,peer", "srvr"})
    void observerInItsOwnFile_isNotAVoter(String words) throws Exception {
        List<String> lines = lines(3);
        String common = "4lw.commands.whitelist=" + words + "\n" + lines.get(0) + "\n" + lines.get(1) + "\n";
        String odd = start(3, common + lines.get(2) + ":observer\npeerType=observer");
        String all = odd + "," + start(1, common + lines.get(2)) + "," + start(2, common + lines.get(2));
        awaitServing();

        for (String sid : List.of("1", "2")) {
            assertThat(run("safe-to-stop", sid, "--servers", all)).as("%s", out).isEqualTo(1);
            assertThat(out.toString()).contains("server 3", "observer");
        }
        assertThat(run("safe-to-stop", "3", "--servers", all)).as("%s", out).isZero();
        assertThat(run("status", "--json", "--servers", all)).isEqualTo(1);
        assertThat(out.toString()).contains("\"servingVoters\":2", "runs as an observer", "\"outcome\":\"not_done\"");
    }

    /** With conf, both servers report the same id. */
    @ParameterizedTest
    @ValueSource(strings = {"srvr,peer", "*"})
    void standaloneServers_areNotOneEnsemble_unlessTheyAreOneServer(String words) throws Exception {
        String one = start(1, "4lw.commands.whitelist=" + words);
        String other = start(1, "4lw.commands.whitelist=" + words);
        awaitServing();

        assertThat(run("status", "--servers", one + "," + other)).as("%s", out).isEqualTo(1);
        assertThat(out.toString()).contains("separate standalone servers");
        try (ClientProxy alias = ClientProxy.raw(servers.getFirst().clientPort())) {
            run("status", "--servers", one + ",127.0.0.1:" + alias.port());
            assertThat(out.toString()).contains("is standalone and serving").doesNotContain("separate");
        }
    }

    /** Both servers have the same id, role and epoch. */
    @ParameterizedTest
    @ValueSource(strings = {"srvr,peer", "srvr"})
    void serverOfAnotherEnsemble_isNotASecondAddress(String words) throws Exception {
        String common = "standaloneEnabled=false\n4lw.commands.whitelist=" + words + "\n";
        String both = start(1, common + lines(1).getFirst()) + "," + start(1, common + lines(1).getFirst());
        awaitServing();

        assertThat(run("status", "--servers", both)).as("%s", out).isEqualTo(1);
        assertThat(out.toString()).startsWith("The servers do not form one ensemble");
        assertThat(run("safe-to-stop", "1", "--json", "--servers", both)).isEqualTo(2);
        assertThat(out.toString()).contains("\"safe\":null", "\"outcome\":\"unknown\"");
        assertThat(run("rolling-restart", "--servers", both)).isEqualTo(2);
    }

    @Test
    void transferToOneOfTwoLeaders_isUnknown() throws Exception {
        List<String> all = startTwoLeaders();

        assertThat(run("transfer-leader", "--to", "1", "--servers", String.join(",", all)))
                .as("%s", out)
                .isEqualTo(2);
        assertThat(run("transfer-leader", "--to", "2", "--servers", String.join(",", all.reversed())))
                .as("%s", out)
                .isEqualTo(2);
        assertThat(out.toString()).contains("do not agree");
    }

    /** The first listed server answers for itself, whether it accepts the target or not. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void transferThroughAStandaloneServerBesideOthers_isUnknown(String target) throws Exception {
        String both = start(1, "") + "," + start(2, "standaloneEnabled=false\n" + lines(2).getLast());
        awaitServing();

        assertThat(run("transfer-leader", "--to", target, "--servers", both))
                .as("%s", out)
                .isEqualTo(2);
        assertThat(out.toString()).contains("is a standalone server");
    }

    /** A standalone server calls itself server 1, whatever its myid is. */
    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void standaloneServer_hasNoLeadershipToTransfer(String target) throws Exception {
        String server = start(3, "");
        awaitServing();

        assertThat(run("transfer-leader", "--to", target, "--servers", server))
                .as("%s", out)
                .isEqualTo(1);
        assertThat(out.toString()).contains("is a standalone server").doesNotContain("server " + target);
    }

    /** The silent server may be the real leader, with writes that the other one lacks. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transferToAServerThatRunsAloneBesideASilentOne_isUnknown(boolean isStandalone) throws Exception {
        String alone = start(1, isStandalone ? "" : "standaloneEnabled=false\n" + lines(1).getFirst());
        String silent = "127.0.0.1:" + FreePorts.next();
        awaitServing();

        assertThat(run("transfer-leader", "--to", "1", "--servers", silent + "," + alone))
                .as("%s", out)
                .isEqualTo(2);
        assertThat(out.toString()).contains(isStandalone ? "is a standalone server" : "is the only voter");
        assertThat(run("transfer-leader", "--to", "1", "--servers", alone))
                .as("%s", out)
                .isEqualTo(isStandalone ? 1 : 0);
    }

    /** The server lines have no client ports, so any one silent address can be the observer. */
    @Test
    void silentObserver_explainsOnlyOneSilentAddress() throws Exception {
        String voter = start(1, String.join("\n", lines(2)) + ":observer\nstandaloneEnabled=false");
        String both = voter + ",127.0.0.1:" + FreePorts.next();
        awaitServing();

        assertThat(run("transfer-leader", "--to", "1", "--servers", both))
                .as("%s", out)
                .isZero();
        String further = "127.0.0.1:" + FreePorts.next();
        assertThat(run("transfer-leader", "--to", "1", "--servers", both + "," + further))
                .as("%s", out)
                .isEqualTo(2);
        assertThat(out.toString()).contains("is the only voter", further);
    }

    /** Server 3 follows, but is not yet in the voter's file. */
    @Test
    void respondingNonMember_doesNotMakeASilentObserverSuspect() throws Exception {
        List<String> lines = lines(3);
        String silent = "127.0.0.1:" + FreePorts.next();
        String common = "standaloneEnabled=false\n" + lines.get(0) + "\n" + lines.get(1) + ":observer;" + silent;
        String all = start(1, common) + "," + silent + ","
                + start(3, common + "\n" + lines.get(2) + ":observer\npeerType=observer");
        awaitServing();

        assertThat(run("transfer-leader", "--to", "1", "--servers", all))
                .as("%s", out)
                .isZero();
    }

    @Test
    void twoLeaders_preventEveryChange() throws Exception {
        String all = String.join(",", startTwoLeaders());
        Map<Object, List<String>> commands = Map.of(
                new EnsembleCommand(), List.of("rolling-restart"),
                new MemberCommand(), List.of("remove", "3"),
                new RestoreCommand(), List.of("--end-wait", "--yes"));

        assertSoftly(softly -> commands.forEach((command, args) -> {
            softly.assertThat(executeWith(command, args, "--servers", all))
                    .as("%s: %s", args, out)
                    .isNotZero();
            softly.assertThat(out.toString()).as("%s", args).contains("do not agree");
        }));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restore_refusesAStandaloneServerBesideOthers(boolean doesOtherRun) throws Exception {
        String other = doesOtherRun
                ? start(2, "standaloneEnabled=false\n" + lines(2).getLast())
                : "127.0.0.1:" + FreePorts.next();
        String both = start(1, "") + "," + other;
        awaitServing();

        assertThat(execute(new RestoreCommand(), "--end-wait", "--yes", "--servers", both))
                .isNotZero();
        assertThat(out.toString()).contains("is a standalone server");
    }

    @Test
    void connectionLimit_isNamedAsAPossibleCause() throws Exception {
        String server = start(1, "maxClientCnxns=1\nmaxSessionTimeout=600000");
        awaitServing();
        ZooKeeper client = new ZooKeeper(server, 600_000, event -> {});
        try {
            await().atMost(Duration.ofSeconds(60)).until(() -> client.getState().isConnected());

            assertThat(run("status", "--servers", server)).isEqualTo(2);
            assertThat(out.toString().replaceAll("\\s+", " "))
                    .contains("closed the connection", "unknown reason", "maxClientCnxns")
                    .doesNotContain("whitelist", "does not support", "ZooKeeper");
        } finally {
            client.close();
        }
    }

    @Test
    void voterAtItsConnectionLimit_isUnknown_untilItIsDown() throws Exception {
        String common = String.join("\n", lines(3));
        String two = start(1, common) + "," + start(2, common);
        awaitServing();
        String limited = start(3, common + "\nmaxClientCnxns=1\nmaxSessionTimeout=600000");
        String all = two + "," + limited;
        awaitServing();
        ZooKeeper client = new ZooKeeper(limited, 600_000, event -> {});
        try {
            await().atMost(Duration.ofSeconds(60)).until(() -> client.getState().isConnected());

            assertThat(run("safe-to-stop", "1", "--servers", all)).as("%s", out).isEqualTo(2);
            assertThat(out.toString().replaceAll("\\s+", " ")).contains("server 3", "maxClientCnxns");
            assertThat(run("verify", "--servers", all)).as("%s", out).isEqualTo(2);
        } finally {
            client.close();
        }

        servers.getLast().kill();
        assertThat(run("safe-to-stop", "1", "--servers", all)).as("%s", out).isEqualTo(1);
        assertThat(out.toString()).startsWith("no: without server 1");
        assertThat(run("status", "--servers", all)).as("%s", out).isEqualTo(1);
        assertThat(out.toString()).contains("WARNING: the ensemble would lose its quorum");
        assertThat(run("verify", "--servers", all)).as("%s", out).isEqualTo(2);
    }

    @Test
    void restartCommandThatRestartsNothing_isNoticedWithoutPeer() throws Exception {
        String common = "4lw.commands.whitelist=srvr\n" + String.join("\n", lines(3));
        String all = start(1, common) + "," + start(2, common) + "," + start(3, common);
        awaitServing();

        assertThat(run("rolling-restart", "--servers", all, "--restart-command", "true", "--wait", "5s"))
                .as("%s", out)
                .isEqualTo(1);
        assertThat(out.toString()).contains("partly done: aborted", "after 0 of 3");
    }

    @Test
    void membersThatWereNotRead_makeTheOutcomeUnknown() throws Exception {
        String common = String.join("\n", lines(3));
        String one = start(1, common);
        String all = one + "," + start(2, common) + "," + start(3, common);
        awaitServing();

        assertThat(run("verify", "--json", "--servers", all)).as("%s", out).isZero();
        assertThat(out.toString().lines().toList().getLast()).contains("\"equal\":true", "\"outcome\":\"done\"");
        assertThat(run("verify", "--servers", one)).as("%s", out).isEqualTo(2);
        assertThat(out.toString().lines().toList().getLast())
                .startsWith("not verified")
                .contains("1 of 3");
        assertThat(run("safe-to-stop", "1", "--servers", one)).as("%s", out).isEqualTo(2);

        assertThat(execute(new ExplainCommand(), "--epoch", "999", "--servers", all))
                .as("%s", out)
                .isEqualTo(1);
        assertThat(execute(new ExplainCommand(), "--epoch", "999", "--json", "--servers", one))
                .isEqualTo(2);
        assertThat(out.toString()).contains("\"outcome\":\"unknown\"");
    }

    /** Without READ, the data is hidden. Without ADMIN, the server masks the password digests. */
    @ParameterizedTest
    @ValueSource(ints = {ZooDefs.Perms.WRITE, ZooDefs.Perms.READ})
    void whatAclsHide_isNotEqual(int permissions) throws Exception {
        String server = start(1, "standaloneEnabled=false\n" + lines(1).getFirst());
        awaitServing();
        ZooKeeper client = new ZooKeeper(server, 60_000, event -> {});
        try {
            List<ACL> acl = new ArrayList<>(List.of(
                    new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE),
                    new ACL(ZooDefs.Perms.ALL, new Id("digest", "app:c2VjcmV0"))));
            client.create("/app", new byte[1], acl, CreateMode.PERSISTENT);
        } finally {
            client.close();
        }

        assertThat(run("verify", "--json", "--servers", server)).as("%s", out).isEqualTo(2);
        assertThat(out.toString().lines().toList().getLast())
                .contains("\"equal\":null", "\"outcome\":\"unknown\"", "\"hiddenByAcls\":true");
    }

    @Test
    void transfer_returnsWhenTheTargetLeads() {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            TestServer old = ensemble.leader();
            String target = Long.toString(ensemble.follower().sid());

            assertThat(run("transfer-leader", "--to", target, "--servers", old.connectString()))
                    .as("%s", out)
                    .isZero();
            run("status", "--json", "--servers", old.connectString());
            assertThat(out.toString()).startsWith("{\"leader\":" + target + ",");
            assertThat(run("transfer-leader", "--to", target, "--servers", old.connectString()))
                    .as("%s", out)
                    .isZero();
            assertThat(run("transfer-leader", "--to", "9", "--servers", old.connectString()))
                    .isEqualTo(1);
        }
    }

    private static List<String> lines(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(sid -> "server." + sid + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next())
                .toList();
    }

    /** Server 1 restarts with only its own line, and so leads beside the leader of the others. Returns the addresses of 1, 3 and 2. */
    private List<String> startTwoLeaders() throws Exception {
        List<String> lines = lines(3);
        String common = String.join("\n", lines);
        String second = start(2, common);
        String third = start(3, common);
        awaitServing();
        String alone = start(1, common);
        awaitServing();
        servers.removeLast().close();
        Path config = directory.resolve("server2/zoo.cfg");
        Files.writeString(
                config, Files.readString(config).replace(common, "standaloneEnabled=false\n" + lines.getFirst()));
        servers.add(MatriarchServer.start(ServerConfig.load(config)));
        awaitServing();
        return List.of(alone, third, second);
    }

    /** Returns the client address. */
    private String start(int sid, String settings) throws IOException {
        Path home = Files.createDirectory(directory.resolve("server" + servers.size()));
        int port = FreePorts.next();
        Files.writeString(home.resolve("myid"), sid + "\n");
        String config =
                "initLimit=30\nsyncLimit=15\nforceSync=no\nadmin.enableServer=false\nclientPortAddress=127.0.0.1\n"
                        + "clientPort=" + port + "\ndataDir=" + home + "\n" + settings + "\n";
        servers.add(MatriarchServer.start(ServerConfig.load(Files.writeString(home.resolve("zoo.cfg"), config))));
        return "127.0.0.1:" + port;
    }

    private void awaitServing() throws InterruptedException {
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(90))).isTrue();
        }
    }

    private int run(String... args) {
        return execute(new EnsembleCommand(), args);
    }

    private int execute(Object command, String... args) {
        return executeWith(command, List.of(args), "--timeout", "60s");
    }

    private int executeWith(Object command, List<String> args, String... options) {
        out.getBuffer().setLength(0);
        return new CommandLine(command)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(out, true))
                .execute(Stream.concat(args.stream(), Stream.of(options)).toArray(String[]::new));
    }
}
