package io.matriarch.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import io.matriarch.junit.VerifyTier;
import org.junit.jupiter.api.Test;

/** Keeps each subject of the server in one package. */
@VerifyTier
class ServerPackagesTest {
    private static final String SERVER = "io.matriarch.server";

    @Test
    void subjects_haveNoInternalSubpackage() {
        noClasses()
                .should()
                .resideInAPackage(SERVER + ".*.internal..")
                .because("these packages are internal as a whole")
                .check(MainClasses.ALL);
    }

    @Test
    void metrics_areDeclaredInOnePackage() {
        classes()
                .that()
                .resideInAPackage(SERVER + "..")
                .and()
                .haveSimpleNameEndingWith("Metrics")
                .should()
                .resideInAPackage(SERVER + ".metrics")
                .check(MainClasses.ALL);
    }

    @Test
    void saslMechanisms_areUsedInOnePackage() {
        noClasses()
                .that()
                .resideInAPackage(SERVER + "..")
                .and()
                .resideOutsideOfPackage(SERVER + ".sasl")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("javax.security.sasl")
                .check(MainClasses.ALL);
    }
}
