package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.auth;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.run;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.shell;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.ApacheDirectory;
import io.matriarch.backup.archive.Archive;
import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.cli.restore.Restores.Outcome;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.wire.Zxid;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** History, restore, export and import with isolated applications: no copy is disclosed, and nothing unreadable counts as done. */
@Timeout(180)
@VerifyTier
class PrivateCopyTest {
    private static final String ANN = "ann:secret";
    private static final String BILLING = "billing:secret";
    private static final String REPORTS = "reports:secret";

    @TempDir
    private Path directory;

    private Path data;
    private MatriarchServer server;
    private ZooKeeper client;
    private Zxid point;

    @BeforeEach
    void start() throws Exception {
        data = directory.resolve("data");
        server = Restores.server(data, "matriarch.isolation=true");
        client = superuser(address(server));
        put(
                client,
                IsolationPolicy.PATH,
                "private /billing " + identity(BILLING) + "private /reports " + identity(REPORTS)
                        + "grant r /billing/shared " + identity(REPORTS) + "administrator " + identity(ANN));
        for (String path : List.of("/billing", "/billing/shared", "/reports", "/billing/db")) {
            put(client, path, "");
        }
        point = put(client, "/billing/db/password", "hunter2");
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    private static String identity(String login) throws Exception {
        return "digest:" + DigestAuthenticationProvider.generateDigest(login) + "\n";
    }

    private List<Object> as(String login) throws Exception {
        return List.of("--servers", address(server), auth(directory, login));
    }

    /** A standalone server does not announce its admin port. */
    private List<Object> contextOf(String login) throws Exception {
        Path file = Files.write(
                directory.resolve("context.properties"),
                List.of(
                        "matriarch.servers=" + address(server),
                        "matriarch.adminUrls=http://127.0.0.1:" + server.adminPort(),
                        "matriarch.auth=" + auth(directory, login).get(1)));
        return List.of("--context", file);
    }

    private Outcome restoreAs(String login, Object... more) throws Exception {
        return restore("--from", data, "--at", point, as(login), "--save-dir", directory, List.of(more));
    }

    @Test
    void administrator_findsADeletionInTheServersLog_andThePrintedCommandRestoresIt() throws Exception {
        ZKUtil.deleteRecursive(client, "/billing");

        String text = run(new HistoryCommand(), "/billing", contextOf(ANN))
                .succeeded()
                .text();
        assertThat(text).contains("Deletion of 4 znodes", "127.0.0.1", "super").doesNotContain("--from", "Gap");

        assertThat(restore(Restores.printed("restore", text).getFirst(), "--yes")
                        .succeeded()
                        .text())
                .contains("4 created")
                .doesNotContain("Warning");
        assertThat(get(client, "/billing/db/password")).isEqualTo("hunter2");
    }

    @Test
    void serverSendsItsLogOnlyToAnAdministrator_andNoOtherFile() throws Exception {
        run(new HistoryCommand(), "/billing", contextOf(BILLING))
                .failedWith("403", "administrator's context", "--from");

        String log = Archive.open(data).logs().getFirst().name();
        assertThat(status(log, ANN)).isEqualTo(200);
        assertThat(status(log, BILLING)).isEqualTo(403);
        assertThat(status("sessionSecret", ANN)).isEqualTo(400);
        assertThat(status("../zoo.cfg", ANN)).isEqualTo(400);
    }

    private int status(String name, String login) throws Exception {
        URI url = URI.create("http://127.0.0.1:" + server.adminPort() + "/commands/history_files?name=" + name);
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(url)
                                    .header("Authorization", "digest " + login)
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    @Test
    void unreadableZnodes_areUnknown() throws Exception {
        Path file = directory.resolve("export.json");
        shell(as(ANN), "export", "/billing/db", file).succeeded();
        ZKUtil.deleteRecursive(client, "/billing/db");

        assertThat(run(new HistoryCommand(), "/billing/db", "--from", data, as(REPORTS))
                        .text())
                .contains("--context ensemble/admin");
        for (Outcome outcome : List.of(
                restoreAs(REPORTS, "/billing/db"),
                restoreAs(REPORTS, "/billing/db", "--yes"),
                shell(as(REPORTS), "import", file))) {
            outcome.unknownWith("administrator");
            assertThat(outcome.text()).doesNotContain("Exist", "Imported");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, BILLING})
    void copyOfAPrivateSubtree_staysPrivate(String login) throws Exception {
        Path file = directory.resolve("export.json");
        shell(as(login), "export", "/billing/db", file).succeeded();
        for (String target : List.of("/inspect", "/reports/db", "/billing/shared/db")) {
            restoreAs(login, "/billing/db", "--to", target, "--yes").failedWith("private", target);
            shell(as(login), "import", file, target).failedWith("private", target);
            assertThat(client.exists(target, false)).isNull();
        }
        restoreAs(login, "/billing/db", "--to", "/billing/inspect", "--yes").succeeded();
        assertThat(get(client, "/billing/inspect/password")).isEqualTo("hunter2");

        shell(as(login), "import", "-a", "auth::cdrwa", file, "/mine").succeeded();
        shell(as(REPORTS), "get", "/mine/password").failedWith("permission");
    }

    @Test
    void ownersCopyBelowItsSource_reachesNoGrantee() throws Exception {
        Path file = directory.resolve("export.json");
        shell(as(BILLING), "export", "/billing", file).succeeded();

        shell(as(BILLING), "import", file, "/billing/shared/copy").failedWith("private", "administrator");
        assertThat(client.exists("/billing/shared/copy", false)).isNull();
    }

    @Test
    void ownersImport_succeedsOnlyInTheEnsembleOfTheExport() throws Exception {
        Path file = directory.resolve("export.json");
        shell(as(BILLING), "export", "/billing", file).succeeded();
        shell(as(BILLING), "import", file).succeeded();

        String production = address(server);
        MatriarchServer staging = Restores.server(directory.resolve("staging"), "matriarch.isolation=true");
        stop();
        server = staging;
        client = superuser(address(server));
        put(client, IsolationPolicy.PATH, "administrator " + identity(ANN));

        shell(as(BILLING), "import", file).failedWith("/billing", "private", production);
        assertThat(client.exists("/billing", false)).isNull();
    }

    @Test
    void ownersImport_recognizesAnEnsembleByItsId() throws Exception {
        Path file = directory.resolve("export.json");
        try (TestEnsemble ensemble = TestEnsemble.builder()
                .servers(3)
                .settings(config -> config.superDigest(Restores.superDigest()))
                .start()) {
            client.close();
            client = superuser(ensemble.connectString());
            put(client, IsolationPolicy.PATH, "private /billing " + identity(BILLING), ZooDefs.Ids.CREATOR_ALL_ACL);
            put(client, "/billing", "secret");
            String reversed = String.join(
                    ",", List.of(ensemble.connectString().split(",", -1)).reversed());

            shell("--servers", ensemble.connectString(), auth(directory, BILLING), "export", "/billing", file)
                    .succeeded();
            shell("--servers", reversed, auth(directory, BILLING), "import", file)
                    .succeeded();
        }
        shell(as(BILLING), "import", file).failedWith("private in ensemble ", address(server));
    }

    @Test
    void periodThatStartsBeforeTheFiles_isUnknown() throws Exception {
        Path copy = directory.resolve("copy");
        ApacheDirectory.copy("plain", copy);
        run(new HistoryCommand(), "/never", "--from", copy, "--since", "0x1").succeeded();

        Files.delete(copy.resolve("version-2/log.1"));
        Files.delete(copy.resolve("version-2/snapshot.0"));
        run(new HistoryCommand(), "/never", "--from", copy, "--since", "0x1").unknownWith("gap");
        run(new HistoryCommand(), "/", "--from", copy, "--since", "0x1").unknownWith("gap");
    }

    @Test
    void dataOfARemovedApplication_isNotPublished_alsoIfExportedBelowAChroot() throws Exception {
        Path file = directory.resolve("export.json");
        shell("--servers", address(server) + "/billing", auth(directory, BILLING), "export", "/db", file)
                .succeeded();
        ZKUtil.deleteRecursive(client, "/billing");
        set(client, IsolationPolicy.PATH, "administrator " + identity(ANN));

        restoreAs(ANN, "/billing", "--yes").failedWith("was private");
        shell(as(ANN), "import", file).failedWith("/billing/db", "private");
        assertThat(client.getChildren("/", false)).doesNotContain("billing", "db");
    }

    @Test
    void fileOfFormat1_isJudgedByThePresentPolicy() throws Exception {
        Path file = Files.writeString(directory.resolve("old.json"), """
                {"format":"matriarch-subtree","version":1,"root":"/billing/old","znodes":[
                {"path":"/billing/old","data":"x","acl":[{"scheme":"world","id":"anyone","perms":"cdrwa"}]}]}""");

        shell(as(ANN), "import", file, "/inspect").failedWith("private");
        shell(as(BILLING), "import", file, "/inspect").failedWith("private");
        shell(as(BILLING), "import", file).succeeded();
    }

    @Test
    void overwrite_restrictsTheAclBeforeItWritesTheData() throws Exception {
        client.addAuthInfo("digest", BILLING.getBytes(StandardCharsets.UTF_8));
        point = put(client, "/key", "secret", ZooDefs.Ids.CREATOR_ALL_ACL);
        set(client, "/key", "public");
        long opened = client.setACL("/key", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1).getMzxid();

        restoreAs(ANN, "/key", "--overwrite", "--yes").succeeded();

        String changes = run(new HistoryCommand(), "/key", "--from", data, "--since", new Zxid(opened + 2), "--json")
                .succeeded()
                .text();
        assertThat(changes.lines()
                        .filter(line -> line.contains("\"type\":\"change\""))
                        .map(line -> line.contains("\"acl\"")))
                .containsExactly(true, false, true);
        assertThat(get(client, "/key")).isEqualTo("secret");
    }
}
