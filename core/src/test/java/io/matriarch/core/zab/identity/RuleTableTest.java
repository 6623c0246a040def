package io.matriarch.core.zab.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Keeps the table of ZAB-22, the rules and the model in step. A rule is a method of a {@code *Rules} class that is not private. */
class RuleTableTest {
    private static final Path PAGE = Path.of("../docs/internals/protocol/zab.md");
    private static final Pattern ROW = Pattern.compile("^\\| `(\\w+\\.\\w+)` \\|", Pattern.MULTILINE);

    /** The rules that are factories of their results. */
    private static final List<String> FACTORIES = List.of("PeerClaim.of", "Verdict.of");

    private static final JavaClasses CLASSES = new ClassFileImporter().importPackagesOf(Verdict.class);

    @Test
    void table_hasOneRowForEachRule() throws IOException {
        String page = Files.readString(PAGE);
        int start = page.indexOf("\n## ZAB-22 ");
        assertThat(start).as("the position of ZAB-22 in " + PAGE).isPositive();
        String section = page.substring(start + 1).split("\n## ", -1)[0];
        assertThat(ROW.matcher(section).results().map(row -> row.group(1)))
                .containsExactlyInAnyOrderElementsOf(rules());
    }

    /** Follows the calls in the bytecode, so that a call from a planted defect or from the server does not count. */
    @Test
    void model_callsEachRule() {
        Set<JavaCodeUnit> reached = new HashSet<>();
        Deque<JavaCodeUnit> pending = new ArrayDeque<>();
        pending.add(CLASSES.get(ModelSearch.class).getMethod("run", Set.class));
        while (!pending.isEmpty()) {
            JavaCodeUnit caller = pending.remove();
            if (CLASSES.contain(caller.getOwner().getName()) && reached.add(caller)) {
                Stream.<JavaCodeUnitAccess<?>>concat(
                                caller.getCallsFromSelf().stream(), caller.getCodeUnitReferencesFromSelf().stream())
                        .forEach(call -> call.getTarget().resolveMember().ifPresent(pending::add));
            }
        }
        List<String> called = reached.stream().map(RuleTableTest::nameOf).toList();
        assertThat(rules())
                .filteredOn(rule -> !called.contains(rule))
                .as("rules that the model never calls")
                .isEmpty();
    }

    private static List<String> rules() {
        return CLASSES.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> FACTORIES.contains(nameOf(method))
                        || (hasRules(method.getOwner())
                                && !method.getModifiers().contains(JavaModifier.PRIVATE)))
                .map(RuleTableTest::nameOf)
                .toList();
    }

    private static boolean hasRules(JavaClass type) {
        return type.getSimpleName().endsWith("Rules") && !type.isEquivalentTo(ModelRules.class);
    }

    private static String nameOf(JavaCodeUnit method) {
        return method.getOwner().getSimpleName() + "." + method.getName();
    }
}
