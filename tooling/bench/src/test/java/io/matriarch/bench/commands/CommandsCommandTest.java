package io.matriarch.bench.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandsCommandTest {
    private final List<Map<String, Double>> measured = List.of(Map.of("wall", 10.0), Map.of("wall", 30.0));
    private final StringWriter out = new StringWriter();

    @Test
    void ratio_pairsTheRounds() {
        CommandsCommand.print(measured, List.of(Map.of("wall", 40.0), Map.of("wall", 120.0)), new PrintWriter(out));
        assertThat(out.toString()).containsSubsequence("wall", "20.0", "80.0", "0.25 (0.25 to 0.25)");
    }

    @Test
    void withoutABase_thereIsNoRatio() {
        CommandsCommand.print(measured, List.of(), new PrintWriter(out));
        assertThat(out.toString()).containsPattern("wall +20.0 +- +-");
    }
}
