package io.matriarch.cli.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.backup.archive.ApacheDirectory;
import io.matriarch.cli.terminal.ShellLines;
import io.matriarch.server.DirectoryLocks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code matriarch adopt} on installations as packages, images and people leave them. */
class AdoptCommandTest {
    /** The last transaction in the data of {@link ApacheDirectory}. */
    private static final String LAST_ZXID = "0x85";

    /** Where the system's own files begin. */
    @TempDir
    private Path root;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    /** Our own zkServer.sh, where an installation has one. */
    private @Nullable Path script;

    private boolean needsTrial;

    private Map<String, String> before = new TreeMap<>();

    @BeforeEach
    void narrow() {
        System.setProperty("matriarch.columns", "80");
    }

    @AfterEach
    void wide() {
        System.clearProperty("matriarch.columns");
    }

    private Path write(String file, String... lines) throws IOException {
        return write(StandardCharsets.UTF_8, "\n", file, lines);
    }

    private Path write(Charset charset, String end, String file, String... lines) throws IOException {
        Path path = root.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.write(path, (String.join(end, lines) + end).getBytes(charset));
    }

    private Map<String, String> state() throws IOException {
        Map<String, String> state = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                state.put(file.toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return state;
    }

    private int adopt(String directory, String... options) throws IOException {
        before = state();
        int exit = new CommandLine(new AdoptCommand(root, script, null, needsTrial))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(Stream.concat(
                                Stream.of(options),
                                Stream.of(root.resolve(directory).toString()))
                        .toArray(String[]::new));
        assertThat(state()).as("what is on disk").isEqualTo(before);
        return exit;
    }

    /** All that was said, with one blank where a line or more blanks were, also in commands that go on. */
    private String said() {
        return out.toString().replaceAll("( \\\\)?\\s+", " ");
    }

    private void requireNarrowProse() {
        assertThat(out.toString().lines())
                .allMatch(line -> line.length() <= 80 || line.startsWith("       ") || line.contains(root.toString()));
    }

    @ParameterizedTest
    @CsvSource({"US-ASCII, unix", "UTF-8, unix", "x-UTF-16LE-BOM, windows", "ISO-8859-1, windows"})
    void aTarball_isReadAndItsStepsNamed(String charset, String system) throws IOException {
        String end = system.equals("windows") ? "\r\n" : "\n";
        Charset saved = Charset.forName(charset);
        ApacheDirectory.copy("plain", root.resolve("data"));
        Files.writeString(root.resolve("data/myid"), "2\n");
        write(
                saved,
                end,
                "opt/zookeeper/conf/zoo.cfg",
                "# ensemble",
                "tickTime = 2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + root.resolve("data"),
                "clientPort=2181",
                "nio.numWorkerThreads=8",
                "quorumListenOnAllIPs=true",
                "server.1=zk1.invalid:2888:3888",
                "server.2=zk2.invalid:2888:3888",
                "server.3=zk3.invalid:2888:3888");
        write(
                saved,
                end,
                "opt/zookeeper/conf/java.env",
                "export SERVER_JVMFLAGS=\"-Xmx2g -Djute.maxbuffer=4194304 -XX:+UseConcMarkSweepGC $SERVER_JVMFLAGS\"");
        write("opt/zookeeper/conf/logback.xml", "<configuration/>");
        write("opt/zookeeper/bin/zkServer.sh", "#!/bin/sh");
        write("opt/zookeeper/lib/zookeeper-3.8.4.jar", "");
        write("opt/zookeeper/lib/zookeeper-jute-3.8.4.jar", "");
        write("etc/cron.d/tidy", "# m h", "0 3 * * * zookeeper /opt/zookeeper/bin/zkCleanup.sh -n 5");

        assertThat(adopt("opt/zookeeper")).as(out + "" + err).isZero();
        assertThat(said())
                .startsWith("ZooKeeper 3.8.4 in " + root.resolve("opt/zookeeper")
                        + ", server 2 of an ensemble of 3, can migrate to Matriarch.")
                .contains(
                        "7 snapshots, 7 logs",
                        "last zxid " + LAST_ZXID,
                        root.resolve("etc/cron.d/tidy") + ":2 is a cron job",
                        "nio.numWorkerThreads=8",
                        "-Dlogback.configurationFile=" + root.resolve("opt/zookeeper/conf/logback.xml"),
                        "JVM options: -XX:+UseConcMarkSweepGC;",
                        "matriarch ensemble safe-to-stop 2 --config",
                        "bin/zkServer.sh --config " + root.resolve("opt/zookeeper/conf") + " stop",
                        "JVMFLAGS='-Xmx2g -Djute.maxbuffer=4194304 -Dlogback",
                        "logback.xml' matriarch server ");
        requireNarrowProse();

        // The same from a tarball of ours, whose script does as ZooKeeper's.
        script = root.resolve("opt/matriarch/bin/zkServer.sh");
        out.getBuffer().setLength(0);
        assertThat(adopt("opt/zookeeper")).isZero();
        assertThat(said())
                .contains(
                        "JVMFLAGS='-Xmx2g -Djute.maxbuffer=4194304' " + script + " --config "
                                + root.resolve("opt/zookeeper/conf") + " start ",
                        script + " --config " + root.resolve("opt/zookeeper/conf") + " stop ")
                .doesNotContain("logback.xml");
    }

    @Test
    void aStartCommandThatWasNotTried_leavesTheResultUnknown() throws IOException {
        ApacheDirectory.copy("plain", root.resolve("data"));
        write("opt/zookeeper/conf/zoo.cfg", "dataDir=" + root.resolve("data"), "clientPort=2181");
        needsTrial = true;

        assertThat(adopt("opt/zookeeper")).as(out + "" + err).isEqualTo(2);
        assertThat(said()).contains("not tried", "bin/matriarch", "Steps:").doesNotContain("can migrate");
    }

    @Test
    void debiansPackage_isReadThroughItsLinks() throws IOException {
        write(
                "etc/zookeeper/conf_example/zoo.cfg",
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "dataDir=" + root.resolve("var/lib/zookeeper"),
                "clientPort=2181");
        write("etc/zookeeper/conf_example/environment", "ZOOCFG=/etc/zookeeper/conf/zoo.cfg", "JAVA_OPTS=\"\"");
        write("etc/zookeeper/conf_example/log4j.properties", "log4j.rootLogger=INFO");
        Files.createSymbolicLink(root.resolve("etc/zookeeper/conf"), root.resolve("etc/zookeeper/conf_example"));
        write(
                "etc/default/zookeeper",
                "#JAVA_OPTS=\"-Xmx9g\"",
                "JAVA_OPTS=\"-Xms512m -Xmx1g -Dzookeeper.snapCount=5000\"");
        write("etc/init.d/zookeeper", "#!/bin/sh");
        write("usr/share/java/zookeeper-3.8.0.jar", "");
        Files.createSymbolicLink(root.resolve("usr/share/java/zookeeper.jar"), Path.of("zookeeper-3.8.0.jar"));
        ApacheDirectory.copy("gz", root.resolve("var/lib/zookeeper"));

        assertThat(adopt("etc/zookeeper")).as(out + "" + err).isZero();
        assertThat(said())
                .startsWith("ZooKeeper 3.8.0 in ")
                .contains(
                        "systemctl disable --now zookeeper",
                        "systemctl enable --now zookeeper",
                        "log4j.properties is not read",
                        "JVMFLAGS='-Xms512m -Xmx1g -Dzookeeper.snapCount=5000' matriarch server")
                .doesNotContain("safe-to-stop", "9g");
        requireNarrowProse();
    }

    @Test
    void theOfficialImage_isReadFromItsVariables() throws IOException {
        write(
                "stack/zoo1.env",
                "ZOO_MY_ID=1",
                "ZOO_SERVERS=server.1=0.0.0.0:2888:3888;2181 server.2=zoo2:2888:3888;2181 server.3=zoo3:2888:3888;2181",
                "ZOO_4LW_COMMANDS_WHITELIST=\"srvr, mntr\"",
                "ZOO_CFG_EXTRA=snapCount=20000 maxSessionTimeout=60000");
        ApacheDirectory.copy("plain", root.resolve("stack/data"));
        Path logs = Files.createDirectories(root.resolve("stack/datalog/version-2"));
        try (Stream<Path> files = Files.list(root.resolve("stack/data/version-2"))) {
            for (Path file : files.filter(name -> name.getFileName().toString().startsWith("log."))
                    .toList()) {
                Files.move(file, logs.resolve(file.getFileName()));
            }
        }
        assertThat(adopt("stack", "--json")).as(out + "" + err).isEqualTo(2);
        assertThat(out.toString()).contains("\"outcome\":\"unknown\"", "\"canMove\":false", "--release");
        out.getBuffer().setLength(0);
        assertThat(adopt("stack", "--json", "--release=3.9.5"))
                .as(out + "" + err)
                .isZero();
        assertThat(out.toString())
                .contains(
                        "\"canMove\":true",
                        "\"key\":\"snapCount\",\"value\":\"20000\"",
                        "\"lastZxid\":\"" + LAST_ZXID + "\"",
                        "docker stop");
        assertThat(root.resolve("stack/zoo.cfg")).doesNotExist();

        // A container has no start command to try, so the verdict is about its files.
        needsTrial = true;
        out.getBuffer().setLength(0);
        assertThat(adopt("stack", "--release=3.9.5")).as(out + "" + err).isZero();
        assertThat(said()).contains("has no file that blocks").doesNotContain("can migrate");
    }

    @Test
    void bitnamisAndAnsiblesLayouts() throws IOException {
        write("bitnami/env", "ALLOW_ANONYMOUS_LOGIN=yes", "ZOO_SERVERS=zk1:2888:3888::1,zk2:2888:3888::2");
        assertThat(adopt("bitnami")).isEqualTo(2);
        assertThat(err.toString()).contains("docker cp", "/opt/bitnami/zookeeper/conf");

        write(
                "opt/bitnami/zookeeper/conf/zoo.cfg",
                "dataDir=" + root.resolve("bitnami/data"),
                "clientPort=2181",
                "admin.enableServer=true");
        write(
                "opt/bitnami/zookeeper/conf/java.env",
                "export JVMFLAGS=\"-Xmx1024m -Xms1024m $JVMFLAGS\"",
                "export JVMFLAGS=\"$JVMFLAGS -Dzookeeper.electionPortBindRetry=0\"");
        write("opt/bitnami/zookeeper/lib/zookeeper-3.9.3.jar", "");
        // Its history has no holes: it stands alone.
        assertThat(adopt("opt/bitnami/zookeeper")).as(out + "" + err).isZero();
        assertThat(said()).contains("-Dzookeeper.electionPortBindRetry=0", "database none; if this server has data");

        write(
                "etc/systemd/system/kafka.service",
                "[Unit]",
                "Requires=zookeeper.service",
                "[Service]",
                "ExecStart=/opt/kafka/bin/kafka-server-start.sh");
        write(
                "etc/systemd/system/zk-prod.service",
                "[Service]",
                "User=zookeeper",
                "Environment=\"JVMFLAGS=-javaagent:/opt/jolokia.jar -Dreadonlymode.enabled=true\"",
                "ExecStart=/usr/share/zookeeper/bin/zkServer.sh start-foreground");
        write("etc/zookeeper/zoo.cfg", "dataDir=" + root.resolve("var/lib/zookeeper"), "clientPort=2181");
        assertThat(adopt("etc/zookeeper")).isZero();
        assertThat(said())
                .contains(
                        "systemctl disable --now zk-prod",
                        "-Dreadonlymode.enabled=true",
                        "-javaagent:/opt/jolokia.jar");
    }

    @Test
    void aRunningProcess_knowsBetterThanFiles() throws IOException {
        Path zooCfg = write("srv/zk/zoo.cfg", "dataDir=" + root.resolve("srv/data"), "clientPort=2181");
        write("srv/zk/java.env", "export JVMFLAGS=-Xmx9g");
        write("srv/lib/zookeeper-3.9.5.jar", "");
        write("proc/1/cmdline", "init\0");
        write(
                "proc/4711/cmdline",
                String.join(
                        "\0",
                        "/usr/bin/java",
                        "-Dzookeeper.log.dir=/var/log",
                        "-Dzookeeper.DigestAuthenticationProvider.superDigest=super:c2VjcmV0",
                        "-Xmx300m",
                        "-cp",
                        "lib/zookeeper-3.9.5.jar:lib/netty.jar",
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        "zk/zoo.cfg",
                        ""));
        Files.createSymbolicLink(
                root.resolve("proc/4711/cwd"), zooCfg.getParent().getParent());
        assertThat(adopt("srv/zk")).as(out + "" + err).isZero();
        assertThat(said())
                .startsWith("ZooKeeper 3.9.5 in ")
                .contains(
                        "wait until process 4711",
                        "kill 4711",
                        "JVMFLAGS='-Xmx300m -Dzookeeper.log.dir=/var/log -Dzookeeper.DigestAuthenticationProvider.superDigest=***'",
                        "replacing ***")
                .doesNotContain("c2VjcmV0", "-Xmx9g");

        Path command = root.resolve("proc/4711/cmdline");
        Files.writeString(
                command,
                Files.readString(command)
                        .replace("lib/netty.jar", "/opt/lib/matriarch.jar")
                        .replace("-Xmx300m", "-Xmx300m\0-XX:+UseSerialGC"));
        out.getBuffer().setLength(0);
        Path data = Files.createDirectories(root.resolve("srv/data"));
        DirectoryLocks locks = DirectoryLocks.take(data, data);
        try (locks) {
            assertThat(adopt("srv/zk")).isZero();
        }
        assertThat(said())
                .startsWith("Matriarch is already running on " + root.resolve("srv/zk"))
                .contains("1. Enable the session secret", "To roll back")
                .doesNotContain("Stop ZooKeeper", "UseSerialGC", "matriarch.lock");
    }

    @Test
    void longCommands_goOnInTheNextLine() {
        assertThat(ShellLines.of("A='b  c' /bin/x --config /d start", 20))
                .containsExactly("A='b  c' /bin/x \\", "    --config /d \\", "    start");
        assertThat(ShellLines.of("cd /a && /bin/x start", 20))
                .containsExactly("cd /a \\", "    && /bin/x \\", "    start");
        assertThat(ShellLines.of("kill 5", 20)).containsExactly("kill 5");
    }

    @Test
    void whatStopsTheMove_isNamedAndNoStepsFollow() throws IOException {
        write(
                "zk/zoo.cfg",
                "dataDir=" + root.resolve("data"),
                "initLimit=5",
                "syncLimit=2",
                "electionAlg=4",
                "ssl.keyStore.password=geheim",
                "server.1=a.invalid:1:2;3",
                "server.2=b.invalid:1:2;3",
                "server.3=c.invalid:1:2;3");
        write("zk/java.env", "JVMFLAGS=\"-Dzookeeper.sessionRequireClientSASLAuth=true\"");
        write("data/myid", "4");
        write("zk/lib/zookeeper-3.4.14.jar", "");
        assertThat(adopt("zk")).isEqualTo(1);
        assertThat(said())
                .contains(
                        "cannot migrate",
                        "block the migration",
                        ":4: electionAlg: must be from 0 to 3",
                        "zookeeper.sessionRequireClientSASLAuth",
                        "there is no line server.4")
                .doesNotContain("Steps", "geheim");
        assertThat(adopt("zk", "--json")).isEqualTo(1);
        assertThat(out.toString()).contains("\"canMove\":false").doesNotContain("geheim");
    }

    @Test
    void anOldRelease_stopsTheMoveOfAnEnsemble() throws IOException {
        write(
                "zk/zoo.cfg",
                "dataDir=" + root.resolve("data"),
                "clientPort=2181",
                "initLimit=5",
                "syncLimit=2",
                "quorumListenOnAllIPs=true",
                "server.1=a.invalid:1:2",
                "server.2=b.invalid:1:2",
                "server.3=c.invalid:1:2");
        write("data/myid", "1");
        Path jar = write("zk/lib/zookeeper-3.4.13.jar", "");
        assertThat(adopt("zk")).isEqualTo(1);
        assertThat(said()).contains("3.4.13 is too old");
        Files.move(jar, jar.resolveSibling("zookeeper-3.4.14.jar"));
        assertThat(adopt("zk")).isZero();
    }

    @Test
    void halfInstallations_areToldWhatIsMissing() throws IOException {
        assertThat(adopt("nowhere")).isEqualTo(2);
        assertThat(err.toString()).contains(root.resolve("nowhere") + " does not exist");
        write("tar/conf/zoo_sample.cfg", "dataDir=/tmp/zookeeper");
        assertThat(adopt("tar")).isEqualTo(2);
        assertThat(err.toString()).contains("is not configured");
        ApacheDirectory.copy("plain", root.resolve("data"));
        assertThat(adopt("data")).isEqualTo(2);
        assertThat(err.toString()).contains("is a data directory");
        write("other/prod.cfg", "dataDir=/data");
        assertThat(adopt("other")).isEqualTo(2);
        assertThat(err.toString()).contains("pass it: " + root.resolve("other/prod.cfg"));
        Files.createDirectories(root.resolve("empty"));
        assertThat(adopt("empty")).isEqualTo(2);
        assertThat(err.toString()).contains("pass the configuration file");
        assertThat(List.of(out.toString())).containsExactly("");
    }
}
