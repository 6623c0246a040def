package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Freezes the public classes and members of server, candidate and testkit, unless they are internal by package or annotation. */
class PublicApiTest {
    private static final Path FROZEN = Path.of("src", "test", "resources", "public-api.txt");
    private static final Path PRESENT = Path.of("target", "public-api.txt");
    private static final Pattern MODULES = Pattern.compile("io\\.matriarch\\.(server|candidate|testkit)\\..*");

    private static final String INTERNAL = "io.matriarch.server.internal.Internal";

    /** Separates the top-level class names in an entry from everything else. */
    private static final Pattern SEPARATOR = Pattern.compile("\\[+L|[ ,;()$]");

    private static List<String> frozen;
    private static SortedSet<String> present;

    @BeforeAll
    static void read() throws IOException {
        frozen = Repository.lines(FROZEN);
        present = present();
        Files.write(PRESENT, present);
    }

    @Test
    void frozenEntries_stillExist() {
        assertThat(frozen.stream().filter(entry -> !present.contains(entry)))
                .as("removed or changed API: restore it, and deprecate it if it has a replacement")
                .isEmpty();
    }

    @Test
    void newPublicClasses_areInternalOrListed() {
        Set<String> listed = Set.copyOf(frozen);
        assertThat(present.stream().filter(entry -> !entry.contains(" : ") && !listed.contains(entry)))
                .as(
                        "new public classes: use @Internal or a package named internal, or, if they are for users, copy their"
                                + " entries from %s to %s in tooling/rules",
                        PRESENT, FROZEN)
                .isEmpty();
    }

    /** Returns one entry per public class, and one of the form {@code name : type} per public member. */
    private static SortedSet<String> present() {
        SortedSet<String> members = new TreeSet<>();
        for (JavaClass type : MainClasses.ALL) {
            if (MODULES.matcher(type.getName()).matches() && isVisible(type)) {
                members.add(type.getName());
                for (JavaField field : type.getFields()) {
                    if (isPublic(field.getModifiers())) {
                        members.add(
                                field.getFullName() + " : " + field.getRawType().getName());
                    }
                }
                for (JavaCodeUnit unit : type.getCodeUnits()) {
                    if (isPublic(unit.getModifiers())) {
                        members.add(unit.getFullName() + " : "
                                + unit.getRawReturnType().getName());
                    }
                }
            }
        }
        // Members that take or return an internal type are not API either.
        Set<String> internal = MainClasses.ALL.stream()
                .filter(type -> type.isAnnotatedWith(INTERNAL))
                .map(JavaClass::getName)
                .collect(Collectors.toSet());
        members.removeIf(entry ->
                entry.contains(".internal.") || SEPARATOR.splitAsStream(entry).anyMatch(internal::contains));
        return members;
    }

    private static boolean isVisible(JavaClass type) {
        return isPublic(type.getModifiers())
                && !type.isAnnotatedWith(INTERNAL)
                && type.getEnclosingClass().map(PublicApiTest::isVisible).orElse(true);
    }

    private static boolean isPublic(Set<JavaModifier> modifiers) {
        return modifiers.contains(JavaModifier.PUBLIC) && !modifiers.contains(JavaModifier.SYNTHETIC);
    }
}
