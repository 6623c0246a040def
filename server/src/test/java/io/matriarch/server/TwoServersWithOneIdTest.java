package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Somebody copied a machine and left its id (ZAB-R30): the server that was there first goes on undisturbed. */
@Timeout(120)
@VerifyTier
class TwoServersWithOneIdTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    private final AtomicInteger changesOfFirst = new AtomicInteger();
    private final Semaphore electionsOfSecond = new Semaphore(0);

    private MatriarchServer start(String name, long sid, List<MemberConfig> members, TraceListener heard) {
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir.resolve(name))
                .ensemble(new ServerId(sid), members)
                .build();
        return MatriarchServer.start(config, heard);
    }

    @Test
    void theFirstGoesOnFollowing() throws Exception {
        List<MatriarchServer> servers = new ArrayList<>();
        try (ReservedPorts ports = new ReservedPorts()) {
            List<MemberConfig> members = List.of(ports.voter(1), ports.voter(2), ports.voter(3));
            servers.add(start("1", 1, members, event -> {}));
            servers.add(start("3", 3, members, event -> {}));
            for (MatriarchServer server : servers) {
                assertThat(server.awaitServing(LIMIT)).isTrue();
            }
            MatriarchServer first = start("2", 2, members, event -> {
                if (event instanceof TraceEvent.RoleChanged) {
                    changesOfFirst.incrementAndGet();
                }
            });
            servers.add(first);
            assertThat(first.awaitServing(LIMIT)).isTrue();
            int before = changesOfFirst.get();
            List<MemberConfig> copied = List.of(members.get(0), ports.voter(2), members.get(2));
            servers.add(start("copy", 2, copied, event -> {
                if (event instanceof TraceEvent.ElectionStarted) {
                    electionsOfSecond.release();
                }
            }));
            assertThat(electionsOfSecond.tryAcquire(3, 60, TimeUnit.SECONDS))
                    .as("the second has tried to follow twice, and in vain")
                    .isTrue();
            assertThat(changesOfFirst).hasValue(before);
        } finally {
            servers.forEach(MatriarchServer::kill);
        }
    }
}
