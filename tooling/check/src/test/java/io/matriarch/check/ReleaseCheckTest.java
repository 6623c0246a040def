package io.matriarch.check;

import static io.matriarch.check.FakeRepository.part;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.check.FakeRepository.Run;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
            ^ok        ; exit 77                   ; 1 ; failed | 0     ; exit code 77
            ^ok        ; missing                   ; 3 ; not run | 0    ; frobnicator, install=false
            ^ok        ; inconclusive              ; 3 ; incomplete | 1 ; starved
            junit      ; report system-out         ; 0 ; passed | 1     ; tests: 1, classes: 1
            junit      ; report system-out skipped ; 3 ; incomplete | 1 ; SomeFaults
            junit      ; report skipped            ; 3 ; incomplete | 0 ; SomeFaults
            junit      ; report skipped failure    ; 1 ; failed | 1     ; SomeFaults
            junit      ; report <                  ; 3 ; incomplete | 1 ; unreadable
            """)
    void partPassesOnlyIfItRanChecksAndSkippedNone(
            String evidence, String command, int exitCode, String result, String note) throws Exception {
        Run run = new FakeRepository(directory, "a | 1m | 2m | " + evidence + " | " + command).run();
        assertThat(run.row("a")).contains("| " + result + " |", System.getProperty("java.version"), note);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void reportsOfAnEarlierPartDoNotCount() throws Exception {
        Run run = new FakeRepository(directory, "a | 1m | 2m | junit | report system-out", "b | 1m | 2m | junit | pass")
                .run();
        assertThat(run.row("a")).contains("passed");
        assertThat(run.row("b")).contains("failed", "no test");
    }

    @Test
    void secondCallRunsOnlyThePartsWithoutAResult() throws Exception {
        var repository = new FakeRepository(
                directory, part("a-1", "broken"), part("a-2", "pass 2"), part("a-3", "missing"), part("ab", "pass 4"));
        repository.run("a");
        repository.fix();
        assertThat(repository.run().out()).contains("3 passed, 1 failed");
        assertThat(repository.calls()).containsExactly("broken", "pass 2", "missing", "missing", "pass 4");
    }

    @Test
    void laterPassReplacesAnIncompleteResult_butNotAFailure_andEachAttemptHasARow() throws Exception {
        var repository = new FakeRepository(directory, part("a", "broken"), part("b", "inconclusive"));
        repository.run();
        repository.fix();
        Run run = repository.run("--again");
        assertThat(run.out().replaceAll(" +", " "))
                .containsSubsequence(
                        "| a | failed |",
                        "| (attempt 2 of 2) | passed |",
                        "| b | passed |",
                        "| (attempt 1 of 2) | incomplete |",
                        "starved",
                        "1 passed, 1 failed, 0 incomplete");
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"pass, 2", "broken, 2", "inconclusive, 1", "missing, 1"})
    void seedIsFreshAfterAPassOrAFailure_andKeptWhileItIsUndecided(String command, int seeds) throws Exception {
        var repository = new FakeRepository(directory, part("a", command + " SEED"));
        repository.run();
        repository.run("--again");
        assertThat(repository.calls()).hasSize(2);
        assertThat(Set.copyOf(repository.calls())).hasSize(seeds);
    }

    @Test
    void chosenSeedCanFailAPart_butNotPassIt_andIsNeverKept() throws Exception {
        var repository =
                new FakeRepository(directory, part("a", "pass SEED"), part("b", "broken SEED"), part("c", "pass"));
        Run chosen = repository.run("--seed=17");
        assertThat(chosen.row("a")).contains("| incomplete |", "| 17 |", "--seed");
        assertThat(chosen.row("b")).contains("| failed |", "| 17 |");
        assertThat(chosen.row("c")).contains("| passed |");
        assertThat(repository.run("a", "--again").row("a"))
                .contains("| passed |")
                .doesNotContain("| 17 |");
    }

    @Test
    void sinceTakesEachPartFromItsNewestCommit_andShowsTheEarlierFailure() throws Exception {
        var repository = new FakeRepository(directory, part("a", "broken"), part("b", "pass"), part("c", "pass c"));
        String first = repository.commit();
        repository.run("a", "b");
        repository.fix();
        String fix = repository.commit();
        repository.run("a");
        String last = repository.commit();
        Run run = repository.run("--since", first);
        assertThat(repository.calls()).containsExactly("broken", "pass", "broken", "pass c");
        assertThat(run.row("a")).contains("| passed |", fix.substring(0, 9));
        assertThat(run.row("  (attempt 1 of 2)")).contains("| failed |", first.substring(0, 9));
        assertThat(run.row("b")).contains("| passed |", first.substring(0, 9));
        assertThat(run.row("c")).contains("| passed |", last.substring(0, 9));
        assertThat(run.exitCode()).isZero();
        assertThat(repository.run("--report", "--since", fix).row("b")).contains("not run");
        assertThat(repository.run("--report", "--since", last, "--commit", fix).err())
                .contains("not an ancestor");
    }

    @Test
    void sinceDoesNotHideANewFailureBehindAnOldPass_norAnOldFailureBehindAnAttemptWithoutAResult() throws Exception {
        var repository = new FakeRepository(directory, part("a", "pass"), part("b", "broken"));
        String first = repository.commit();
        repository.run();
        Files.write(repository.root.resolve(Part.LIST), List.of(part("a", "broken"), part("b", "missing")));
        repository.commit();
        assertThat(repository.run("--since", first, "--again").out()).contains("0 passed, 2 failed");
    }

    @Test
    void resultFilesAloneGiveTheSameTable() throws Exception {
        var repository = new FakeRepository(directory, part("a", "pass SEED"), part("b", "broken"));
        String table = repository.run().out();
        Path state = repository.root.resolve(".release-check");
        Path copy = directory.resolve("copy");
        try (Stream<Path> files = Files.walk(state.resolve("results"))) {
            for (Path file : files.filter(each -> each.endsWith(Attempt.FILE)).toList()) {
                Path target = copy.resolve(state.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
        assertThat(repository.run("--dir", copy.toString()).out()).isEqualTo(table);
        assertThat(repository.calls()).hasSize(2);
    }

    @Test
    void resultsBelongToOneCommit_andSeedsAreFresh() throws Exception {
        var repository = new FakeRepository(directory, part("a", "read_source SEED"));
        repository.run();
        Files.writeString(repository.root.resolve("source"), "changed");
        String commit = repository.commit();
        assertThat(repository.run("--report").out()).contains(commit, "1 not run");
        assertThat(repository.run().exitCode()).isEqualTo(1);
        assertThat(repository.run("--report", "--commit", "HEAD~").exitCode()).isZero();
        assertThat(repository.calls()).hasSize(2).doesNotHaveDuplicates();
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
    void editOfTheCheckoutVoidsThePart_andDoesNotReachTheNext(String file) throws Exception {
        Run run = new FakeRepository(directory, part("a", "edit_checkout " + file), part("b", "read_source")).run();
        assertThat(run.row("a")).contains("not run", file);
        assertThat(run.row("b")).contains("passed");
    }

    @Test
    void budgetStartsOnlyPartsThatFitIntoTheRemainder() throws Exception {
        var repository = new FakeRepository(
                directory,
                "a | 31m | 60m | ^ok | pass a",
                "b | 30m | 60m | ^ok | pass b",
                "c | 30m | 60m | ^ok | pass c",
                part("d", "pass d"));
        assertThat(repository.run("--budget", "30m").exitCode()).isEqualTo(3);
        assertThat(repository.calls()).containsExactly("pass b", "pass d");
    }

    @Test
    void prepareListsWhatIsMissing_andRecordsNothing() throws Exception {
        var repository = new FakeRepository(directory, part("a", "missing"), part("b", "pass"));
        Run run = repository.run("--prepare", "--install");
        assertThat(run.out()).contains("frobnicator, install=true", "ready");
        assertThat(run.exitCode()).isEqualTo(3);
        assertThat(repository.calls()).isEmpty();
        assertThat(repository.run("--report").out()).contains("2 not run");
    }

    @Test
    void resultsOfAnotherMachineMergeByCopying_onlyForTheSameCommit() throws Exception {
        var repository = new FakeRepository(directory, part("a", "pass"), part("b", "pass"));
        String commit = repository.commit();
        repository.run("a");
        repository.run("b", "--dir", directory.resolve("other").toString());
        assertThat(repository.run("--report").exitCode()).isEqualTo(3);
        Path results = repository.root.resolve(".release-check/results/" + commit);
        Files.move(directory.resolve("other/results/" + commit + "/b"), results.resolve("b"));
        assertThat(repository.run("--report").exitCode()).isZero();
        assertThat(Pattern.compile("\\[log]\\((.*)\\)")
                        .matcher(Files.readString(results.resolve("results.md")))
                        .results())
                .hasSize(2)
                .allSatisfy(link ->
                        assertThat(results.resolve(link.group(1))).content().startsWith("ok"));

        Files.move(results, results.resolveSibling(repository.commit()));
        assertThat(repository.run("--report").exitCode()).isEqualTo(2);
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
        for (String line : List.of(
                "a typo",
                "--typo",
                "--budget 77",
                "--budget",
                "--seed xyz",
                "--commit typo",
                "--since typo",
                "--list --report")) {
            Run run = repository.run(line.split(" "));
            assertThat(run.exitCode()).as(line).isEqualTo(2);
            assertThat(run.err()).contains(line.substring(line.indexOf(' ') + 1));
        }
        assertThat(repository.calls()).isEmpty();
    }
}
