package io.matriarch.rules;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.matriarch.rules.ModuleDependenciesTest.mayUse;

import io.matriarch.junit.VerifyTier;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.URLConnection;
import java.net.http.HttpClient;
import org.junit.jupiter.api.Test;

/** Enforces the boundaries between the command line and the modules that do its work. */
@VerifyTier
class ToolDependenciesTest {
    @Test
    void logging_usesLogbackAndTheServersApi() {
        mayUse(
                "logging",
                "io.matriarch.keys..",
                "io.matriarch.server",
                "io.matriarch.server.internal.log",
                "tools.jackson..",
                "ch.qos.logback..",
                "org.slf4j..",
                "org.xml.sax..");
    }

    @Test
    void adminClient_usesTheServersFormatsAndZooKeepersClient() {
        mayUse(
                "admin",
                "io.matriarch.keys..",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.storage..",
                "io.matriarch.server..",
                "io.matriarch.candidate..",
                "io.micrometer..",
                "io.prometheus..",
                "tools.jackson..",
                "com.sun.net.httpserver..",
                "javax.security..",
                "org.apache.jute..",
                "org.apache.zookeeper..",
                "org.slf4j..");
    }

    @Test
    void backup_usesTheAdminClientAndStorage() {
        mayUse(
                "backup",
                "io.matriarch.keys..",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.storage..",
                "io.matriarch.server..",
                "io.matriarch.admin..",
                "io.matriarch.candidate.internal.znode..",
                "io.micrometer..",
                "tools.jackson..",
                "com.sun.net.httpserver..",
                "org.apache.zookeeper..");
    }

    @Test
    void console_usesTheAdminClientAndTheServersHttp() {
        mayUse(
                "console",
                "io.matriarch.keys..",
                "io.matriarch.wire..",
                "io.matriarch.core.port..",
                "io.matriarch.sim..",
                "io.matriarch.server..",
                "io.matriarch.admin..",
                "tools.jackson..",
                "io.netty.util..",
                "org.apache.jute..",
                "org.apache.zookeeper..",
                "org.slf4j..");
    }

    @Test
    void provision_usesTheOtherToolsAndBouncyCastle() {
        mayUse(
                "provision",
                "io.matriarch.keys..",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.storage..",
                "io.matriarch.server..",
                "io.matriarch.admin..",
                "io.matriarch.backup..",
                "tools.jackson..",
                "javax.security..",
                "org.apache.commons.io..",
                "org.apache.zookeeper..",
                "org.bouncycastle..");
    }

    @Test
    void supervisor_usesTheCandidateLibrary() {
        mayUse(
                "supervisor",
                "io.matriarch.wire..",
                "io.matriarch.server..",
                "io.matriarch.candidate..",
                "io.matriarch.admin..",
                "tools.jackson..",
                "com.sun.net.httpserver..",
                "io.micrometer..",
                "io.netty..",
                "jdk.net",
                "org.apache.zookeeper..");
    }

    @Test
    void cli_usesNeitherLogbackNorTheConsolesHandlers() {
        mayUse(
                "cli",
                "io.matriarch.wire..",
                "io.matriarch.core..",
                "io.matriarch.storage..",
                "io.matriarch.sim..",
                "io.matriarch.server..",
                "io.matriarch.candidate..",
                "io.matriarch.testkit..",
                "io.matriarch.admin..",
                "io.matriarch.backup..",
                "io.matriarch.console",
                "io.matriarch.provision..",
                "io.matriarch.supervisor..",
                "org.apache.commons.io..",
                "org.apache.commons.text..",
                "com.fasterxml.jackson.annotation..",
                "tools.jackson..",
                "com.github.difflib..",
                "com.sun.net.httpserver..",
                "io.micrometer..",
                "io.netty..",
                "org.apache.jute..",
                "org.apache.zookeeper..",
                "io.matriarch.keys..",
                "javax.security..",
                "org.jline..",
                "picocli..");
    }

    @Test
    void options_useOnlyPicocliAndWire() {
        // The benchmarks use this package without the other dependencies of cli.
        mayUse("cli.option", "io.matriarch.wire..", "picocli..");
    }

    @Test
    void tools_leaveTheTerminalToTheCli() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.matriarch.admin..",
                        "io.matriarch.backup..",
                        "io.matriarch.console..",
                        "io.matriarch.provision..",
                        "io.matriarch.supervisor..")
                .and()
                .doNotHaveSimpleName("LoadProcess") // the main class of a child JVM
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(PrintWriter.class)
                .orShould()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .orShould()
                .callMethod(System.class, "exit", int.class)
                .check(MainClasses.ALL);
    }

    @Test
    void tools_shareOneHttpClient() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "io.matriarch.admin..",
                        "io.matriarch.backup..",
                        "io.matriarch.console..",
                        "io.matriarch.provision..",
                        "io.matriarch.supervisor..",
                        "io.matriarch.cli..")
                .and()
                .doNotHaveSimpleName("AdminClient")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(HttpClient.class, URLConnection.class, HttpURLConnection.class)
                .check(MainClasses.ALL);
    }
}
