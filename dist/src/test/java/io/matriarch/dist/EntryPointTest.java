package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the image's entry point outside a container, with the Dockerfile's defaults. */
@EnabledOnOs(OS.LINUX)
@VerifyTier
class EntryPointTest {
    private final Map<String, String> environment = new HashMap<>();
    private String output = "";

    @TempDir
    private Path root;

    @BeforeEach
    void useTheImagesDefaults() throws IOException {
        Pattern.compile("(ZOO_\\w+)=(\\S+)")
                .matcher(Files.readString(Path.of("container", "Dockerfile")))
                .results()
                .forEach(found -> environment.put(found.group(1), found.group(2)));
        for (String name : new String[] {"CONF", "DATA", "DATA_LOG", "LOG", "HOOK"}) {
            environment.put(
                    "ZOO_" + name + "_DIR",
                    Files.createDirectory(root.resolve(name)).toString());
        }
    }

    /** Runs the entry point with more variables, which are separated by {@code &}. */
    private int run(String variables) throws Exception {
        for (String variable : variables.split("&")) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        try (ContainerScript script = ContainerScript.start(root, environment, "docker-entrypoint.sh", "true")) {
            int exitCode = script.exitCode();
            output = script.output();
            return exitCode;
        }
    }

    private void hook(String name, String code, boolean isExecutable) throws IOException {
        Path file = root.resolve("HOOK").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, code + "\n");
        assertThat(file.toFile().setExecutable(isExecutable)).isTrue();
    }

    @Test
    void officialVariables_becomeZooCfgAndMyid() throws Exception {
        Files.createFile(root.resolve("4lw.commands.whitelist=file"));
        assertThat(run("ZOO_MY_ID=2&ZOO_SERVERS=server.1=a:1:2;3 server.2=b:1:2;3"
                        + "&ZOO_CFG_EXTRA=snapCount=5 4lw.commands.whitelist=*"))
                .isZero();
        assertThat(output).isEmpty();
        assertThat(Files.readAllLines(root.resolve("CONF/zoo.cfg")))
                .contains("tickTime=2000", "server.1=a:1:2;3", "server.2=b:1:2;3", "snapCount=5")
                .contains("4lw.commands.whitelist=*");
        assertThat(root.resolve("DATA/myid")).hasContent("2");
    }

    /** Each mount is the output of findmnt: the mount point and the mounted directory. ID stands for the name of an anonymous volume. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /data /docker/volumes/data/_data | /datalog /docker/volumes/ID/_data  |          | DATA
                    /data /srv/zk                    | /datalog /containers/ID/volumes/ID |          | DATA
                    /data /                          | / /                                |          | DATA
                    /data /srv/zk                    | /datalog /docker/volumes/log/_data |          | DATA_LOG
                    /data /docker/volumes/ID/_data   | /datalog /docker/volumes/ID/_data  |          | DATA_LOG
                    /data /srv/zk                    | /datalog /docker/volumes/ID/_data  | DATA_LOG | DATA_LOG
                    /data /srv/zk                    | /datalog /docker/volumes/log/_data | DATA     | DATA
                    """)
    void transactionLog_staysWhereItIs_orOutlivesTheContainerLikeTheSnapshots(
            String data, String log, String existing, String expected) throws Exception {
        String findmnt = "findmnt() { case $* in *DATA_LOG) echo '%s' ;; *) echo '%s' ;; esac; }".formatted(log, data);
        hook("mounts.envsh", findmnt.replace("ID", "5e".repeat(32)), true);
        if (existing != null) {
            Files.createFile(Files.createDirectory(root.resolve(existing).resolve("version-2"))
                    .resolve("log.1"));
        }
        assertThat(run("ZOO_MY_ID=1")).as(output).isZero();
        assertThat(Files.readAllLines(root.resolve("CONF/zoo.cfg"))).contains("dataLogDir=" + root.resolve(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "DATA/myid,                      ZOO_MY_ID=1,                2",
        "DATA/myid,                      ZOO_DATA_LOG_DIR=ROOT/DATA, 0",
        "DATA/myid DATA_LOG/version-2/x, ZOO_MY_ID=1,                0",
        "DATA/myid DATA/version-2/log.1, ZOO_MY_ID=1,                0",
        "DATA/myid DATA/matriarch.lock,  ZOO_MY_ID=1,                0",
        "DATA/myid,                      ZOO_CFG_EXTRA=dataLogDir=a, 0",
        "DATA/myid DATA/version-2/ensembleId, ZOO_MY_ID=1,           0",
        "DATA/restored,                  ZOO_MY_ID=1,                0"
    })
    void zooKeepersSnapshotsWithoutTheirLogVolume_areRefused(String files, String variable, int exitCode)
            throws Exception {
        for (String name : (files + " DATA/version-2/snapshot.5").split(" ")) {
            Files.createDirectories(root.resolve(name).getParent());
            Files.writeString(root.resolve(name), "1");
        }
        assertThat(run(variable.replace("ROOT", root.toString()))).as(output).isEqualTo(exitCode);
        if (exitCode != 0) {
            assertThat(output).contains("ZOO_DATA_LOG_DIR=" + root.resolve("DATA"));
            assertThat(root.resolve("CONF")).isEmptyDirectory();
        }
    }

    @Test
    void existingFiles_areKept_andAnotherIdIsReported() throws Exception {
        Files.writeString(root.resolve("CONF/zoo.cfg"), "tickTime=1");
        Files.writeString(root.resolve("DATA/myid"), "3");
        assertThat(run("ZOO_MY_ID=2")).isZero();
        assertThat(output).contains("ZOO_MY_ID", "2", "myid", "3");
        assertThat(root.resolve("CONF/zoo.cfg")).hasContent("tickTime=1");
        assertThat(root.resolve("DATA/myid")).hasContent("3");
    }

    @ParameterizedTest
    @CsvSource({"zk-0,1", "my-zk-11,12", "zk-08,9", "zk-2.zk-servers.name-7.svc,3"})
    void ordinal_isTakenFromTheHostName(String host, String id) throws Exception {
        assertThat(run("ZOO_MY_ID=ordinal&HOSTNAME=" + host)).as(output).isZero();
        assertThat(root.resolve("DATA/myid")).hasContent(id);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ZOO_ENABLE_AUTH=yes                       | ZOO_ENABLE_AUTH                  | enforce.auth.enabled
                    ZOO_ENABLE_AUTH=TRUE                      | ZOO_ENABLE_AUTH                  | authProvider.sasl
                    ZOO_SERVER_PASSWORDS=s3cret               | ZOO_SERVER_PASSWORDS             | JAAS
                    ZOO_SERVER_PASSWORDS_FILE=/run/secrets/zk | ZOO_SERVER_PASSWORDS_FILE        | JAAS
                    ZOO_ENABLE_QUORUM_AUTH=1                  | ZOO_ENABLE_QUORUM_AUTH           | quorum.auth.enableSasl
                    ZOO_TLS_CLIENT_ENABLE=true                | ZOO_TLS_CLIENT_ENABLE            | secureClientPort
                    ZOO_TLS_CLIENT_KEYSTORE_PASSWORD=s3cret   | ZOO_TLS_CLIENT_KEYSTORE_PASSWORD | ssl.keyStore
                    ZOO_TLS_QUORUM_ENABLE=true                | ZOO_TLS_QUORUM_ENABLE            | sslQuorum
                    ZOO_SERVER_ID=2                           | ZOO_SERVER_ID                    | ZOO_MY_ID
                    ZOO_SERVER_ID=2&ZOO_MY_ID=3               | ZOO_SERVER_ID                    | ZOO_MY_ID
                    ZOO_SERVER_ID_FILE=/id                    | ZOO_SERVER_ID_FILE               | ZOO_MY_ID
                    ZOO_SERVERS=a:2888:3888,b:2888:3888       | a:2888:3888,b:2888:3888          | server.1=
                    ZOO_MY_ID=two                             | two                              | number
                    ZOO_MY_ID=ordinal&HOSTNAME=zk             | zk                               | number
                    """)
    void unusableVariable_stopsTheStartBeforeAnyFileIsWritten(String variables, String problem, String fix)
            throws Exception {
        assertThat(run(variables)).isEqualTo(2);
        assertThat(output).contains(problem, fix).doesNotContain("s3cret");
        assertThat(root.resolve("CONF")).isEmptyDirectory();
        assertThat(root.resolve("DATA")).isEmptyDirectory();
    }

    @Test
    void severalBitnamiFeatures_areReportedTogether() throws Exception {
        assertThat(run("ZOO_ENABLE_AUTH=yes&ZOO_TLS_QUORUM_ENABLE=yes&ZOO_SERVER_ID=1"))
                .isEqualTo(2);
        assertThat(output).contains("authProvider.sasl", "sslQuorum", "ZOO_MY_ID");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALLOW_ANONYMOUS_LOGIN=yes",
                "ZOO_ENABLE_AUTH=no&ZOO_SERVER_USERS=ann",
                "ZOO_TLS_CLIENT_ENABLE=False&ZOO_TLS_QUORUM_ENABLE=",
                "ZOO_SERVER_ID=2&ZOO_MY_ID=2"
            })
    void harmlessBitnamiVariables_areAccepted(String variables) throws Exception {
        assertThat(run(variables)).isZero();
        assertThat(output).isEmpty();
    }

    @Test
    void otherBitnamiVariables_areReportedWithTheirEquivalent() throws Exception {
        assertThat(run("ZOO_HEAP_SIZE=2048")).isZero();
        assertThat(output).contains("ZOO_HEAP_SIZE", "ZK_SERVER_HEAP");
    }

    @Test
    void hooks_runInVersionOrder_andCanSetVariables() throws Exception {
        hook("10-second.sh", "echo second", true);
        hook("9-first.sh", "echo first", true);
        hook("more/third.sh", "echo third", true);
        hook("forgotten.sh", "exit 1", false);
        hook("id.envsh", "ZOO_MY_ID=$ZOO_SERVER_ID$NOT_SET; unset ZOO_SERVER_ID", true);
        assertThat(run("ZOO_SERVER_ID=4")).as(output).isZero();
        assertThat(output).containsSubsequence("first", "second", "third").contains("forgotten.sh", "executable");
        assertThat(root.resolve("DATA/myid")).hasContent("4");
    }

    /** Kubernetes keeps the files of a ConfigMap in a hidden directory, and links to them. */
    @Test
    void hookFromAConfigMap_runsOnce() throws Exception {
        hook("..2026/a.sh", "echo once", true);
        Files.createSymbolicLink(root.resolve("HOOK/..data"), Path.of("..2026"));
        Files.createSymbolicLink(root.resolve("HOOK/a.sh"), Path.of("..data/a.sh"));
        assertThat(run("ZOO_MY_ID=1")).isZero();
        assertThat(output).containsOnlyOnce("once");
    }

    @Test
    void failingHook_stopsTheStart() throws Exception {
        hook("a.sh", "exit 7", true);
        assertThat(run("ZOO_MY_ID=1")).isEqualTo(7);
    }
}
