package io.matriarch.cli.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.status.EnsembleOverview;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Follows a server-side warning to the status command and the console, with a threshold that every disk exceeds. */
@Timeout(120)
@VerifyTier
class LowDiskSpaceTest {
    private static final String THRESHOLD = "matriarch.diskWarnPercent";

    @BeforeEach
    void lowerThreshold() {
        System.setProperty(THRESHOLD, "0");
    }

    @AfterEach
    void restoreThreshold() {
        System.clearProperty(THRESHOLD);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void statusAndConsoleWarn(int size) {
        try (TestEnsemble ensemble = TestEnsemble.start(size)) {
            StringWriter out = new StringWriter();
            int exit = new CommandLine(new EnsembleCommand())
                    .setOut(new PrintWriter(out))
                    .execute("status", "--servers", ensemble.connectString());
            assertThat(exit).isEqualTo(1);
            assertThat(out.toString())
                    .contains("low disk space", ensemble.server(1).dataDir().toString());

            Address address = Address.parse(ensemble.server(1).connectString());
            EnsembleOverview overview =
                    EnsembleOverview.of(new EnsembleDiscovery(new Network(null, 10_000), Map.of(address, 1L)));
            assertThat(overview.json(List.of()).path("warnings").toString()).contains("low disk space");
        }
    }
}
