package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.WorkQueue;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.zip.Adler32;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The recipes on a Matriarch server, which rejects a sequential create under an exhausted counter. */
@Timeout(60)
@VerifyTier
class ExhaustedSequenceTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final List<String> EXHAUSTED = List.of("/p", "/s/line", "/q/items");
    private static final String BUCKET = "/q/items/backlog/0000000000";

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private MatriarchServer server;
    private ElectionSession session;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        writeSnapshot(dir);
        server = MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .build());
        assertThat(server.awaitServing(LONG)).isTrue();
        session = ElectionSession.builder(address()).onWarning(warnings::add).start();
    }

    @AfterEach
    void stop() {
        session.close();
        server.close();
    }

    @Test
    void blockingCallsNameTheCauseAndTheWayOut() {
        assertExhausted("/p", () -> session.lock("/p").tryAcquire(LONG));
        assertExhausted("/p", () -> session.barrier("/p", 1).enter(LONG));
        assertExhausted("/s/line", () -> session.semaphore("/s", 1).tryAcquire(LONG));
    }

    @Test
    void aCandidateReportsTheCause_andLeadsAfterTheDeletion() throws Exception {
        Candidacy candidacy = session.candidacy("/p").start();
        await().untilAsserted(() ->
                assertThat(String.join("\n", warnings)).contains("counter of /p is exhausted", "delete /p"));
        deleteAll("/p");
        assertThat(candidacy.awaitLeadership(LONG)).isPresent();
    }

    @Test
    void aQueueDeliversItsBacklog_andAcceptsItemsAgainAfterTheDeletion() throws Exception {
        WorkQueue queue = session.queue("/q");
        WorkQueue.Item item = queue.take(LONG).orElseThrow();
        assertThat(item.id()).isEqualTo("waiting");
        assertThat(item.done()).isTrue();
        await().untilAsserted(
                        () -> assertThat(String.join("\n", warnings)).contains("counter of /q/items is exhausted"));
        assertThat(queue.take(Duration.ofMillis(100))).isEmpty();
        assertExhausted("/q/items", () -> queue.add("late", new byte[0]));
        deleteAll("/q/items");
        queue.add("new", new byte[0]);
        assertThat(queue.take(LONG).orElseThrow().id()).isEqualTo("new");
    }

    private static void assertExhausted(String parent, ThrowingCallable call) {
        assertThatIllegalStateException()
                .isThrownBy(call)
                .withMessageContainingAll("counter of " + parent + " is exhausted", "delete " + parent);
    }

    private String address() {
        return "127.0.0.1:" + server.clientPort();
    }

    private void deleteAll(String path) throws Exception {
        ZooKeeper client = new ZooKeeper(address(), 30_000, event -> {});
        try {
            ZKUtil.deleteRecursive(client, path);
        } finally {
            client.close();
        }
    }

    /** Writes a snapshot with the exhausted parents, and with one item in the queue's backlog (DISK-5). */
    private static void writeSnapshot(Path dir) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeBytes("ZKSN");
        out.writeInt(2);
        out.writeLong(-1);
        out.writeLong(0); // no sessions and no ACLs
        String item = BUCKET + "/item-" + UUID.randomUUID() + "-waiting-0000000000";
        for (String path : List.of(
                "",
                "/zookeeper",
                "/zookeeper/quota",
                "/p",
                "/s",
                "/s/line",
                "/q",
                "/q/items",
                "/q/items/backlog",
                BUCKET,
                item)) {
            writeString(out, path);
            writeString(out, "");
            out.writeLong(-1); // the open ACL
            out.write(new byte[4 * Long.BYTES + Integer.BYTES]); // zxids, times and version
            out.writeInt(EXHAUSTED.contains(path) ? Integer.MAX_VALUE : path.equals(item) ? 0 : 5);
            out.write(new byte[Integer.BYTES + 2 * Long.BYTES]); // aversion, owner and pzxid
        }
        writeString(out, "/");
        Adler32 checksum = new Adler32();
        checksum.update(bytes.toByteArray());
        out.writeLong(checksum.getValue());
        writeString(out, "/");
        Files.write(Files.createDirectory(dir.resolve("version-2")).resolve("snapshot.5"), bytes.toByteArray());
    }

    private static void writeString(DataOutputStream out, String text) throws IOException {
        out.writeInt(text.length());
        out.writeBytes(text);
    }
}
