package io.matriarch.candidate.rolling;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.rolling.Application.LockKind;
import io.matriarch.candidate.rolling.LibraryVersions.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/**
 * Records the {@link ZnodeFixture} of the previous release: what an application that uses every recipe leaves behind when it is killed. Run
 * it in the module's directory, with the test class path and the release's commit as its argument.
 */
public final class ZnodeRecorder {
    /** A few ids of this length fill the head of a queue. */
    public static final String LONG_ID = "x".repeat(50_000);

    public static final int LONG_ITEMS = 7;
    public static final String CRON = "0 * * * *";
    public static final ZoneId ZONE = ZoneId.of("Europe/Berlin");
    public static final Duration PERIOD = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Application application;
    private final ZooKeeper client;

    private ZnodeRecorder(Application application, ZooKeeper client) {
        this.application = application;
        this.client = client;
    }

    public static void main(String[] args) throws Exception {
        Path directory = Files.createTempDirectory(Path.of("target"), "recorder");
        try (LibraryVersions versions = new LibraryVersions(directory);
                ApacheServer server = ApacheServer.start(directory);
                Application application = versions.start(Version.PREVIOUS, server.address())) {
            ZooKeeper client = server.client();
            try {
                new ZnodeRecorder(application, client).record(ZnodeFixture.of(args[0]));
            } finally {
                client.close();
            }
        }
    }

    private void record(Path fixture) throws Exception {
        application.schedule("/cron", CRON, ZONE, _ -> {});
        useLocks();
        useQueues();
        application.addToCounter("/counter", 50);
        application.addToCounter("/counter", -8);
        application.joinGroup("/group", "old");
        application.register("/services", "billing", "old", 80, "");
        application.barrier("/barrier", 1).enter(TIMEOUT);
        CountDownLatch parts = new CountDownLatch(2);
        application.share("/share", List.of("a", "b"), _ -> {
            parts.countDown();
            new CountDownLatch(1).await();
        });
        CountDownLatch runs = new CountDownLatch(3);
        application.schedule("/job", PERIOD, _ -> {
            runs.countDown();
            if (runs.getCount() == 1) {
                throw new IllegalStateException("the second run fails");
            } else if (runs.getCount() == 0) {
                new CountDownLatch(1).await();
            }
        });
        await().until(() -> parts.getCount() == 0 && runs.getCount() == 0);
        for (int i = 0; i < LONG_ITEMS; i++) { // last, because a producer of 0.3.0 soon moves the backlog to the head
            application.enqueue("/backlog", LONG_ID, "item " + i);
        }
        ZnodeFixture.write(client, fixture);
    }

    private void useLocks() throws Exception {
        Application.Candidate candidate = application.joinElection("/election", "old", 0);
        keepToken("election", candidate.awaitLeadership(TIMEOUT).orElseThrow());
        for (LockKind kind : LockKind.values()) {
            keepToken(
                    kind.name(),
                    application.tryLock("/" + kind, kind, TIMEOUT).orElseThrow().fencingToken());
        }
        keepToken(
                "semaphore",
                application.tryPermit("/semaphore", 2, TIMEOUT).orElseThrow().fencingToken());
    }

    private void useQueues() throws Exception {
        for (String id : List.of("done", "claimed", "returned", "new")) {
            application.enqueue("/queue", id, "content of " + id);
        }
        application.take("/queue", TIMEOUT).orElseThrow().done();
        keepToken("queue", application.take("/queue", TIMEOUT).orElseThrow().fencingToken());
        application.take("/queue", TIMEOUT).orElseThrow().close();
        for (int i = 0; i < LONG_ITEMS; i++) {
            application.enqueue("/overflow", LONG_ID, "item " + i);
            var _ = application.take("/overflow", TIMEOUT).orElseThrow();
        }
    }

    private void keepToken(String recipe, long token) throws Exception {
        byte[] content = Long.toString(token).getBytes(UTF_8);
        client.create("/token-" + recipe, content, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
}
