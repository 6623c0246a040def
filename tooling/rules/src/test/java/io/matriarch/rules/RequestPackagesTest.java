package io.matriarch.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.matriarch.junit.VerifyTier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the boundaries within {@code core.request}, and that each piece of a connection's state has one owner. */
@VerifyTier
class RequestPackagesTest {
    private static final String ROOT = "io.matriarch.core.request";
    private static final List<String> SUBPACKAGES =
            List.of("acl", "flow", "read", "keeper", "write", "connection", "service");

    private static void mayUse(String name, String... siblings) {
        String[] forbidden = SUBPACKAGES.stream()
                .filter(other -> !other.equals(name) && !List.of(siblings).contains(other))
                .map(other -> ROOT + "." + other)
                .toArray(String[]::new);
        noClasses()
                .that()
                .resideInAPackage(ROOT + "." + name)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(forbidden)
                .check(MainClasses.ALL);
    }

    @Test
    void subpackages_useOnlyTheirDeclaredSiblings() {
        mayUse("acl");
        mayUse("flow");
        mayUse("read", "acl", "flow");
        mayUse("keeper", "flow", "read");
        mayUse("write", "acl", "keeper");
        mayUse("connection", "acl", "flow", "read", "keeper");
    }

    @Test
    void connections_areReachedOnlyThroughClientService() {
        noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(ROOT + ".connection", ROOT + ".flow", ROOT + ".read")
                .check(MainClasses.ALL);
        classes()
                .that()
                .resideInAPackage(ROOT + ".service")
                .and()
                .arePublic()
                .should()
                .haveSimpleName("ClientService")
                .check(MainClasses.ALL);
    }

    /** A PendingNode is a draft that write preparation fills in and then never changes. */
    @Test
    void mutableFields_arePrivate() {
        fields().that()
                .areNotFinal()
                .and()
                .areDeclaredInClassesThat()
                .resideInAPackage(ROOT + "..")
                .and()
                .areDeclaredInClassesThat()
                .areNotPrivate()
                .and()
                .areNotDeclaredIn(ROOT + ".write.PendingNode")
                .should()
                .bePrivate()
                .check(MainClasses.ALL);
    }

    @Test
    void queuesAndTables_arePrivate() {
        fields().that()
                .haveRawType(assignableTo(Collection.class).or(assignableTo(Map.class)))
                .and()
                .areDeclaredInClassesThat()
                .resideInAnyPackage(ROOT + ".connection", ROOT + ".flow", ROOT + ".service")
                .should()
                .bePrivate()
                .check(MainClasses.ALL);
    }

    @Test
    void clientConnection_holdsOnlyItsLifeCycleAndItsParts() {
        assertThat(MainClasses.ALL.get(ROOT + ".connection.ClientConnection").getFields())
                .filteredOn(field -> !field.getModifiers().contains(JavaModifier.FINAL))
                .extracting(JavaField::getName)
                .as("new state belongs in the class that decides about it")
                .containsExactlyInAnyOrder(
                        "phase",
                        "sessionId",
                        "timeoutMillis",
                        "hasReadOnlyField",
                        "isReadOnly",
                        "mayHaveMoved",
                        // Parts that are created on first use.
                        "keeperDetector",
                        "watchClaim",
                        "writerReport");
    }
}
