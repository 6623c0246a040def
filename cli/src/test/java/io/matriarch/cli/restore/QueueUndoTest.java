package io.matriarch.cli.restore;

import static io.matriarch.cli.restore.Restores.address;
import static io.matriarch.cli.restore.Restores.get;
import static io.matriarch.cli.restore.Restores.printed;
import static io.matriarch.cli.restore.Restores.put;
import static io.matriarch.cli.restore.Restores.restore;
import static io.matriarch.cli.restore.Restores.run;
import static io.matriarch.cli.restore.Restores.set;
import static io.matriarch.cli.restore.Restores.shell;
import static io.matriarch.cli.restore.Restores.superuser;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.cli.history.HistoryCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools do not treat the progress of a work queue's consumers as data. */
@Timeout(180)
@VerifyTier
class QueueUndoTest {
    private static final List<ACL> LOCAL = Arrays.asList(new ACL(Perms.ALL, new Id("ip", "127.0.0.1")));
    private static final String ITEMS = "/q/items";
    private static final String TAKEN = "/q/taken";

    @TempDir
    private Path directory;

    private MatriarchServer server;
    private ZooKeeper operator;

    @BeforeEach
    void start() throws Exception {
        server = Restores.server(directory.resolve("data"));
        operator = superuser(address(server));
        put(operator, "/anchor", "");
    }

    @AfterEach
    void stop() throws Exception {
        operator.close();
        server.kill();
    }

    /** Adds one item for each letter, and then completes {@code count} items. Returns their IDs. */
    private String use(String letters, int count) throws Exception {
        try (ElectionSession session = ElectionSession.builder(address(server)).start()) {
            WorkQueue queue = session.queue("/q");
            for (int i = 0; i < letters.length(); i++) {
                char letter = letters.charAt(i);
                queue.add(String.valueOf(letter), new byte[] {(byte) letter});
            }
            if (operator.exists(TAKEN, false) == null) {
                put(operator, TAKEN, ""); // lets the first claim write a position
            }
            StringBuilder ids = new StringBuilder();
            for (int i = 0; i < count; i++) {
                WorkQueue.Item item = queue.take(Duration.ofSeconds(60)).orElseThrow();
                assertThat(item.done()).isTrue();
                ids.append(item.id());
            }
            assertThat(get(operator, ITEMS)).isNotEmpty();
            return ids.toString();
        }
    }

    private String history() {
        return run(new HistoryCommand(), "/q", "--from", directory.resolve("data"), "--servers", address(server))
                .succeeded()
                .text();
    }

    private List<String> deleteQueue() throws Exception {
        ZKUtil.deleteRecursive(operator, "/q");
        return printed("restore", history()).getLast();
    }

    private void undo(List<String> command, List<String> more) {
        restore(command, "--save-dir", directory, "--yes", more).succeeded();
    }

    @Test
    void undoAfterTheQueueWasUsedAgain_restoresItsAcls() throws Exception {
        use("abcd", 2);
        operator.setACL(ITEMS, LOCAL, -1);
        operator.setACL(TAKEN, LOCAL, -1);
        operator.close(); // the undo omits ACLs that the deleting session has set
        operator = superuser(address(server));
        List<String> command = deleteQueue();
        use("xy", 2);

        undo(command, Restores.auth(directory, "operator:secret"));
        assertThat(operator.getACL(ITEMS, null)).isEqualTo(LOCAL);
        assertThat(operator.getACL(TAKEN, null)).isEqualTo(LOCAL);
        assertThat(use("", 2)).isEqualTo("cd");
    }

    /** A write would fail whenever a consumer claims an item after the plan was made. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void undo_neverWritesAPositionIntoAnExistingQueue(boolean overwrites) throws Exception {
        use("abcd", 2);
        List<String> command = new ArrayList<>(deleteQueue());
        if (overwrites) {
            use("xy", 2);
        } else {
            put(operator, "/q", "");
            put(operator, ITEMS, "");
        }
        long mzxid = operator.exists(ITEMS, false).getMzxid();

        undo(command, overwrites ? List.of("--overwrite") : List.of());
        assertThat(operator.exists(ITEMS, false).getMzxid()).isEqualTo(mzxid);
        assertThat(use("", 2)).isEqualTo("cd");
    }

    @Test
    void restoredPosition_hidesNoRestoredItem() throws Exception {
        try (ElectionSession session = ElectionSession.builder(address(server)).start()) {
            WorkQueue queue = session.queue("/q");
            queue.add("a", new byte[1]);
            WorkQueue.Item held = queue.take(Duration.ofSeconds(60)).orElseThrow();
            assertThat(use("bcd", 2)).isEqualTo("bc");
            held.close();
        }
        undo(deleteQueue(), List.of());
        assertThat(use("", 2)).isEqualTo("ad");
    }

    @Test
    void importIntoAQueue_ignoresThePosition_butNoOtherData() throws Exception {
        use("abcd", 1);
        Path file = directory.resolve("q.json");
        shell("--servers", address(server), "export", "/q", file).succeeded();
        use("", 2);

        shell("--servers", address(server), "import", file).succeeded();
        assertThat(use("", 3)).isEqualTo("bcd");
        set(operator, ITEMS, "notes");
        shell("--servers", address(server), "import", file).failedWith("other data", ITEMS);
    }

    @Test
    void history_reportsNoClaimAsAnOverwrite_butTheLossOfOtherData() throws Exception {
        use("abcd", 2);
        use("", 2);
        assertThat(printed("restore", history())).noneMatch(command -> command.contains("--overwrite"));

        set(operator, ITEMS, "notes");
        set(operator, ITEMS, "");
        assertThat(printed("restore", history())).anyMatch(command -> command.contains("--overwrite"));
    }
}
