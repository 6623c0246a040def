package io.matriarch.server.jmx;

import static io.matriarch.wire.election.PeerState.FOLLOWING;
import static io.matriarch.wire.election.PeerState.LEADING;
import static io.matriarch.wire.election.PeerState.LOOKING;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.MonitoredServer;
import io.matriarch.server.metrics.MeasuredServer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When the beans are refreshed. Their names and attributes are compared with ZooKeeper's in {@code BeansAgainstApacheTest}. */
class JmxBeansTest {
    @TempDir
    Path dir;

    private final Queue<Runnable> delayed = new ArrayDeque<>();
    private int queries;

    @Test
    void theRoleChangesOfAFailoverShareOneDelayedRefresh() {
        try (JmxBeans beans = new JmxBeans(new CountingServer(), delayed::add)) {
            beans.traced(new TraceEvent.RoleChanged(FOLLOWING, LOOKING, "lost the leader"));
            beans.traced(new TraceEvent.RoleChanged(LOOKING, LEADING, "elected"));
            assertThat(queries).isZero();
            assertThat(delayed).hasSize(1);
            delayed.remove().run();
            assertThat(queries).isEqualTo(1);
        }
    }

    @Test
    void aChangeAfterARefreshCausesAnother() {
        try (JmxBeans beans = new JmxBeans(new CountingServer(), delayed::add)) {
            beans.traced(new TraceEvent.RoleChanged(FOLLOWING, LOOKING, "lost the leader"));
            delayed.remove().run();
            beans.traced(new TraceEvent.ReadOnlyChanged(true));
            delayed.remove().run();
            assertThat(queries).isEqualTo(2);
        }
    }

    private final class CountingServer implements MonitoredServer {
        @Override
        public ServerConfig config() {
            return ServerConfig.builder()
                    .dataDir(dir)
                    .clientAddress("127.0.0.1", 0)
                    .build();
        }

        @Override
        public MeasuredServer measured() {
            throw new UnsupportedOperationException();
        }

        @Override
        public <T> CompletableFuture<T> query(Function<View, T> reader) {
            queries++;
            return new CompletableFuture<>();
        }
    }
}
