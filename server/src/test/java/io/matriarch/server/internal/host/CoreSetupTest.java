package io.matriarch.server.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.server.config.ServerConfig;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CoreSetupTest {
    @Test
    void theCoreGetsTheConfiguredThrottle(@TempDir Path dir) {
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .build();
        ClientQueueLimits bounds = CoreSetup.peerConfig(config, CoreSetup.configuration(config), null)
                .clients()
                .bounds();
        assertThat(bounds)
                .isEqualTo(ClientQueueLimits.DEFAULT.withThrottle(
                        config.floods().outstandingRequests(1), config.floods().requests()));
    }
}
