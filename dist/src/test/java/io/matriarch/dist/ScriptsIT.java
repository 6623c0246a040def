package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.dist.Installation.Answer;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of ZooKeeper's names: arguments, answers, exit codes (SURFACE-10). */
class ScriptsIT {
    private static final int EXIT_SIGTERM = 143;

    @TempDir
    private Path directory;

    private Installation installation;

    @BeforeEach
    void unpack() throws IOException, InterruptedException {
        installation = Installation.below(directory);
    }

    @AfterEach
    void stop() throws IOException, InterruptedException {
        installation.run("zkServer.sh", "stop");
    }

    private String firstSnapshot() throws IOException {
        try (Stream<Path> files = Files.list(installation.file("data/version-2"))) {
            return files.map(Path::toString)
                    .filter(name -> name.contains("snapshot."))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aServer_startsTellsItsModeAndStops() throws IOException, InterruptedException {
        assertThat(installation.run("zkServer.sh", "start"))
                .isEqualTo(new Answer(0, "Starting zookeeper ... STARTED\n", """
                        ZooKeeper JMX enabled by default
                        Using config: %s
                        """.formatted(
                                installation.file("bin/../conf/zoo.cfg"))));
        String pid =
                Files.readString(installation.file("data/zookeeper_server.pid")).strip();
        assertThat(ProcessHandle.of(Long.parseLong(pid))
                        .orElseThrow()
                        .info()
                        .commandLine()
                        .orElse(""))
                .contains("QuorumPeerMain");
        Answer twice = installation.run("zkServer.sh", "start");
        assertThat(twice.out()).isEqualTo("Starting zookeeper ... already running as process " + pid + ".\n");
        assertThat(twice.exit()).isEqualTo(1);
        installation.awaitServing();
        assertThat(installation.run("zkServer.sh", "status").out()).isEqualTo("""
                Client port found: %d. Client address: 127.0.0.1. Client SSL: false.
                Mode: standalone
                """.formatted(installation.port()));

        String server = "127.0.0.1:" + installation.port();
        assertThat(installation
                        .run("zkCli.sh", "-server", server, "create", "/a", "hello")
                        .err())
                .contains("Created /a");
        assertThat(installation.run("zkSnapShotToolkit.sh", firstSnapshot()).out())
                .contains("ZNode Details");
        assertThat(installation.run("zkCleanup.sh", "-n", "3")).isEqualTo(new Answer(0, "", ""));

        assertThat(installation.run("zkServer.sh", "stop").out()).isEqualTo("Stopping zookeeper ... STOPPED\n");
        Answer stopped = installation.run("zkServer.sh", "status");
        assertThat(stopped.out()).endsWith("Error contacting service. It is probably not running.\n");
        assertThat(stopped.exit()).isEqualTo(1);
        assertThat(installation.run("zkServer.sh", "stop").out()).contains("no zookeeper to stop");
        try (Stream<Path> logs = Files.list(installation.file("logs"))) {
            assertThat(logs.filter(log -> log.toString().endsWith(".log")))
                    .singleElement()
                    .satisfies(log -> assertThat(log).content().contains("server 1 has started"));
        }
    }

    @Test
    void aRelativeDataDir_isFoundFromAnotherDirectory() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("/proc/self/cwd")), "needs Linux");
        Path conf = installation.file("conf/zoo.cfg");
        Files.writeString(conf, Files.readString(conf) + "dataDir=data\n");
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        assertThat(installation.run("zkServer.sh", "start", "conf/zoo.cfg").exit())
                .isZero();
        assertThat(runIn(elsewhere, "start")).contains("already running");
        assertThat(runIn(elsewhere, "restart")).contains("STOPPED", "STARTED");
        assertThat(elsewhere).isEmptyDirectory();

        Path otherMember = Files.createDirectories(directory.resolve("member/data"));
        Files.writeString(otherMember.resolve("myid"), "2");
        assertThat(runIn(otherMember.getParent(), "stop")).contains("no zookeeper to stop");

        assertThat(runIn(elsewhere, "stop")).contains("STOPPED");
        assertThat(Installation.ask(installation.port(), "srvr")).isEmpty();
    }

    @Test
    void aRelativeDataDir_getsNoSecondDatabase() throws IOException, InterruptedException {
        Path conf = installation.file("conf/zoo.cfg");
        Files.writeString(conf, Files.readString(conf) + "dataDir=data\n");
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        assertThat(installation.run("zkServer.sh", "start").exit()).isZero();
        installation.run("zkServer.sh", "stop");

        Answer refused =
                Installation.run(installation.prepared("zkServer.sh", "start").in(elsewhere));
        assertThat(refused.exit()).isEqualTo(1);
        assertThat(refused.err())
                .contains("set dataDir=" + installation.file("data").toRealPath());
        assertThat(elsewhere.resolve("data/version-2")).doesNotExist();
    }

    @Test
    void aPidFileThatNamesAnotherServer_isStale() throws IOException, InterruptedException {
        assumeTrue(Files.exists(Path.of("/proc/self/cwd")), "needs Linux");
        Path otherData = Files.createDirectory(directory.resolve("other"));
        Path other = Files.writeString(directory.resolve("other.cfg"), "dataDir=" + otherData + "\n");
        installation.with("MATRIARCH_CLASSES", installation.file("lib").toString());
        assertThat(installation.run("zkServer.sh", "start").exit()).isZero();
        try (Stream<Path> files = Files.list(installation.file("lib"))) {
            assertThat(files).as("no second process creates a class archive").hasSize(1);
        }
        Files.copy(installation.file("data/zookeeper_server.pid"), otherData.resolve("zookeeper_server.pid"));

        assertThat(installation.run("zkServer.sh", "stop", other.toString()).exit())
                .isZero();

        installation.awaitServing();
    }

    private String runIn(Path workingDirectory, String command) throws IOException, InterruptedException {
        return Installation.run(installation.prepared("zkServer.sh", command).in(workingDirectory))
                .out();
    }

    @Test
    void cleanup_toleratesWhatZooKeepersScriptTolerates() throws IOException, InterruptedException {
        Files.writeString(installation.file("conf/java.env"), "JVMFLAGS=-Da=1\n");
        Files.writeString(installation.file("conf/zoo.cfg"), "dataDir a\\:b\r\n");
        installation.with("MATRIARCH_DRY_RUN", "yes").with("JAVA_HOME", "/nowhere");
        installation.with("PATH", System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
        assertThat(installation.run("zkCleanup.sh", "-n 3").out()).contains("'-Da=1'", "'a:b' '-n' '3'");
    }

    @Test
    void inTheForeground_itLogsToTheConsoleAndEndsAsTheSignalSays() throws IOException, InterruptedException {
        try (ChildProcess server =
                installation.prepared("zkServer.sh", "start-foreground").start()) {
            server.awaitLine("server 1 has started");
            assertThat(server.terminate().awaitExit()).isEqualTo(EXIT_SIGTERM);
        }
    }

    @Test
    void environmentAndFiles_reachTheServersCommandLine() throws IOException, InterruptedException {
        Files.writeString(installation.file("conf/java.env"), "SERVER_JVMFLAGS=\"-Da=1 $SERVER_JVMFLAGS\"\n");
        Files.writeString(installation.file("conf/zookeeper-env.sh"), "[[ -n $a ]] || ZOO_LOG_DIR=/x\\ y\n");
        installation.with("ZK_SERVER_HEAP", "123").with("JVMFLAGS", "-Db=2").with("JMXPORT", "9999");
        installation.with("JMXAUTH", "false");
        Answer answer = installation.run("zkServer.sh", "print-cmd");
        assertThat(answer.err()).contains("ZooKeeper remote JMX Port set to 9999");
        assertThat(answer.out())
                .contains("'-Xmx123m' '-Da=1' '-Db=2'", "'-Dzookeeper.log.dir=/x y'", "jmxremote.port=9999'")
                .endsWith("QuorumPeerMain' '" + installation.file("bin/../conf/zoo.cfg") + "' \n");
    }

    @Test
    void remoteJmxWithoutALogin_mustBeAskedFor() throws IOException, InterruptedException {
        installation.with("JMXPORT", "9999");
        for (String command : List.of("print-cmd", "start", "restart", "start-foreground")) {
            Answer answer = installation.run("zkServer.sh", command);
            assertThat(answer.exit()).as(command).isEqualTo(2);
            assertThat(answer.err()).contains("JMXAUTH=true", "JMXAUTH=false");
        }
        installation.with("SERVER_JVMFLAGS", "-Dcom.sun.management.jmxremote.authenticate=true");
        assertThat(installation.run("zkServer.sh", "print-cmd").exit()).isZero();
    }

    @Test
    void theCheck_reportsRemoteJmxWithoutALogin() throws IOException, InterruptedException {
        Path script = Files.writeString(installation.file("conf/zookeeper-env.sh"), "export JMXPORT=9999\n");
        Answer answer = installation.run("matriarch", "server", "--check", "conf/zoo.cfg");
        assertThat(answer.exit()).isEqualTo(2);
        assertThat(answer.out()).contains("JMXAUTH=true");

        Files.delete(script);
        installation.with("JMXPORT", "9999");
        assertThat(installation
                        .run("matriarch", "server", "--check", "conf/zoo.cfg")
                        .exit())
                .isEqualTo(2);
        installation.with("JMXAUTH", "false");
        assertThat(installation
                        .run("matriarch", "server", "--check", "conf/zoo.cfg")
                        .exit())
                .isZero();
    }

    @Test
    void aRefusedStart_leavesNoDataDirectory() throws IOException, InterruptedException {
        Path conf = installation.file("conf/zoo.cfg");
        Files.writeString(conf, Files.readString(conf) + "dataDir=var/data\n");
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        assertThat(runIn(elsewhere, "start")).contains("FAILED TO START");
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void whitespaceInVariables_isIgnored() throws IOException, InterruptedException {
        installation.with("ZOO_LOG4J_PROP", "INFO, CONSOLE").with("ZK_SERVER_HEAP", "2g ");
        installation.with("JMXPORT", " 9999").with("JMXAUTH", "true\r").with("JMXHOSTNAME", " zk1");
        assertThat(installation.run("zkServer.sh", "print-cmd").out())
                .contains("logger=INFO,CONSOLE'", "'-Xmx2g'", "port=9999'", "authenticate=true'", "hostname=zk1'");
    }

    @Test
    void aLogbackFileWrittenForZooKeeper_getsItsLevelAndTheServerId() throws IOException, InterruptedException {
        Files.writeString(installation.file("conf/logback.xml"), """
                <configuration>
                  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
                    <file>logs/own.log</file>
                    <encoder><pattern>[myid:%X{myid}] %m%n</pattern></encoder>
                  </appender>
                  <logger name="org.apache.zookeeper" level="INFO"/>
                  <root level="ERROR"><appender-ref ref="FILE"/></root>
                </configuration>
                """);
        assertThat(installation.run("zkServer.sh", "start").exit()).isZero();
        installation.run("zkServer.sh", "stop");
        assertThat(Files.readAllLines(installation.file("logs/own.log")))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("[myid:1] "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"snappy/snapshot.18.snappy", "gz/snapshot.1c.gz"})
    void snapshotTools_readCompressedSnapshots(String name) throws IOException, InterruptedException {
        Path file = directory.resolve(Path.of(name).getFileName());
        Path recorded = Path.of("../storage/src/test/resources/apache-3.9.5", name + ".gz");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(recorded))) {
            Files.copy(in, file);
        }
        String snapshot = file.toString();
        assertThat(installation.run("zkSnapShotToolkit.sh", snapshot).out()).contains("/zookeeper/quota");
        assertThat(installation
                        .run("zkSnapshotRecursiveSummaryToolkit.sh", snapshot, "/", "2")
                        .out())
                .contains("/zookeeper");
        assertThat(installation
                        .run("zkSnapshotComparer.sh", "-l", snapshot, "-r", snapshot, "-b", "1", "-n", "1")
                        .out())
                .contains("All layers compared");
    }

    @Test
    void theMonitoringFiles_areIncluded() {
        assertThat(Stream.of("alerts.yml", "grafana.json", "prometheus.yml"))
                .allMatch(name -> Files.isRegularFile(installation.file("monitoring/" + name)));
    }

    @Test
    void aNewServersDirectories_areMadeOnlyOnce() throws IOException, InterruptedException {
        assertThat(installation.run("zkServer-initialize.sh", "--myid=7").exit())
                .isZero();
        assertThat(installation.file("data/myid")).hasContent("7");
        assertThat(installation.file("data/initialize")).exists();
        Answer twice = installation.run("zkServer-initialize.sh", "--myid=8");
        assertThat(twice.out()).contains("already exists", "--force");
        assertThat(twice.exit()).isEqualTo(1);
        assertThat(installation.file("data/myid")).hasContent("7");
    }

    @Test
    void whatIsWrong_isSaid() throws IOException, InterruptedException {
        assertThat(installation.run("zkServer.sh").err()).contains("Usage:", "start-foreground");
        assertThat(installation.run("zkServer.sh", "start", "other.cfg").err())
                .contains("cannot read " + installation.file("bin/../conf/other.cfg"));
        assertThat(installation.run("matriarch", "bench").err()).contains("needs a clone of the repository");
        assertThat(installation
                        .with("JAVA_HOME", "/nowhere")
                        .run("matriarch", "version")
                        .err())
                .contains("JAVA_HOME is /nowhere", "Java runtime 25 or later");
    }

    @Test
    void aFailedStart_isSaidHoweverLongItTakes() throws IOException, InterruptedException {
        Path slow = installation.file("slow");
        Path java = Files.createDirectories(slow.resolve("bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/sh
                sleep 3
                exec '%s/bin/java' "$@"
                """.formatted(System.getProperty("java.home")));
        assertThat(java.toFile().setExecutable(true)).isTrue();
        Files.writeString(installation.file("conf/zoo.cfg"), "dataDir=data\nclientPort=x\n");
        Answer failed = installation.with("JAVA_HOME", slow.toString()).run("zkServer.sh", "start");
        assertThat(failed.out()).isEqualTo("Starting zookeeper ... FAILED TO START\n");
        assertThat(failed.err()).contains("clientPort");
        assertThat(failed.exit()).isEqualTo(1);
    }

    @Test
    void oldJava_isNamed_andStopsNoServer() throws IOException, InterruptedException {
        assertThat(installation.run("zkServer.sh", "start").exit()).isZero();
        Path old = installation.file("old");
        Files.createDirectories(old.resolve("bin"));
        assertThat(Files.createFile(old.resolve("bin/java")).toFile().setExecutable(true))
                .isTrue();
        Files.writeString(old.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
        installation.with("JAVA_HOME", old.toString());

        for (String command : List.of("status", "restart")) {
            Answer refused = installation.run("zkServer.sh", command);
            assertThat(refused.err()).contains("is Java 17");
            assertThat(refused.out()).isEmpty();
            assertThat(refused.exit()).isEqualTo(1);
        }
        assertThat(installation.run("zkServer.sh", "stop").out()).contains("STOPPED");
        assertThat(installation.run("zkServer.sh", "start").err().lines())
                .last()
                .asString()
                .contains("is Java 17");
    }

    @Test
    void lineTypedBeforeTheShellsPrompt_runs() throws IOException, InterruptedException {
        assumeTrue(ProcessCommand.find("script").isPresent(), "install script of util-linux, for a terminal");
        assertThat(installation.run("zkServer.sh", "start").exit()).isZero();
        installation.awaitServing();
        String shell = installation.file("bin/matriarch") + " shell --servers 127.0.0.1:" + installation.port();
        // An open input, because script would otherwise send Ctrl-D.
        try (ChildProcess terminal = installation
                .prepared(ProcessCommand.of("script", "-qec", shell, "/dev/null"))
                .env("TERM", "xterm")
                .start()) {
            terminal.input().append("ls /\n").flush();
            assertThat(terminal.awaitLine("[zookeeper]")).isNotEmpty();
        }
    }

    @Test
    void aCheck_writesNothing() throws IOException, InterruptedException {
        installation.with("MATRIARCH_CLASSES", installation.file("lib").toString());
        assertThat(installation
                        .run("matriarch", "server", "--check", "conf/zoo.cfg")
                        .exit())
                .isZero();
        try (Stream<Path> files = Files.list(installation.file("lib"))) {
            assertThat(files).containsExactly(installation.file("lib/matriarch.jar"));
        }
        assertThat(installation.file("data")).doesNotExist();
    }

    @Test
    void preparedClasses_areWhatAStartLoads() throws IOException, InterruptedException {
        installation.with("MATRIARCH_CLASSES", installation.file("lib").toString());
        installation.with("MATRIARCH_STARTED", installation.file("started").toString());
        assertThat(installation.run("matriarch", "prepare")).isEqualTo(new Answer(0, "", ""));
        assertThat(installation.file("started"))
                .as("a training server does not signal the start of the real one")
                .doesNotExist();
        installation.with("JVMFLAGS", "-Xlog:class+load");
        assertThat(installation.run("matriarch", "version").out())
                .contains("io.matriarch.cli.Start source: shared objects file");
        assertThat(installation.run("matriarch", "help").out())
                .contains("picocli.CommandLine source: shared objects file");
        assertThat(installation.run("matriarch", "shell", "help").out())
                .as("the client does not look up the local host for a log that is off")
                .contains("org.apache.zookeeper.Environment source: shared objects file")
                .doesNotContain("org.apache.zookeeper.Environment$Entry");
    }
}
