package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.ServerId;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server of several whose quorum port another program has: it says so before it is elected. */
@Timeout(60)
@VerifyTier
class TakenQuorumPortTest {
    @TempDir
    Path dir;

    private final BlockingQueue<TraceEvent.CandidacyChanged> told = new LinkedBlockingQueue<>();

    private void hear(TraceEvent event) {
        if (event instanceof TraceEvent.CandidacyChanged changed) {
            told.add(changed);
        }
    }

    @Test
    void itDoesNotStandUntilThePortIsFree() throws Exception {
        try (ReservedPorts ports = new ReservedPorts()) {
            ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
            MemberConfig own = MemberConfig.participant(3, "127.0.0.1", other.getLocalPort(), ports.next());
            ServerConfig config = ServerConfig.builder()
                    .dataDir(dir)
                    .ensemble(new ServerId(3), List.of(ports.voter(1), ports.voter(2), own))
                    .build();
            MatriarchServer server = MatriarchServer.start(config, this::hear);
            try {
                TraceEvent.CandidacyChanged first = told.poll(30, TimeUnit.SECONDS);
                assertThat(first).isNotNull();
                assertThat(first.level()).isEqualTo(TraceEvent.Level.WARN);
                assertThat(first.sentence())
                        .contains("does not stand for leader", "127.0.0.1:" + other.getLocalPort(), "free the port");
                other.close();
                assertThat(told.poll(30, TimeUnit.SECONDS)).isEqualTo(new TraceEvent.CandidacyChanged(true, ""));
            } finally {
                other.close();
                server.kill();
            }
        }
    }
}
