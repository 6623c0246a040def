package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

class FlavorOptionTest {
    @ParameterizedTest
    @ValueSource(strings = {"fairness", "elections", "reconnect"})
    void subcommandsAcceptTheNameThatTheirHelpShows(String subcommand) {
        ParseResult parsed = BenchCommand.commandLine().parseArgs(subcommand, "--flavor", "apache");

        assertThat(parsed.subcommand().<Flavor>matchedOptionValue("--flavor", null))
                .isEqualTo(Flavor.APACHE);
    }
}
