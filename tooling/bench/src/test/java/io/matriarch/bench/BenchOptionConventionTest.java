package io.matriarch.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.SoakCommand;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks the command-line conventions on picocli's model of bench and soak. */
class BenchOptionConventionTest {
    private final List<CommandSpec> commands = Stream.of(BenchCommand.commandLine(), SoakCommand.commandLine())
            .flatMap(BenchOptionConventionTest::withSubcommands)
            .toList();

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(BenchOptionConventionTest::withSubcommands));
    }

    private static boolean isDuration(OptionSpec option) {
        return option.type() == Duration.class
                || option.paramLabel().matches("TIME|DURATION|MS|MILLIS|SECONDS|MINUTES|HOURS")
                || (option.userObject() instanceof Field field
                        && field.getName().matches(".*(Nanos|Millis|Seconds|Minutes|Hours)"));
    }

    private static double millis(OptionSpec option, String text) {
        Stream<String> operands =
                option.command().positionalParameters().stream().map(parameter -> "operand");
        option.command()
                .commandLine()
                .parseArgs(Stream.concat(Stream.of(option.longestName(), text), operands)
                        .toArray(String[]::new));
        Object value = option.getValue();
        return ((Number) (value instanceof List<?> list ? list.get(0) : value)).doubleValue();
    }

    @Test
    void durations_acceptEveryUnit_andBareNumbersKeepTheirs() {
        assertThat(commands.stream().flatMap(command -> command.options().stream()))
                .filteredOn(BenchOptionConventionTest::isDuration)
                .isNotEmpty()
                .allSatisfy(option -> {
                    assertThat(Stream.of("86400000ms", "86400s", "1440m", "24h", "1d")
                                    .map(text -> millis(option, text)))
                            .containsOnly(86_400_000.0);
                    assertThat(option.paramLabel()).isEqualTo("TIME");
                    if (option.longestName().matches("--(duration|warm-up)")) {
                        assertThat(millis(option, "7")).isEqualTo(7000);
                    } else if (option.longestName().matches("--(session-timeout|tick)")) {
                        assertThat(millis(option, "7")).isEqualTo(7);
                    } else if (option.longestName().matches("--(.*rtt|jitter|fsync)")) {
                        assertThat(millis(option, "0.25")).isEqualTo(0.25);
                    }
                });
    }

    @Test
    void noCommand_expandsArgumentFiles() {
        assertThat(commands).noneMatch(command -> command.parser().expandAtFiles());
    }
}
