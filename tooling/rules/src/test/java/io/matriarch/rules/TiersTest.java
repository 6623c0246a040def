package io.matriarch.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Keeps tests that wait out of {@code mvn test}. {@code WorkBudget} does the same for tests that compute. */
@VerifyTier
class TiersTest {
    private static final int MAX_SMOKE_TESTS = 40;

    /** The classes with which a test opens a socket, starts a server, a process or a compiler, or polls. */
    private static final Pattern SLOW = Pattern.compile(String.join(
            "|",
            "java\\.(net|nio\\.channels)\\.(Server|Datagram)?Socket(Channel)?",
            "java\\.net\\.http\\.HttpClient",
            "javax\\.(net\\.ssl\\.SSL(Server)?Socket|tools\\..*)",
            "com\\.sun\\.net\\.httpserver\\..*",
            "io\\.netty\\.bootstrap\\..*",
            "org\\.apache\\.zookeeper\\.ZooKeeper",
            "org\\.springframework\\.boot\\..*SpringApplication\\w*",
            "io\\.matriarch\\.harness\\.(await|client|kerberos|process|proxy)\\..*",
            "io\\.matriarch\\.harness\\.ensemble\\.(Ensemble|Server)Process",
            "io\\.matriarch\\.(server\\.MatriarchServer|testkit\\.Test(Server|Ensemble))"));

    /** The classes that each test class or fixture uses. A nested class counts as its top-level class. */
    private static final Map<String, Set<String>> USES = uses();

    @Test
    void testsWithSocketsOrProcesses_areInALaterTier() {
        assertThat(users(
                        SLOW,
                        type -> !type.isAnnotatedWith(VerifyTier.class) && !type.isAnnotatedWith(ReleaseTier.class)))
                .as("test classes that need @VerifyTier")
                .isEmpty();
    }

    @Test
    void searchesForPlantedDefects_areInTheReleaseTier() {
        Pattern search = Pattern.compile(".*\\.DefectAssertions");
        assertThat(users(search, type -> true)).isNotEmpty();
        assertThat(users(search, type -> !type.isAnnotatedWith(ReleaseTier.class)))
                .as("test classes that need @ReleaseTier")
                .isEmpty();
    }

    @Test
    void smokeTests_areFew() {
        List<JavaMethod> tests = TestClasses.ALL.stream()
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> method.isAnnotatedWith(Smoke.class))
                .toList();
        assertThat(tests)
                .hasSizeBetween(1, MAX_SMOKE_TESTS)
                .allMatch(method -> method.getOwner().isAnnotatedWith(VerifyTier.class), "in a class with @VerifyTier");
    }

    /** Returns a path to a matching class for each selected test class that has one. */
    private static List<String> users(Pattern used, Predicate<JavaClass> isSelected) {
        return TestClasses.ALL.stream()
                .filter(type -> type.isTopLevelClass() && type.getName().endsWith("Test"))
                .filter(isSelected)
                .flatMap(type -> path(type.getName(), used, new HashSet<>()).stream())
                .sorted()
                .toList();
    }

    private static Optional<String> path(String from, Pattern to, Set<String> visited) {
        for (String next : USES.getOrDefault(from, Set.of())) {
            if (visited.add(next)) {
                Optional<String> rest = to.matcher(next).matches() ? Optional.of(next) : path(next, to, visited);
                if (rest.isPresent()) {
                    return Optional.of(from + " uses " + rest.get());
                }
            }
        }
        return Optional.empty();
    }

    private static Map<String, Set<String>> uses() {
        Map<String, Set<String>> uses = new HashMap<>();
        for (JavaClass type : TestClasses.ALL) {
            Set<String> used = uses.computeIfAbsent(topLevelName(type), name -> new TreeSet<>());
            type.getDirectDependenciesFromSelf().forEach(use -> used.add(topLevelName(use.getTargetClass())));
        }
        return uses;
    }

    private static String topLevelName(JavaClass type) {
        return type.getName().split("\\$")[0];
    }
}
