package io.matriarch.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.znode.ReplaceableSession.ConnectOptions;
import io.matriarch.backup.subtree.PlanPolicy.Counters;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.transfer.ImportSettings;
import io.matriarch.backup.transfer.ImportSettings.OnDifference;
import io.matriarch.backup.transfer.LivePolicy;
import io.matriarch.backup.transfer.SubtreeImport;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestServer;
import io.matriarch.testkit.junit.Matriarch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.AsyncCallback.VoidCallback;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Matriarch
@VerifyTier
class ExportImportTest {
    private static final String OPEN =
            "\"data\":\"x\",\"acl\":[{\"scheme\":\"world\",\"id\":\"anyone\",\"perms\":\"cdrwa\"}]";
    private static final String READ_ONLY = OPEN.replace("cdrwa", "r");

    private final StringWriter said = new StringWriter();
    private String servers;
    private Path file;
    private Session session;
    private Shell shell;

    /** Each test has its own chroot. */
    @BeforeEach
    void connect(TestServer server, @TempDir Path directory) throws Exception {
        file = directory.resolve("tree.json");
        Screen screen = new Screen(new PrintWriter(said), new PrintWriter(said), Screen.Style.PLAIN, false);
        servers = server.connectString() + "/" + UUID.randomUUID();
        session = new Session(screen, new ConnectOptions(30_000, 30_000, true, false, ClientAccess.plain()), servers);
        shell = new Shell(session, screen, "");
        session.connect(servers);
        ok("create /");
    }

    @AfterEach
    void close() {
        session.close();
    }

    private String run(int exit, String line) {
        said.getBuffer().setLength(0);
        assertThat(shell.execute(line.replace("FILE", file.toString())))
                .as(() -> line + ": " + said)
                .isEqualTo(exit);
        return said.toString();
    }

    private String ok(String... lines) {
        String last = "";
        for (String line : lines) {
            last = run(Shell.OK, line);
        }
        return last;
    }

    /** Writes a file with the root /app, from pairs of a path and the other fields. */
    private void write(String... znodes) throws IOException {
        StringBuilder text =
                new StringBuilder("{\"format\":\"matriarch-subtree\",\"version\":1,\"root\":\"/app\",\"znodes\":[");
        for (int i = 0; i < znodes.length; i += 2) {
            text.append(i == 0 ? "\n" : ",\n").append("{\"path\":\"%s\",%s}".formatted(znodes[i], znodes[i + 1]));
        }
        Files.writeString(file, text + "]}");
    }

    @Test
    void skippedCounters_areNoSuccessUnlessTheUserChoosesThat() throws Exception {
        write("/app", OPEN, "/app/item-0000010500", OPEN);
        assertThat(run(1, "import -n FILE")).contains("would stay behind");
        assertThat(run(1, "import FILE")).contains("2 created", "-s advances", "-S leaves");
        run(Shell.USAGE, "import -s -S FILE");
        assertThat(ok("import -S FILE")).contains("2 unchanged").doesNotContain("behind");
        assertThat(ok("create -s /app/next-")).contains("next-0000000001");
        assertThat(ok("import -s FILE", "create -s /app/next-")).contains("next-0000010501");
    }

    @Test
    void aCopyAtAnotherPathExportsAsTheSameFile() throws Exception {
        ok(
                "addauth digest ann:secret",
                "create /app",
                "create /app/empty ''",
                "create /app/bin",
                "set -b /app/bin /wA=");
        ok(
                "create /app/own x auth::cdrwa",
                "create /app/own/child y",
                "setAcl /app/own auth::ra",
                "create -e /app/lock");
        for (int i = 0; i < 150; i++) {
            ok("create -s /app/empty/n-");
        }
        assertThat(ok("export /app FILE")).contains("155 znodes", "1 ephemeral");
        String original = Files.readString(file);

        assertThat(ok("import -n FILE /copy")).contains("155 created");
        run(Shell.FAILED, "stat /copy");
        ok("import FILE /copy");
        assertThat(ok("import FILE /copy")).contains("155 unchanged");

        assertThat(run(Shell.FAILED, "export /copy FILE")).contains("-o");
        ok("export -o /copy FILE");
        assertThat(Files.readString(file)).isEqualTo(original.replace("\"/app", "\"/copy"));
    }

    @Test
    void theRootCanBeSourceAndTarget() {
        ok("create /zookeeper ordinary", "export / FILE", "import FILE /copy");
        assertThat(ok("get /copy/zookeeper")).contains("ordinary");

        ok("create /copy/new", "export -o /copy FILE", "import FILE /", "stat /new");
    }

    @Test
    void existingZnodesFailTheImportUnlessKeptOrOverwritten() {
        ok("create /app", "create /app/a", "create /app/b old", "create /app/c", "export /app FILE");
        ok("delete /app/a", "set /app/b new", "setAcl /app/c world:anyone:ra");

        assertThat(run(Shell.FAILED, "import FILE")).contains("/app/b", "/app/c", "-o", "-k");
        assertThat(ok("ls /app")).contains("[b, c]");
        assertThat(ok("import -k FILE", "get /app/b")).contains("new");
        assertThat(ok("import -o FILE")).contains("2 overwritten");
        assertThat(ok("import FILE")).contains("4 unchanged");
    }

    @Test
    void maskedHashesNeedAnotherAcl_andAnUnreadableZnodeFailsTheExport() {
        ok("create /app x world:anyone:r,digest:ann:hash:cdrwa", "create /hidden x digest:ann:hash:cdrwa");
        assertThat(run(Shell.FAILED, "export / FILE")).contains("/hidden");
        assertThat(file.getParent()).isEmptyDirectory();

        assertThat(ok("export /app FILE")).contains("masked");
        assertThat(run(Shell.FAILED, "import FILE /copy")).contains("line 2", "masked", "-a");
        ok("import -a world:anyone:cdrwa FILE /copy", "set /copy y");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /app/a   | x     | x                   | twice
            /app/b/c | x     | x                   | /app/b;
            /app/b   | world | unknown             | Acl is not valid
            /app/b   | "x"   | "x","ttlMillis":100 | extendedTypesEnabled
            /app/b   | "x"   | "LARGE"             | jute.maxbuffer
            /app/b   | "x"   | x                   | line 4
            """)
    void aProblemInTheLastZnodeChangesNothing(String path, String valid, String invalid, String fact) throws Exception {
        write("/app", OPEN, "/app/a", OPEN, path, OPEN.replace(valid, invalid.replace("LARGE", "x".repeat(1 << 20))));

        assertThat(run(Shell.FAILED, "import FILE")).contains(fact);
        assertThat(ok("ls /")).contains("[]");
    }

    /** Applies the first multi and the first setACL, but reports {@code outcome} for them. */
    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    private static final class LosingClient extends ZooKeeper {
        private final Code outcome;
        private boolean hasLostCreate;
        private boolean hasLostSetAcl;

        LosingClient(String servers, Code outcome) throws IOException {
            super(servers, 30_000, event -> {});
            this.outcome = outcome;
        }

        @Override
        public List<OpResult> multi(Iterable<Op> ops) throws InterruptedException, KeeperException {
            List<OpResult> results = super.multi(ops);
            if (!hasLostCreate) {
                hasLostCreate = true;
                throw KeeperException.create(Code.CONNECTIONLOSS);
            }
            return results;
        }

        @Override
        public void sync(String path, VoidCallback done, Object context) {
            boolean isExpired = hasLostCreate && outcome == Code.SESSIONEXPIRED;
            super.sync(
                    path,
                    isExpired ? (code, at, with) -> done.processResult(outcome.intValue(), at, with) : done,
                    context);
        }

        @Override
        public void setACL(String path, List<ACL> acl, int version, StatCallback done, Object context) {
            StatCallback lost = (code, at, with, stat) -> done.processResult(outcome.intValue(), at, with, stat);
            super.setACL(path, acl, version, hasLostSetAcl ? done : lost, context);
            hasLostSetAcl = true;
        }
    }

    private void importLosing(Code outcome) throws Exception {
        write("/app", READ_ONLY, "/app/a", READ_ONLY, "/app/a/b", READ_ONLY + ",\"container\":true");
        ZooKeeper client = new LosingClient(servers, outcome);
        try {
            SubtreeImport.run(
                    new ImportSettings(file, null, null, OnDifference.FAIL, Counters.AUTO, false),
                    client,
                    new LivePolicy("", null, IsolationPolicy.EMPTY),
                    new BufferLimit(client.getClientConfig(), servers),
                    Progress.NONE,
                    KeeperException::toString);
        } finally {
            client.close();
        }
    }

    @Test
    void lostResponsesDoNotFailAnImportOfRestrictedAcls() throws Exception {
        importLosing(Code.CONNECTIONLOSS);

        assertThat(ok("getAcl /app") + ok("getAcl /app/a") + ok("getAcl /app/a/b"))
                .isEqualTo("'world,'anyone\n: r\n".repeat(3));
    }

    @Test
    void anEntryThatAnOperatorAddedIsNotTakenForTheTemporaryOne() throws Exception {
        write("/app", READ_ONLY, "/app/a", READ_ONLY);
        ok("create /app x world:anyone:r,ip:127.0.0.1:cra", "import -k FILE");

        assertThat(ok("getAcl /app")).contains("127.0.0.1");
    }

    @Test
    void aRerunFinishesAnImportThatFailed() {
        assertThatThrownBy(() -> importLosing(Code.SESSIONEXPIRED)).isInstanceOf(SubtreeException.class);
        assertThat(ok("getAcl /app")).contains("127.0.0.1");

        assertThat(ok("import FILE", "getAcl /app")).isEqualTo("'world,'anyone\n: r\n");
    }
}
