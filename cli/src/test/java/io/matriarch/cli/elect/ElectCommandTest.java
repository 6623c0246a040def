package io.matriarch.cli.elect;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Settings of {@code matriarch elect} that can never work are refused at once, with what is allowed. */
@Timeout(60)
@VerifyTier
class ElectCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--session-timeout=0s     | must be 1s or more",
                "--session-timeout=-5s    | is not a duration",
                "--session-timeout=720h   | must be 100 ms to 6 days",
                "--metrics=nowhere        | expected [HOST]:PORT",
                "--stop-signal=KILL       | expected one of",
                "--lost-exit-code=256     | expected 0 to 255",
                "--skip-exit-code=1       | requires --no-wait",
                "--cron=61 * * * *        | 61",
                "--missed-runs=ALL        | requires --cron",
                "--cron=@daily;--once     | --once cannot be combined with --cron",
                "--cron=@daily;--time-zone=Mars | Europe/Berlin",
                "--no-wait;--again        | --again cannot be combined with --no-wait",
                "--health-timeout=0s      | --health-timeout",
                "--priority=10000         | priority must be 0 to 9999",
                "--path=race              | --path",
                "--path=/                 | the path cannot be /",
                "--servers=zk1:port       | host:port,host:port",
                "--http=:99999            | expected [HOST]:PORT",
            })
    void settingThatCannotWork_isRefusedWithTheLimit(String setting, String limit) throws IOException {
        StringWriter said = new StringWriter();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            List<String> line = new ArrayList<>(List.of(setting.split(";")));
            if (!setting.startsWith("--servers")) {
                line.add("--servers=127.0.0.1:" + silent.getLocalPort());
            }
            line.addAll(List.of("--", "true"));
            assertThat(new CommandLine(new ElectCommand())
                            .setErr(new PrintWriter(said))
                            .execute(line.toArray(String[]::new)))
                    .isEqualTo(2);
        }
        assertThat(said.toString()).contains(limit);
    }
}
