package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.RejectedException;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One disk of three hangs while clients write more than a server keeps in memory: no session ends whose client pings. */
@Timeout(120)
@VerifyTier
class EnsembleHangingDiskTest {
    private static final int EPHEMERAL = 1;
    private static final int SESSION_MILLIS = 6000;
    private static final int WRITES = 90;
    private static final Bytes MEGABYTE = Bytes.wrap(new byte[1_000_000]);

    @TempDir
    Path dir;

    private final List<BlockingFileSystem> disks = new ArrayList<>();
    private final List<MatriarchServer> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @BeforeEach
    void start() throws Exception {
        List<MemberConfig> members = members();
        for (MemberConfig member : members) {
            BlockingFileSystem disk = new BlockingFileSystem();
            disks.add(disk);
            servers.add(MatriarchServer.startOn(
                    disk,
                    null,
                    ServerConfig.builder()
                            .dataDir(dir.resolve(member.sid().toString()))
                            .clientAddress("127.0.0.1", 0)
                            .tickMillis(1000)
                            .ensemble(member.sid(), members)
                            .build()));
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
        }
    }

    private static List<MemberConfig> members() {
        List<MemberConfig> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int quorumPort = FreePorts.next();
            int electionPort = FreePorts.next();
            members.add(new MemberConfig(new ServerId(i + 1L), "127.0.0.1", quorumPort, electionPort, true, null));
        }
        return members;
    }

    @AfterEach
    void stop() {
        disks.forEach(BlockingFileSystem::letGo);
        servers.forEach(MatriarchServer::kill);
        threads.shutdownNow();
    }

    @Test
    void ofTheLeader() throws Exception {
        sessionsOutliveAHang(PeerState.LEADING);
    }

    @Test
    void ofAFollower() throws Exception {
        sessionsOutliveAHang(PeerState.FOLLOWING);
    }

    private void sessionsOutliveAHang(PeerState role) throws Exception {
        int struck = 0;
        while (servers.get(struck).status().role() != role) {
            struck++;
        }
        List<CompletableFuture<Void>> sessions = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            sessions.add(live(i));
        }
        disks.get(struck).hold();
        CompletableFuture<Void> writing = CompletableFuture.runAsync(this::write, threads);
        disks.get(struck).awaitForce();
        CompletableFuture<Void> hang =
                new CompletableFuture<Void>().completeOnTimeout(null, 2 * SESSION_MILLIS, TimeUnit.MILLISECONDS);
        CompletableFuture.anyOf(hang, sessions.get(0), sessions.get(1), sessions.get(2))
                .join();
        disks.get(struck).letGo();
        isOver.set(true);
        for (CompletableFuture<Void> session : sessions) {
            session.join();
        }
        writing.join();
    }

    /** Keeps a session alive as clients do, at another server whenever its own hangs up. */
    private CompletableFuture<Void> live(int first) throws IOException {
        RawSession client = RawSession.open(servers.get(first).clientPort(), SESSION_MILLIS);
        client.call(new Request.Create(OpCode.CREATE, "/live" + first, Bytes.EMPTY, Acl.OPEN, EPHEMERAL, 0));
        return CompletableFuture.runAsync(
                () -> {
                    RawSession current = client;
                    int next = first;
                    while (!isOver.get()) {
                        try {
                            current.ping();
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                        } catch (IOException hungUp) {
                            next = (next + 1) % servers.size();
                            current = moved(current, next);
                        }
                    }
                },
                threads);
    }

    private RawSession moved(RawSession client, int to) {
        try {
            return client.resume(servers.get(to).clientPort());
        } catch (IOException refused) {
            if (refused instanceof RejectedException rejected && rejected.error() == ErrorCode.SESSION_EXPIRED) {
                throw new UncheckedIOException(rejected);
            }
            return client;
        }
    }

    /** As much as the leader takes, over new connections when one breaks. */
    private void write() {
        int written = 0;
        for (int i = 0; written < WRITES && !isOver.get(); i++) {
            try (RawSession client =
                    RawSession.open(servers.get(i % servers.size()).clientPort(), 4 * SESSION_MILLIS)) {
                while (written < WRITES && !isOver.get()) {
                    client.call(new Request.Create(
                            OpCode.CREATE, "/n" + i + "-" + written, MEGABYTE, Acl.OPEN, 0, Request.Create.NO_TTL));
                    written++;
                }
            } catch (IOException hungUp) {
                Thread.onSpinWait();
            }
        }
    }
}
