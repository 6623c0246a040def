package io.matriarch.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.client.ConnectionLine;
import io.matriarch.server.client.ServerFigures;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.metrics.MeasuredServer;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Readings;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application's own {@link AskedServer}, which implements only the deprecated methods, still feeds the admin commands. */
@SuppressWarnings("deprecation")
class DeprecatedAdaptersTest {
    @Test
    void statistics_comeFromTheDeprecatedMethods(@TempDir Path dir) {
        AskedServer server = new ApplicationServer(ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .build());

        Map<String, Object> fields = ServerReports.statistics(server, CallerAccess.unrestricted(server.config()))
                .join();

        assertThat(fields).containsEntry("node_count", 56).containsEntry("read_only", false);
        assertThat(fields.get("server_stats").toString())
                .contains(
                        "packets_received=390",
                        "packets_sent=483",
                        "avg_latency=2.6857",
                        "fsync_threshold_exceed_count=8");
        assertThat(fields.get("secure_connections").toString())
                .contains("127.0.0.1:59430", "packets_received=4", "packets_sent=5");
    }

    private record ApplicationServer(ServerConfig config) implements AskedServer, AskedServer.Now, MeasuredServer {
        @Override
        public void ask(Asking task) {
            task.to(this);
        }

        @Override
        public ServerFigures figures() {
            return new ServerFigures(
                    true,
                    false,
                    "standalone",
                    null,
                    Zxid.ZERO,
                    56,
                    1,
                    2,
                    3,
                    5,
                    4000,
                    7,
                    8,
                    new ServerFigures.Traffic(390, 483, 1, 0, 2.685712, 86),
                    null,
                    "",
                    null,
                    null);
        }

        @Override
        public List<ConnectionLine> connections() {
            return List.of(new ConnectionLine("/127.0.0.1:59430", false, 4, 5, null, true));
        }

        @Override
        public @Nullable PeerStatus status() {
            return null;
        }

        @Override
        public MeasuredServer measured() {
            return this;
        }

        @Override
        public Metrics metrics() {
            return new Metrics();
        }

        @Override
        public CompletableFuture<Readings> readings() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String initialConfiguration() {
            throw new UnsupportedOperationException();
        }

        @Override
        public PeerInspection inspection() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<ObserverLine> observers() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void resetObservers() {
            throw new UnsupportedOperationException();
        }

        @Override
        public HostPort clientAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String obstacle() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Zxid> snapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Zxid> restore(DataTree tree) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void endSession(long sessionId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public long traceMask() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void traceMask(long mask) {
            throw new UnsupportedOperationException();
        }
    }
}
