package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts Matriarch through each of ZooKeeper's entry points in the tarball's jar. */
class ServerEntryPointsIT {
    @TempDir
    private Path directory;

    private int port;
    private String members;
    private ChildProcess process;
    private final List<String> jvmOptions = new ArrayList<>();

    @BeforeEach
    void choosePorts() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket client = new ServerSocket(0, 1, loopback);
                ServerSocket quorum = new ServerSocket(0, 1, loopback);
                ServerSocket election = new ServerSocket(0, 1, loopback)) {
            port = client.getLocalPort();
            members = "standaloneEnabled=false\ninitLimit=7\nsyncLimit=3\nserver.1=127.0.0.1:%d:%d\n"
                    .formatted(quorum.getLocalPort(), election.getLocalPort());
        }
        Files.writeString(directory.resolve("myid"), "1");
    }

    @AfterEach
    void stop() {
        process.close();
    }

    @ParameterizedTest
    @CsvSource({
        "ZooKeeperServerEmbedded, leader",
        "ZooKeeperServerMain.runFromConfig, standalone",
        "ZooKeeperServerMain.initializeAndRun, standalone",
        "QuorumPeerMain.runFromConfig, leader",
        "QuorumPeerMain.initializeAndRun, leader"
    })
    void embeddedServer_isMatriarch_andStopsCleanly(String entryPoint, String mode) throws Exception {
        start(EmbeddingApplication.class.getName(), entryPoint, config(members));
        assertServes(mode);
        process.input().close();
        assertExits(0);
        assertThat(directory.resolve("output")).content().doesNotContain("no effect");
    }

    @Test
    void standaloneMain_startsMatriarch() throws Exception {
        start("org.apache.zookeeper.server.ZooKeeperServerMain", config(""));
        assertServes("standalone");
    }

    @Test
    void portAndDirectory_replaceTheFile() throws Exception {
        jvmOptions.addAll(List.of("-Dzookeeper.clientPortAddress=127.0.0.1", "-Dzookeeper.4lw.commands.whitelist=*"));
        start(
                "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                String.valueOf(port),
                directory.toString(),
                "1234",
                "17");
        assertServes("standalone");
    }

    @Test
    void securitySettings_areNotLostInTranslation() throws Exception {
        start(
                EmbeddingApplication.class.getName(),
                "QuorumPeerMain.runFromConfig",
                config(members + "sslQuorum=true\nquorum.auth.enableSasl=true\n"));
        assertExits(1);
        assertThat(directory.resolve("output")).content().contains("ssl.quorum.keyStore", "quorum.auth.enableSasl");
    }

    @Test
    void anApplicationWithAnSlf4j1Binding_keepsIt() throws Exception {
        Path source = Files.writeString(directory.resolve("StaticLoggerBinder.java"), """
                package org.slf4j.impl;
                public class StaticLoggerBinder {
                    private static final Object SINGLETON = new StaticLoggerBinder();
                    public org.slf4j.ILoggerFactory getLoggerFactory() { return new org.slf4j.helpers.NOPLoggerFactory(); }
                }""");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                "target/matriarch.jar",
                                "-d",
                                directory.toString(),
                                source.toString()))
                .isZero();
        assertApplicationLogsNothing();
    }

    @Test
    void anApplicationWithAnSlf4j2Provider_keepsIt() throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve("org.slf4j.spi.SLF4JServiceProvider"),
                "org.slf4j.helpers.NOP_FallbackServiceProvider");
        assertApplicationLogsNothing();
    }

    @Test
    void anotherNettyBeforeTheJar_isNamed() throws Exception {
        Path other = Files.createDirectories(directory.resolve("first/io/netty/channel"));
        try (InputStream in = getClass().getResourceAsStream("/io/netty/channel/EventLoop.class")) {
            Files.copy(in, other.resolve("EventLoop.class"));
        }
        start("org.apache.zookeeper.server.quorum.QuorumPeerMain", config(""));
        assertExits(1);
        assertThat(directory.resolve("output")).content().contains("/first/", "netty-*.jar");
    }

    private void assertApplicationLogsNothing() throws Exception {
        Path source = Files.writeString(directory.resolve("Tool.java"), """
                class Tool {
                    public static void main(String[] arguments) { org.slf4j.LoggerFactory.getLogger("tool").info("noise"); }
                }""");
        start(source.toString());
        assertExits(0);
        assertThat(directory.resolve("output")).content().doesNotContain("noise");
    }

    private String config(String more) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=%d
                clientPortAddress=127.0.0.1
                tickTime=1234
                maxClientCnxns=17
                4lw.commands.whitelist=*
                %s""".formatted(directory, port, more))
                .toString();
    }

    private void start(String mainClass, String... arguments) {
        jvmOptions.addAll(List.of("-Xmx256m", "-Dzookeeper.admin.enableServer=false", "-Djava.io.tmpdir=" + directory));
        String classPath = directory.resolve("first") + ":target/matriarch.jar:target/test-classes:" + directory;
        process = Installation.isolated(ProcessCommand.java(classPath, mainClass, jvmOptions))
                .arguments(arguments)
                .outputTo(directory.resolve("output"))
                .start();
    }

    private void assertServes(String mode) throws IOException {
        await().atMost(2, TimeUnit.MINUTES)
                .until(() ->
                        !process.isAlive() || Installation.ask(port, "srvr").contains("Mode:"));
        assertThat(Installation.ask(port, "mntr"))
                .as(Files.readString(directory.resolve("output")))
                .contains("matriarch_", "zk_server_state\t" + mode);
        assertThat(Installation.ask(port, "conf")).contains("tickTime=1234", "maxClientCnxns=17");
    }

    private void assertExits(int code) {
        assertThat(process.awaitExit(Duration.ofMinutes(2)))
                .as(process.output())
                .isEqualTo(code);
    }
}
