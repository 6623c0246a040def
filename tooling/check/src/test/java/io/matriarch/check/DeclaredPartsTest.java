package io.matriarch.check;

import static io.matriarch.check.FakeRepository.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the real list of parts, so that a stale name fails the build and not the nightly run. */
@VerifyTier
class DeclaredPartsTest {
    private final List<Part> parts;

    @TempDir
    Path directory;

    DeclaredPartsTest() throws IOException {
        parts = Part.parseAll(Files.readString(PROJECT.resolve(Part.LIST)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a | extra | 1m | 2m | ok | x",
                "a | nightly | 1m | 2m | ok | x",
                "a | gate | 2m | 1m | ok | x",
                "a | gate | 1m | 2m | x",
                "a | gate | 1m | 2m | ok | x\na | gate | 1m | 2m | ok | y"
            })
    void invalidListIsRejected(String text) {
        assertThatThrownBy(() -> Part.parseAll(text)).hasMessageContaining(Part.LIST);
    }

    @Test
    void estimatesOfTheGate_fitIntoItsBudget() {
        assertThat(parts.stream().filter(Part::isInGate).map(Part::estimate).reduce(Duration.ZERO, Duration::plus))
                .isLessThanOrEqualTo(Duration.ofMinutes(100));
    }

    @Test
    void functionsScriptsAndUnitTestsExist() throws IOException {
        String script = Files.readString(PROJECT.resolve(Part.SCRIPT));
        for (Part part : parts) {
            List<String> words = part.arguments("1");
            assertThat(script).contains("\n" + words.get(0) + "() {");
            if (words.get(0).equals("unit")) {
                assertThat(testClasses(words.get(1))).as(part.name()).anyMatch(name -> selects(words.get(2), name));
            }
        }
        assertThat(Pattern.compile("[ =]([\\w-]+/[\\w/-]+\\.(?:sh|mjs|java))")
                        .matcher(script.replaceAll("need_upstream .*", ""))
                        .results())
                .isNotEmpty()
                .allSatisfy(path -> assertThat(PROJECT.resolve(path.group(1))).exists());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void everyMatrixOfCompat_alsoANewOne_isSelected() throws Exception {
        assertThat(parts).anyMatch(part -> part.command().equals("matrix rest"));
        List<String> selections = Stream.concat(Stream.of(rest()), words().filter(word -> word.endsWith("Matrix")))
                .toList();
        assertThat(Stream.concat(testClasses("tooling/compat").stream(), Stream.of("NewMatrix")))
                .filteredOn(name -> name.endsWith("Matrix"))
                .allSatisfy(name -> assertThat(selections).anyMatch(selection -> selects(selection, name)));
    }

    /** Maven ignores a name without a class or a method. */
    @Test
    void namedFaultsAndMethodsExist() throws IOException {
        assertThat(words().filter(word -> word.endsWith("Faults")))
                .isNotEmpty()
                .isSubsetOf(testClasses("tooling/compat"));
        for (String word : words().filter(each -> each.contains("#")).toList()) {
            String[] names = word.split("[#+]", -1);
            String source = Files.readString(
                    PROJECT.resolve("tooling/compat/src/test/java/io/matriarch/compat/" + names[0] + ".java"));
            assertThat(Stream.of(names).skip(1))
                    .allSatisfy(method ->
                            assertThat(source).containsPattern("void " + method.replace("*", "\\w*") + "\\("));
        }
    }

    /** Maven ignores a name without a class, and no part selects the rest of these modules. */
    @Test
    void longTestClassesOfOtherModules_areExactlyThoseThatThePartsName() throws IOException {
        String text = Files.readString(PROJECT.resolve(Part.LIST)) + Files.readString(PROJECT.resolve(Part.SCRIPT));
        List<String> named = Pattern.compile("(?<![\\w*])[A-Z]\\w+Matrix\\b")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
        List<String> classes = Stream.concat(testClasses("cli").stream(), testClasses("dist").stream())
                .filter(name -> name.endsWith("Matrix"))
                .toList();
        assertThat(named).containsAll(classes);
        assertThat(named).filteredOn(name -> !classes.contains(name)).isSubsetOf(testClasses("tooling/compat"));
    }

    private Stream<String> words() {
        return parts.stream().flatMap(part -> Stream.of(part.command().split("[ ,]", -1)));
    }

    /** Asks the real script, in a copy, because it clears its work directory. */
    private String rest() throws Exception {
        FakeRepository.requirePrograms("bash", "mvn");
        Files.createDirectories(directory.resolve(Part.LIST).getParent());
        for (String file : List.of(Part.LIST, Part.SCRIPT, "tooling/check/parts/needs.sh")) {
            Files.copy(PROJECT.resolve(file), directory.resolve(file));
        }
        return ProcessCommand.of("bash", Part.SCRIPT, "matrix_classes", "rest")
                .in(directory)
                .withJavaHome()
                .separateErrors()
                .run()
                .output();
    }

    private static boolean selects(String selection, String name) {
        String alternatives = selection.replace("*", "\\w*").replace(',', '|');
        return name.matches(alternatives) && !("!" + name).matches(alternatives);
    }

    private static List<String> testClasses(String module) throws IOException {
        try (Stream<Path> files = Files.walk(PROJECT.resolve(module).resolve("src/test/java"))) {
            return files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .toList();
        }
    }
}
