package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Rejects every finding of javac, Error Prone and NullAway. {@code -Dlint.modules=core,server} checks only those modules. */
@VerifyTier
class LintTest {
    private static final List<String> EXEMPT = Repository.entries("lint-exempt.txt");

    @TestFactory
    Stream<DynamicTest> modules_haveNoFindings() {
        Map<String, List<Compilation.Finding>> findings = SourceSet.ALL.stream()
                .flatMap(sources -> sources.compiled().findings().stream())
                .filter(finding -> !EXEMPT.contains(entryOf(finding)))
                .collect(Collectors.groupingBy(LintTest::moduleOf));
        return LintOptions.checkedModules().stream()
                .map(module -> dynamicTest(module, () -> {
                    if (findings.containsKey(module)) {
                        throw new AssertionError(
                                "Findings in " + module + ":\n" + Compilation.Finding.format(findings.get(module)));
                    }
                }));
    }

    @Test
    void exemptions_areStillNeeded() {
        assumeTrue(LintOptions.checkedModules().equals(Repository.modules()), "not all modules are linted");
        List<String> found = SourceSet.ALL.stream()
                .flatMap(sources -> sources.compiled().findings().stream())
                .map(LintTest::entryOf)
                .toList();
        assertThat(EXEMPT).as("remove these from lint-exempt.txt").isSubsetOf(found);
    }

    /** Error Prone starts a message with the name of its check in brackets. */
    private static String entryOf(Compilation.Finding finding) {
        return finding.message().replaceFirst("(?s)^\\[(\\w+)].*", "$1") + " "
                + Repository.root().relativize(finding.file());
    }

    private static String moduleOf(Compilation.Finding finding) {
        return Repository.modules().stream()
                .filter(module -> finding.file().startsWith(Repository.sourceDirectory(module)))
                .findFirst()
                .orElse("tooling/rules");
    }
}
