package io.matriarch.provision.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.server.config.ServerConfig;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredHeapTest {
    @ParameterizedTest
    @CsvSource({"60000000, 10", "3000000000, 10", "1000, 100000"})
    void heap_isTheOneThatTheLimitChecksRecommend(long treeBytes, int sessions, @TempDir Path data) {
        TreeFacts tree = new TreeFacts(treeBytes, sessions, "", 0, 10, List.of(), List.of(), false, null);
        MemoryChecks checks = new MemoryChecks(
                ServerConfig.builder().dataDir(data).build(),
                new ServerHeap(64 << 20, "the test"),
                tree,
                ClientLoad.UNKNOWN);
        assertThat(checks.treeSize().details().toString() + checks.sessions().details())
                .contains("-Xmx" + (RequiredHeap.of(treeBytes, sessions) >> 20) + "m.");
    }
}
