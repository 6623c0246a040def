package io.matriarch.bench.wan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.bench.BenchCommand;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class WanOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "--fsync 2, requires --rtt",
        "--rtt 0, 0.0 for --rtt",
        "--rtt NaN, is not a duration",
        "--rtt 30 --fsync 1s, 1000.0 for --fsync",
        "--rtt 1 --jitter 2, 2.0 for --jitter",
        "--rtt 30 --sites 2-2-1, such as 2+2+1",
        "--rtt 30 --sites 3+2, a majority must survive",
        "--rtt 30 --sites 4+4+3, at most 9",
        "--rtt 30 --sites 2+2+1 --servers 3, --servers is 3",
        "--rtt 30 --servers 1, 3 to 9",
        "--rtt 30 --only cold-start, site-loss",
        "--rtt 30 --tls, --tls"
    })
    void invalidOptions_areRejectedWithTheReason(String options, String reason) {
        assumeTrue(Installation.offers(Flavor.MATRIARCH), "not in a checkout");
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(new BenchCommand()).setErr(new PrintWriter(err));
        assertThat(command.execute((options + " --flavor matriarch").split(" ")))
                .isEqualTo(2);
        assertThat(err.toString().lines().findFirst().orElseThrow()).contains(reason);
    }
}
