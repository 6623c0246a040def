package io.matriarch.compat.advisories;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the tables of advisories in SECURITY.md consistent with the tests. */
@VerifyTier
class SecurityPageTest {
    /** Surefire starts tests in their module's directory. */
    private static final Path ROOT = Path.of("..", "..");

    private static final List<String> TEST_DIRECTORIES =
            List.of("tooling/compat/src/test/java", "cli/src/test/java", "core/src/test/java");

    /** A test class, optionally with a method. */
    private static final Pattern TEST_NAME = Pattern.compile("`([A-Z]\\w*(?:Checks|Test|Matrix))(?:\\.(\\w+))?`");

    private static String page() throws IOException {
        return Files.readString(ROOT.resolve("SECURITY.md"));
    }

    /** Returns the source of a test class, or an empty string if there is none. */
    private static String sourceOf(String className) throws IOException {
        for (String directory : TEST_DIRECTORIES) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(directory))) {
                List<Path> found =
                        files.filter(file -> file.endsWith(className + ".java")).toList();
                if (!found.isEmpty()) {
                    return Files.readString(found.get(0));
                }
            }
        }
        return "";
    }

    @Test
    void everyNamedTest_exists() throws IOException {
        List<MatchResult> names = TEST_NAME.matcher(page()).results().toList();
        assertThat(names).isNotEmpty();
        for (MatchResult name : names) {
            String declaration = name.group(2) == null ? "class " + name.group(1) : "void " + name.group(2) + "(";
            assertThat(sourceOf(name.group(1)).contains(declaration))
                    .as("%s exists in %s", name.group(), TEST_DIRECTORIES)
                    .isTrue();
        }
    }

    @Test
    void everyAdvisory_isListedWithTheCheckThatRunsForIt() throws IOException {
        String declarations = sourceOf("Advisory");
        List<String> lines = page().lines().toList();
        for (Advisory advisory : Advisory.values()) {
            assertThat(lines.stream()
                            .filter(line -> line.startsWith("| " + advisory + " "))
                            .flatMap(row -> TEST_NAME.matcher(row).results())
                            .map(name -> advisory.name() + "(" + name.group(1) + "::" + name.group(2) + ")"))
                    .as("the tests of %s", advisory)
                    .anyMatch(declarations::contains);
        }
    }
}
