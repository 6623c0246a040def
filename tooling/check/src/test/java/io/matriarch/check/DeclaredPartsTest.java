package io.matriarch.check;

import static io.matriarch.check.FakeRepository.PROJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
                "a | 1m | 61m | ok | x",
                "a | 2m | 1m | ok | x",
                "a | 1m | 2m | x",
                "a | 1m | 2m | ok | x\na | 1m | 2m | ok | y"
            })
    void invalidListIsRejected(String text) {
        assertThatThrownBy(() -> Part.parseAll(text)).hasMessageContaining(Part.LIST);
    }

    @Test
    void nameSelectsOnePart_soThatEachNightlyJobRunsOne() {
        assertThat(parts)
                .allSatisfy(part -> assertThat(parts)
                        .filteredOn(other -> other.isSelectedBy(part.name()))
                        .hasSize(1));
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

    @ParameterizedTest
    @CsvSource({"Faults, faults", "Matrix, matrix"})
    @EnabledOnOs(OS.LINUX)
    void everyLongTestClass_alsoANewOne_isInExactlyOneSelection(String suffix, String function) throws Exception {
        assertThat(parts).anyMatch(part -> part.command().startsWith(function + " rest"));
        Set<String> selections = new HashSet<>(Set.of(rest(suffix)));
        parts.stream()
                .flatMap(part -> part.arguments("1").stream())
                .filter(word -> word.endsWith(suffix))
                .forEach(selections::add);
        List<String> classes = Stream.concat(testClasses("tooling/compat").stream(), Stream.of("New" + suffix))
                .filter(name -> name.endsWith(suffix))
                .toList();
        assertThat(classes)
                .allSatisfy(name -> assertThat(selections)
                        .filteredOn(selection -> selects(selection, name))
                        .hasSize(1));
        assertThat(selections).allMatch(selection -> classes.stream().anyMatch(name -> selects(selection, name)));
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

    @Test
    void shardsOfTheVersionMatrixAreComplete() {
        List<String> shards = parts.stream()
                .flatMap(part -> part.arguments("1").stream())
                .filter(word -> word.startsWith("-Dmatrix.shard="))
                .toList();
        assertThat(shards)
                .isNotEmpty()
                .isEqualTo(IntStream.rangeClosed(1, shards.size())
                        .mapToObj(shard -> "-Dmatrix.shard=" + shard + "/" + shards.size())
                        .toList());
    }

    /** Asks the real script, in a copy, because it clears its work directory. */
    private String rest(String suffix) throws Exception {
        FakeRepository.requirePrograms("bash", "mvn");
        Files.createDirectories(directory.resolve(Part.LIST).getParent());
        for (String file : List.of(Part.LIST, Part.SCRIPT, "tooling/check/parts/needs.sh")) {
            Files.copy(PROJECT.resolve(file), directory.resolve(file));
        }
        return ProcessCommand.of("bash", Part.SCRIPT, "classes", suffix, "rest")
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
