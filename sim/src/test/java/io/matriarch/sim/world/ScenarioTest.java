package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the scenarios in {@code src/test/resources/scenarios}: prose, then commands, each with its expected transcript. {@code
 * -Dmatriarch.rewrite=true} regenerates the transcripts, except in a scenario with an unmet expectation.
 */
class ScenarioTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/scenarios");
    private static final String SEPARATOR = "----";

    static List<Path> files() throws IOException {
        try (Stream<Path> listed = Files.list(DIRECTORY)) {
            return listed.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void happensAsWritten(Path file) throws IOException {
        String expected = Files.readString(file);
        String actual = play(expected);
        assertThat(actual.lines().filter(line -> line.startsWith(ScenarioRun.UNMET)))
                .withFailMessage(() -> file + " has another outcome:\n" + actual)
                .isEmpty();
        if (Boolean.getBoolean("matriarch.rewrite")) {
            Files.writeString(file, actual);
        } else {
            assertThat(actual).as(file.toString()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect serving 2",
                "expect serving 1 2 3",
                "expect sync of 2 by SNAP",
                "expect all of a on 1",
                "expect none of a on 2",
                "expect copy of a on 2",
                "expect alert on 2",
                "write 1 1 as b"
            })
    void falseExpectation_isUnmet(String command) {
        assertThat(play("servers 3\nstart 3 2 1\nsettle\ncut 1 from 2 3\nwrite 2 1 as a\nwait 3000\n" + command))
                .contains(ScenarioRun.UNMET + command);
    }

    @ParameterizedTest
    @CsvSource({
        "wipe 1, kill server 1",
        "wipe 4, no server 4",
        "copy 1 to 2, unchecked",
        "copy old to 2, no such image",
        "reconfigure 1 2 through 1, reconfigEnabled",
        "expect all of typo on 1, no acknowledged writes",
        "kill 1 and 2, not expected"
    })
    void invalidCommand_isRejected(String command, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> play("servers 3\nstart 1\n" + command))
                .withMessageContainingAll(command, problem);
    }

    /** The same file with what happens now below each command. */
    private static String play(String file) {
        ScenarioRun run = new ScenarioRun();
        List<String> blocks = new ArrayList<>();
        for (String block : file.strip().split("\n\n")) {
            String command = block.lines()
                    .takeWhile(line -> !line.equals(SEPARATOR))
                    .reduce((a, b) -> a + "\n" + b)
                    .orElse("");
            if (command.startsWith("#")) {
                blocks.add(command);
            } else {
                StringBuilder happened = new StringBuilder();
                for (String line : command.lines().toList()) {
                    String text = run.perform(line);
                    happened.append(text.isEmpty() ? "" : text + "\n");
                    if (text.contains(ScenarioRun.UNMET)) {
                        // The later commands build on this outcome.
                        blocks.add(command + "\n" + SEPARATOR + "\n" + happened);
                        return String.join("\n\n", blocks);
                    }
                }
                blocks.add((command + "\n" + SEPARATOR + "\n" + happened).stripTrailing());
            }
        }
        return String.join("\n\n", blocks) + "\n";
    }
}
