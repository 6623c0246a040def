package io.matriarch.check;

import static io.matriarch.check.FakeRepository.part;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.check.FakeRepository.Run;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
@VerifyTier
class ReleaseCheckTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ^ok        ; pass                      ; 0 ; passed | 1     ; steps: 1
            ^ok (\\d+) ; pass 42                   ; 0 ; passed | 42    ; ok 42
            ^ok (\\d+) ; pass 0                    ; 1 ; failed | 0     ; no test
            ^ok        ; true                      ; 1 ; failed | 0     ; no test
            ^ok        ; broken                    ; 1 ; failed | 1     ; exit code 1
            ^ok        ; missing                   ; 1 ; failed | 0     ; frobnicator
            ^ok        ; inconclusive              ; 1 ; failed | 1     ; starved
            junit      ; report system-out         ; 0 ; passed | 1     ; tests: 1, classes: 1
            junit      ; report system-out skipped ; 1 ; failed | 1     ; skipped tests in SomeFaults
            junit      ; report skipped            ; 1 ; failed | 0     ; skipped tests in SomeFaults
            junit      ; report failure            ; 1 ; failed | 1     ; failed tests in SomeFaults
            junit      ; report <                  ; 1 ; failed | 1     ; unreadable
            """)
    void partPassesOnlyIfItRanChecksAndSkippedNone(
            String evidence, String command, int exitCode, String result, String note) throws Exception {
        Run run = new FakeRepository(directory, "a | gate | 1m | 2m | " + evidence + " | " + command).run();
        assertThat(run.row("a")).contains("| " + result + " |", note);
        assertThat(run.out()).contains(exitCode == 0 ? "The gate is green" : "The gate is not green");
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void reportsOfAnEarlierPartDoNotCount() throws Exception {
        Run run = new FakeRepository(
                        directory,
                        "a | gate | 1m | 2m | junit | report system-out",
                        "b | gate | 1m | 2m | junit | pass")
                .run();
        assertThat(run.row("a")).contains("passed");
        assertThat(run.row("b")).contains("failed", "no test");
    }

    @Test
    void gateRunsAllItsParts_alsoAfterAFailure_andNoExtraPart() throws Exception {
        var repository = new FakeRepository(
                directory, part("a", "broken"), "b | extra | 1m | 2m | ^ok | pass b", part("c", "pass c"));
        assertThat(repository.run().out()).contains("1 of 2 parts passed", "The gate is not green");
        assertThat(repository.calls()).containsExactly("broken", "pass c");
        assertThat(repository.run("b").row("b")).contains("passed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "--seed=17"})
    void runWithChosenPartsOrSeed_isNotTheGate(String argument) throws Exception {
        Run run = new FakeRepository(directory, part("a", "pass SEED")).run(argument);
        assertThat(run.out()).contains("not the gate").doesNotContain("green");
        assertThat(run.row("a").contains("| 17 |")).isEqualTo(argument.endsWith("17"));
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void eachRunRepeatsAllParts_withFreshSeeds_andNamesAnEarlierFailure() throws Exception {
        var repository = new FakeRepository(directory, part("a", "pass SEED"), part("b", "broken SEED"));
        assertThat(repository.run().out()).doesNotContain("earlier run");
        repository.fix();
        assertThat(repository.run().out()).contains("2 of 2 parts passed", "An earlier run of this commit failed");
        assertThat(repository.calls()).hasSize(4).doesNotHaveDuplicates();
        repository.commit();
        assertThat(repository.run().out()).doesNotContain("earlier run");
    }

    @Test
    void chosenCommitIsTested() throws Exception {
        var repository = new FakeRepository(directory, part("a", "read_source"));
        Files.writeString(repository.root.resolve("source"), "changed");
        String commit = repository.commit();
        assertThat(repository.run().out()).contains(commit, "The gate is not green");
        assertThat(repository.run("--commit", "HEAD~").exitCode()).isZero();
    }

    @Test
    void uncommittedEditsAreNotTested() throws Exception {
        var repository = new FakeRepository(directory, part("a", "edit_repository"));
        Files.writeString(repository.root.resolve("added"), "");
        Files.writeString(repository.root.resolve(Part.LIST), part("b", "pass"));
        Run run = repository.run();
        assertThat(run.row("a")).contains("passed");
        assertThat(run.err()).contains("uncommitted");
        assertThat(repository.root.resolve("source")).hasContent("edited");
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "added"})
    void editOfTheCheckoutFailsThePart_andDoesNotReachTheNext(String file) throws Exception {
        Run run = new FakeRepository(directory, part("a", "edit_checkout " + file), part("b", "read_source")).run();
        assertThat(run.row("a")).contains("failed", file);
        assertThat(run.row("b")).contains("passed");
    }

    @Test
    void prepareListsWhatIsMissing_andRunsNoTest() throws Exception {
        var repository = new FakeRepository(directory, part("a", "missing"), part("b", "pass"));
        Run run = repository.run("--prepare");
        assertThat(run.out()).contains("frobnicator", "ready");
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(repository.calls()).isEmpty();
    }

    @Test
    void directoryOfTheUserIsNeverReplaced() throws Exception {
        Path own = Files.createDirectories(directory.resolve("checkout/own"));
        Run run = new FakeRepository(directory, part("a", "pass")).run("--dir", directory.toString());
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(own).exists();
    }

    @Test
    void directoryThatCannotBeCreated_namesTheOption() throws Exception {
        Path below = Files.createFile(directory.resolve("file")).resolve("below");
        Run run = new FakeRepository(directory, part("a", "pass")).run("--dir", below.toString());
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(below.toString(), "--dir");
    }

    @Test
    void invalidArgumentIsNamed_andNothingRuns() throws Exception {
        var repository = new FakeRepository(directory, part("a", "pass"));
        for (String line : List.of("a typo", "--typo", "--seed", "--seed xyz", "--commit typo", "--list --prepare")) {
            Run run = repository.run(line.split(" "));
            assertThat(run.exitCode()).as(line).isEqualTo(2);
            assertThat(run.err()).contains(line.substring(line.indexOf(' ') + 1));
        }
        assertThat(repository.calls()).isEmpty();
    }
}
