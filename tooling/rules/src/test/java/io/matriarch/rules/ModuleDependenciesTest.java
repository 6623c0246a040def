package io.matriarch.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import io.matriarch.junit.VerifyTier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Enforces the table of modules in docs/internals/architecture.md. */
@VerifyTier
class ModuleDependenciesTest {
    /** The JDK, and annotations without code. */
    private static final String[] ALWAYS_ALLOWED = {"java..", "javax.net.ssl..", "org.jspecify.."};

    static void mayUse(String module, String... packages) {
        List<String> allowed = new ArrayList<>(Arrays.asList(ALWAYS_ALLOWED));
        allowed.add("io.matriarch." + module + "..");
        allowed.addAll(Arrays.asList(packages));
        classes()
                .that()
                .resideInAPackage("io.matriarch." + module + "..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(allowed.toArray(String[]::new))
                .check(MainClasses.ALL);
    }

    @Test
    void wire_usesTheJdkOnly() {
        mayUse("wire");
    }

    @Test
    void keys_usesTheJdkOnly() {
        mayUse("keys", "javax.crypto..", "javax.security.auth.x500..");
    }

    @Test
    void core_usesWire() {
        mayUse("core", "io.matriarch.wire..", "javax.crypto..");
    }

    @Test
    void storage_usesWireAndTheCoresPort() {
        // docs/internals/adr/0002: the lane that performs the core's storage effects runs under the server and the
        // simulator.
        // docs/internals/adr/0007: one of them stores configurations.
        mayUse(
                "storage",
                "io.matriarch.wire..",
                "io.matriarch.core.port..",
                "io.matriarch.core.quorum..",
                "org.apache.commons.io..",
                "org.xerial.snappy..");
    }

    @Test
    void sim_usesCoreAndStorage() {
        mayUse("sim", "io.matriarch.wire..", "io.matriarch.core..", "io.matriarch.storage..");
    }

    @Test
    void server_usesCoreStorageAndNetty() {
        // The JDK's own TLS, SASL and count of descriptors live outside of java.
        mayUse(
                "server",
                "com.sun.management..",
                "javax.crypto..",
                "io.matriarch.keys..",
                "javax.management..",
                "javax.naming..",
                "javax.net.ssl..",
                "javax.security..",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.storage..",
                "io.netty..",
                "org.apache.commons.text.similarity..",
                "tools.jackson..",
                "org.slf4j..");
    }

    @Test
    void candidate_usesTheApacheClientOnly() {
        // Whoever has Micrometer or Jackson may use the class that needs it.
        mayUse(
                "candidate",
                "javax.security.auth.login..",
                "javax.sql..",
                "io.matriarch.keys..",
                "org.apache.zookeeper..",
                "io.micrometer..",
                "com.fasterxml.jackson..");
    }

    @Test
    void testkit_usesServerAndTheValuesItHandsOut() {
        // Netty is the server's; whoever has JUnit may use the extension for it.
        mayUse(
                "testkit",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.server..",
                "io.netty..",
                "org.junit.jupiter.api..",
                "org.slf4j..");
    }

    @Test
    void bundle_usesAsm_andIsNotThereAtRunTime() {
        mayUse("bundle", "org.objectweb.asm..");
        noClasses()
                .that()
                .resideOutsideOfPackage("io.matriarch.bundle..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.matriarch.bundle..", "org.objectweb.asm..")
                .check(MainClasses.ALL);
    }

    @Test
    void harness_usesWireAndClientLibraries_andIsNotShipped() {
        mayUse(
                "harness",
                "javax.security..",
                "javax.crypto..",
                "io.matriarch.wire..",
                "com.sun.management..",
                "org.HdrHistogram..",
                "org.awaitility..",
                "org.apache.kerby..",
                "org.bouncycastle..",
                "org.apache.zookeeper.client..");
        noClasses()
                .that()
                .resideOutsideOfPackages("io.matriarch.harness..", "io.matriarch.bench..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.matriarch.harness..")
                .check(MainClasses.ALL);
    }

    @Test
    void loadGenerator_sharesNoCodeWithTheServersThatItMeasures() {
        mayUse("harness.load", "com.sun.management..", "org.HdrHistogram..");
    }

    @Test
    void packages_haveNoCycles() {
        slices().matching("io.matriarch.(**)")
                .should()
                .beFreeOfCycles()
                .ignoreDependency(CandidatePackagesTest.INTERNALS, CandidatePackagesTest.VALUE_TYPES)
                .check(MainClasses.ALL);
    }
}
