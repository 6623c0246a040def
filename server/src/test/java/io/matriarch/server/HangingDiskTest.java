package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server alone whose disk hangs while clients write more than it keeps in memory. */
@Timeout(120)
@VerifyTier
class HangingDiskTest {
    private static final int EPHEMERAL = 1;
    private static final int SESSION_MILLIS = 2000;
    private static final int LONG_SESSION_MILLIS = 20_000;
    private static final int WRITERS = 24;
    private static final int WRITES = 5;
    private static final Bytes MEGABYTE = Bytes.wrap(new byte[1_000_000]);

    @TempDir
    Path dir;

    private final BlockingFileSystem disk = new BlockingFileSystem();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
    private long lastRunNanos;
    private long longestPauseNanos;
    private MatriarchServer server;

    @BeforeEach
    void start() throws Exception {
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .tickMillis(1000)
                .build();
        server = MatriarchServer.startOn(disk, null, config);
        assertThat(server.awaitServing(Duration.ofSeconds(20))).isTrue();
    }

    @AfterEach
    void stop() {
        disk.letGo();
        server.kill();
        threads.shutdownNow();
        ticker.shutdownNow();
    }

    @Test
    void whoOnlyPingsReadsOrReconnectsIsAnsweredAndKeepsItsSession() throws Exception {
        List<RawSession> writers = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            writers.add(RawSession.open(server.clientPort(), LONG_SESSION_MILLIS));
        }
        lastRunNanos = System.nanoTime();
        var _ = ticker.scheduleWithFixedDelay(this::notePause, 0, 50, TimeUnit.MILLISECONDS);
        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Void> quiet = live("/quiet", isOver, false);
        CompletableFuture<Void> moving = live("/moving", isOver, true);
        disk.hold();
        List<CompletableFuture<Void>> writes = new ArrayList<>();
        for (int i = 0; i < WRITERS; i++) {
            int number = i;
            writes.add(CompletableFuture.runAsync(() -> write(writers.get(number), number), threads));
        }
        disk.awaitForce();
        CompletableFuture<Void> hang =
                new CompletableFuture<Void>().completeOnTimeout(null, 3 * SESSION_MILLIS, TimeUnit.MILLISECONDS);
        try {
            CompletableFuture.anyOf(hang, quiet, moving).join();
            assertThat(quiet).isNotDone();
            assertThat(moving).isNotDone();
            disk.letGo();
            writes.forEach(CompletableFuture::join);
            isOver.set(true);
            quiet.join();
            moving.join();
        } catch (CompletionException e) {
            long pauseMillis = Duration.ofNanos(notePause()).toMillis();
            assumeTrue(
                    pauseMillis < SESSION_MILLIS / 2,
                    "The clients could not ping: this JVM paused for " + pauseMillis + " ms");
            throw e;
        }
    }

    /** Returns the longest time between two calls. A pause of the JVM stops the clients too, so their sessions rightly expire. */
    private synchronized long notePause() {
        long nowNanos = System.nanoTime();
        longestPauseNanos = Math.max(longestPauseNanos, nowNanos - lastRunNanos);
        lastRunNanos = nowNanos;
        return longestPauseNanos;
    }

    /** Creates an ephemeral znode, and then asks for it until all is over, perhaps each time over another connection. */
    private CompletableFuture<Void> live(String path, AtomicBoolean isOver, boolean isMoving) throws IOException {
        RawSession client = RawSession.open(server.clientPort(), SESSION_MILLIS);
        client.call(new Request.Create(OpCode.CREATE, path, Bytes.EMPTY, Acl.OPEN, EPHEMERAL, 0));
        return CompletableFuture.runAsync(
                () -> {
                    RawSession current = client;
                    try {
                        while (!isOver.get()) {
                            current.ping();
                            current.call(new Request.Exists(path, false));
                            if (isMoving) {
                                current.close();
                                current = current.resume();
                            }
                        }
                        current.close();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                threads);
    }

    private static void write(RawSession client, int number) {
        try (client) {
            for (int i = 0; i < WRITES; i++) {
                client.send(new Request.Create(
                        OpCode.CREATE, "/n" + number + "-" + i, MEGABYTE, Acl.OPEN, 0, Request.Create.NO_TTL));
            }
            for (int i = 0; i < WRITES; i++) {
                client.receiveOk();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
