package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the tables of modules and packages in docs/internals/architecture.md complete. */
@VerifyTier
class ArchitecturePageTest {
    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    @Test
    void tablesOfModules_listEveryModule_andOnlyDirectoriesThatExist() {
        Path root = Repository.root();
        // A nested module, such as dist/debian, belongs to the row of its parent.
        List<String> modules = Repository.modules().stream()
                .map(module -> module.replaceFirst("^tooling/", "").replaceFirst("/.*", ""))
                .toList();
        assertThat(namesInColumn("Module"))
                .containsAll(modules)
                .allMatch(
                        name -> Files.isDirectory(root.resolve(name))
                                || Files.isDirectory(root.resolve("tooling").resolve(name)),
                        "is a directory");
    }

    @ParameterizedTest
    @ValueSource(strings = {"core", "server", "candidate.internal"})
    void tableOfPackages_listsExactlyThoseBelowItsParent(String parent) {
        assertThat(namesInColumn("Below `" + parent + "`")).containsExactlyInAnyOrderElementsOf(packagesBelow(parent));
    }

    @ParameterizedTest
    @ValueSource(strings = {"admin", "backup", "console", "provision", "supervisor"})
    void tableOfTools_listsEveryPackage(String parent) {
        assertThat(namesInColumn("Package"))
                .containsAll(packagesBelow(parent).stream()
                        .map(name -> parent + "." + name)
                        .toList());
    }

    /** Returns the names in the first column of all tables with this heading. */
    private static List<String> namesInColumn(String heading) {
        List<String> names = new ArrayList<>();
        boolean isInTable = false;
        for (String line : Repository.lines(Repository.root().resolve("docs/internals/architecture.md"))) {
            String cell = line.startsWith("|") ? line.split("\\|", -1)[1].strip() : "";
            if (isInTable) {
                NAME.matcher(cell).results().forEach(match -> names.add(match.group(1)));
            }
            isInTable = cell.equals(heading) || (isInTable && !cell.isEmpty());
        }
        return names;
    }

    /** Returns the names of the subpackages, relative to their parent. */
    private static List<String> packagesBelow(String parent) {
        String prefix = ".java.io.matriarch." + parent + ".";
        List<String> names = Repository.sources("main").stream()
                .map(file -> String.valueOf(file.getParent()).replace(File.separatorChar, '.'))
                .filter(directory -> directory.contains(prefix))
                .map(directory -> directory.substring(directory.indexOf(prefix) + prefix.length()))
                .distinct()
                .toList();
        assertThat(names).as("packages below %s", parent).isNotEmpty();
        return names;
    }
}
