package io.matriarch.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.report.WordWrap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What makes output fit. */
class WidthTest {
    @Test
    void wrapping_breaksAtSpacesAndKeepsLongWordsWhole() {
        assertThat(WordWrap.of("aa bb cc", 5)).containsExactly("aa bb", "cc");
        assertThat(WordWrap.of("aaaaaaa bb", 5)).containsExactly("aaaaaaa", "bb");
        assertThat(WordWrap.of("aa  bb", 4)).containsExactly("aa", "bb");
        assertThat(WordWrap.of("", 5)).containsExactly("");
        assertThat(WordWrap.withPrefix("x: ", "aa bb cc", 8)).containsExactly("x: aa bb", "   cc");
    }

    @Test
    void table_isAsWideAsItsCellsAndDropsColumnsOnlyIfItMust() {
        Table table = new Table();
        table.text("id", List.of("1", "22"));
        table.numbers("ms", List.of("0.5", "10.25"));
        table.text("note", List.of("", "long"));
        assertThat(table.dropIfWiderThan(17, "note")).isFalse();
        assertThat(table.lines()).containsExactly("  id     ms  note", "  1     0.5", "  22  10.25  long");
        assertThat(table.dropIfWiderThan(16, "note")).isTrue();
        assertThat(table.lines()).containsExactly("  id     ms", "  1     0.5", "  22  10.25");
    }

    @Test
    void columns_areThoseOfTheTerminalWithinBounds() {
        assertThat(Columns.ofTerminal()).as("a pipe").isEqualTo(Columns.MAX);
        assertThat(with("80")).isEqualTo(80);
        assertThat(with("400")).isEqualTo(Columns.MAX);
        assertThat(with("12")).isEqualTo(Columns.MIN);
        assertThat(with("0")).as("a terminal that does not know").isEqualTo(Columns.MAX);
        assertThat(with("")).isEqualTo(Columns.MAX);
    }

    @Test
    void lines_areLeftAloneInAPipeAndFitATerminal() {
        String line = "  0x1  " + "word ".repeat(20).strip();
        assertThat(Wrapping.atTerminal(line)).isEqualTo(line);
        System.setProperty("matriarch.columns", "60");
        try {
            assertThat(Wrapping.atTerminal(line).lines())
                    .hasSize(2)
                    .allSatisfy(one -> assertThat(one).hasSizeLessThanOrEqualTo(60))
                    .element(1)
                    .asString()
                    .startsWith("      word");
            assertThat(Wrapping.atTerminal("short\n  lines")).isEqualTo("short\n  lines");
        } finally {
            System.clearProperty("matriarch.columns");
        }
    }

    private static int with(String columns) {
        System.setProperty("matriarch.columns", columns);
        try {
            return Columns.ofTerminal();
        } finally {
            System.clearProperty("matriarch.columns");
        }
    }
}
