package io.matriarch.rules;

import static java.util.stream.Collectors.joining;

import java.util.List;

/**
 * The options of javac, Error Prone and NullAway. Findings are warnings, so that javac reports all of them and still writes the classes.
 * {@link LintTest} rejects every warning.
 */
final class LintOptions {
    private static final String ERROR_PRONE = "-Xplugin:ErrorProne -XepAllErrorsAsWarnings"
            + " -Xep:StringSplitter:OFF -Xep:EnumOrdinal:OFF -Xep:NotJavadoc:OFF -Xep:StringConcatToTextBlock:OFF"
            // A switch on types generates a class when it first runs, which would delay a server's start and its first
            // failover.
            + " -Xep:IfChainToSwitch:OFF -Xep:RefactorSwitch:OFF";

    private static final String NULLAWAY = "-Xep:NullAway:WARN -XepOpt:NullAway:AnnotatedPackages=io.matriarch"
            + " -XepOpt:NullAway:AcknowledgeRestrictiveAnnotations=true"
            + " -XepOpt:NullAway:ExcludedFieldAnnotations="
            + "picocli.CommandLine.Spec,picocli.CommandLine.Mixin,picocli.CommandLine.ParentCommand";

    private LintOptions() {}

    static List<String> forMainCode() {
        return forMainCode(Repository.entries("nullaway-exempt.txt"));
    }

    static List<String> forMainCode(List<String> exemptFiles) {
        // UnannotatedSubPackages matches whole segments of a class name. UnannotatedClasses would match any prefix.
        String exemptClasses = exemptFiles.stream()
                .map(file -> file.replaceAll("^.*/src/main/java/|\\.java$", "").replace('/', '.'))
                .collect(joining(","));
        return options(NULLAWAY + " -XepOpt:NullAway:UnannotatedSubPackages=" + exemptClasses);
    }

    static List<String> forTests() {
        return options("-Xep:NullAway:OFF");
    }

    /** Returns the modules in {@code -Dlint.modules}, by default all, and none with {@code -Dmatriarch.quick}. The others are only compiled. */
    static List<String> checkedModules() {
        List<String> all = Repository.modules();
        String value = System.getProperty(
                "lint.modules", Boolean.getBoolean("matriarch.quick") ? "none" : String.join(",", all));
        List<String> selected = value.equals("none") ? List.of() : List.of(value.split(",", -1));
        if (!all.containsAll(selected)) {
            throw new IllegalArgumentException(
                    "Invalid lint.modules '" + value + "': expected 'none' or a comma-separated selection of " + all);
        }
        return selected;
    }

    private static List<String> options(String nullAway) {
        return List.of(
                "-Xlint:all,-processing,-serial,-classfile",
                "-Xmaxwarns",
                String.valueOf(Integer.MAX_VALUE),
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                ERROR_PRONE + " " + nullAway + " -XepExcludedPaths:" + uncheckedPaths());
    }

    private static String uncheckedPaths() {
        List<String> checked = checkedModules();
        // javac splits a plugin's arguments at white space, so the pattern must not contain any.
        return Repository.modules().stream()
                .filter(module -> !checked.contains(module))
                .map(module ->
                        Repository.sourceDirectory(module).toUri().getPath().replaceAll("[^\\w/]", ".") + ".*")
                .collect(joining("|", "(", ")"));
    }
}
