package io.matriarch.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.matriarch.junit.VerifyTier;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The boundaries inside the candidate library: facades on top, then the recipes, then the session. */
@VerifyTier
class CandidatePackagesTest {
    private static final String ROOT = "io.matriarch.candidate";
    private static final String PREFIX = ROOT + ".internal.";

    static final DescribedPredicate<JavaClass> INTERNALS = resideInAPackage(ROOT + ".internal..");

    /** The types that pass between applications and internals. They are frozen in the root package, next to the facades. */
    static final DescribedPredicate<JavaClass> VALUE_TYPES = resideInAPackage(ROOT)
            .and(describe(
                    "are records, enums, interfaces or exceptions", type -> isValueType(type.getBaseComponentType())));

    /** Any internal package may use these, provided that no cycle results. */
    private static final Set<String> FOUNDATION = Set.of("concurrent", "znode", "client", "session", "blocking");

    /** The recipes that are built on other recipes. A package that is not listed uses only the foundation. */
    private static final Map<String, Set<String>> BUILT_ON = Map.ofEntries(
            entry("lock", Set.of("election")),
            entry("job", Set.of("election", "cache")),
            entry("group", Set.of("election", "cache")),
            entry("share", Set.of("election", "cache", "group")),
            entry("discovery", Set.of("cache")));

    @Test
    void internals_useNoFacade() {
        noClasses()
                .that(INTERNALS)
                .should()
                .dependOnClassesThat(resideInAPackage(ROOT).and(not(VALUE_TYPES)))
                .check(MainClasses.ALL);
    }

    @Test
    void recipes_areUsedOnlyByTheRecipesBuiltOnThem() {
        assertThat(MainClasses.ALL.that(INTERNALS).stream()
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(dependency ->
                                dependency.getTargetClass().getPackageName().startsWith(PREFIX))
                        .filter(dependency -> !isAllowed(dependency))
                        .map(Dependency::getDescription))
                .isEmpty();
    }

    @Test
    void recipes_useTheSessionThroughItsInterface() {
        noClasses()
                .that(INTERNALS)
                .and()
                .resideOutsideOfPackage(PREFIX + "session")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName(
                        MainClasses.ALL.get(PREFIX + "session.ManagedSession").getName())
                .check(MainClasses.ALL);
    }

    @Test
    void publicSignatures_haveNoInternalType() {
        assertThat(MainClasses.ALL.that(resideInAPackage(ROOT)).stream()
                        .filter(type -> exposedTypes(type).anyMatch(INTERNALS)))
                .isEmpty();
    }

    private static boolean isValueType(JavaClass type) {
        return type.isRecord() || type.isEnum() || type.isInterface() || type.isAssignableTo(Throwable.class);
    }

    private static boolean isAllowed(Dependency dependency) {
        String from = dependency.getOriginClass().getPackageName().replace(PREFIX, "");
        String to = dependency.getTargetClass().getPackageName().replace(PREFIX, "");
        return to.equals(from)
                || FOUNDATION.contains(to)
                || BUILT_ON.getOrDefault(from, Set.of()).contains(to);
    }

    private static Stream<JavaClass> exposedTypes(JavaClass type) {
        return Stream.concat(
                type.getAllClassesSelfIsAssignableTo().stream(),
                type.getMembers().stream()
                        .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
                        .flatMap(member -> member.getAllInvolvedRawTypes().stream()));
    }
}
