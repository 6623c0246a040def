package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Flavor;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

class FlavorOptionTest {
    @Test
    void fairness_acceptsTheNameThatItsHelpShows() {
        ParseResult parsed = BenchCommand.commandLine().parseArgs("fairness", "--flavor", "apache");

        assertThat(parsed.subcommand().<Flavor>matchedOptionValue("--flavor", null))
                .isEqualTo(Flavor.APACHE);
    }
}
