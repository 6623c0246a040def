package io.matriarch.rules;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.matriarch.junit.VerifyTier;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Rejects every finding of javac, Error Prone and NullAway. {@code -Dlint.modules=core,server} checks only those modules. */
@VerifyTier
class LintTest {
    @TestFactory
    Stream<DynamicTest> modules_haveNoFindings() {
        Map<String, List<Compilation.Finding>> findings = SourceSet.ALL.stream()
                .flatMap(sources -> sources.compiled().findings().stream())
                .collect(Collectors.groupingBy(LintTest::moduleOf));
        return LintOptions.checkedModules().stream()
                .map(module -> dynamicTest(module, () -> {
                    if (findings.containsKey(module)) {
                        throw new AssertionError(
                                "Findings in " + module + ":\n" + Compilation.Finding.format(findings.get(module)));
                    }
                }));
    }

    private static String moduleOf(Compilation.Finding finding) {
        return Repository.modules().stream()
                .filter(module -> finding.file().startsWith(Repository.sourceDirectory(module)))
                .findFirst()
                .orElse("tooling/rules");
    }
}
