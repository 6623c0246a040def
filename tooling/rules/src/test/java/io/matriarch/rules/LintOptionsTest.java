package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants defects to show that each checker is active. */
@VerifyTier
class LintOptionsTest {
    private static final String DEFECTS = """
            package io.matriarch.planted;
            class %s {
                int warning(int value) { return (int) value; }
                boolean errorProne(int[] a, int[] b) { return a.equals(b); }
                int dereference(@org.jspecify.annotations.Nullable String text) { return text.length(); }
            }
            """;

    @TempDir
    Path directory;

    @Test
    void mainCode_getsAllChecks() throws IOException {
        assertThat(findings(LintOptions.forMainCode(), "Planted"))
                .satisfiesExactlyInAnyOrder(
                        finding -> assertThat(finding).contains("Planted.java:3:", "redundant cast"),
                        finding -> assertThat(finding).contains("Planted.java:4:", "[ArrayEquals]"),
                        finding -> assertThat(finding).contains("Planted.java:5:", "[NullAway]"));
    }

    @Test
    void tests_getAllChecksExceptNullAway() throws IOException {
        assertThat(findings(LintOptions.forTests(), "Planted"))
                .satisfiesExactlyInAnyOrder(
                        finding -> assertThat(finding).contains("redundant cast"),
                        finding -> assertThat(finding).contains("[ArrayEquals]"));
    }

    @Test
    void exemption_doesNotCoverALongerName() throws IOException {
        List<String> options = LintOptions.forMainCode(List.of("core/src/main/java/io/matriarch/planted/Tree.java"));
        assertThat(findings(options, "Tree", "TreeView"))
                .filteredOn(finding -> finding.contains("[NullAway]"))
                .singleElement()
                .asString()
                .contains("TreeView.java:5:");
    }

    private List<String> findings(List<String> options, String... classNames) throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String name : classNames) {
            sources.add(Files.writeString(directory.resolve(name + ".java"), DEFECTS.formatted(name)));
        }
        return Compilation.run(sources, options, directory.resolve("classes")).findings().stream()
                .map(Compilation.Finding::toString)
                .toList();
    }
}
