package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.dist.Installation.Answer;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.lang.reflect.Member;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the tarball's zkCli.sh and ZooKeeperMain with zkCli from ZooKeeper's own jars: stored bytes, both streams and the exit code.
 * {@code -Dzkcli.seeds=N} runs more seeds, and {@code -Dzkcli.jars=DIR} compares with the jars of another release.
 */
class ZkCliIT {
    @TempDir
    static Path directory;

    private static Installation installation;

    @BeforeAll
    static void unpack() throws Exception {
        installation = Installation.below(directory);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("zkcli.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void generatedInput_hasTheSameResultsAsInZkCli(long seed) throws Exception {
        ZkCliInputs inputs = new ZkCliInputs(seed);
        try (TestEnsemble expected = TestEnsemble.start(1);
                TestEnsemble actual = TestEnsemble.start(1)) {
            compare(expected, actual, zkCli(), List.of(), inputs.script(400));
            for (int i = 0; i < 4; i++) {
                compare(expected, actual, zkCli(), inputs.commandLine(), "");
            }
            String jar = installation.file("lib/matriarch.jar").toString();
            compare(expected, actual, zooKeeperMain(jar), List.of(), inputs.script(200));
            assertThat(tree(actual)).hasSizeGreaterThan(20);
        }
    }

    @Test
    void additionalCommands_runInTheSessionOfTheScript() throws Exception {
        try (TestEnsemble server = TestEnsemble.start(1)) {
            Answer answer = run(zkCli(), server, List.of(), """
                    addauth digest ann:secret
                    create /private hidden auth::cdrwa
                    export /private private.json
                    import private.json /copy
                    rmr /private
                    GET /copy
                    ls2 /
                    export /missing missing.json
                    exit
                    create /late
                    """);
            assertThat(comparable(answer.out())).contains("hidden\n", "[copy, zookeeper]", "numChildren");
            assertThat(answer.err()).contains("/missing").doesNotContain("/late", "not found");
            assertThat(answer.exit()).isEqualTo(1);
        }
    }

    @Test
    void deleteall_drainsAParentWhoseListExceedsJuteMaxbuffer() throws Exception {
        try (TestEnsemble server = TestEnsemble.start(1)) {
            String creates = ("create -s /q/" + "n".repeat(20_000) + "\n").repeat(60);
            Answer answer = run(zkCli(), server, List.of(), "create /q\n" + creates + "du -n 1 /q\ndeleteall /q\n");
            assertThat(answer.out()).contains("~61");
            assertThat(answer.exit()).isZero();
            assertThat(tree(server)).doesNotContainKey("/q");
        }
    }

    @Test
    void sizesAboveJuteMaxbuffer_areReadOrExplained() throws Exception {
        try (TestEnsemble server = TestEnsemble.start(1)) {
            String creates = ("create -s /q/" + "n".repeat(20_000) + "\n").repeat(60);
            Answer answer = run(
                    zkCli(),
                    server,
                    List.of(),
                    "create /q\n" + creates + "ls /q\nset /q " + "x".repeat(2_000_000) + "\n");
            assertThat(answer.out().length()).isGreaterThan(60 * 20_000);
            assertThat(answer.err()).contains("2000022 bytes", "the server's jute.maxbuffer allows 1048575");
        }
    }

    @Test
    void optionOfMatriarchShell_selectsThatShell() throws Exception {
        try (TestEnsemble server = TestEnsemble.start(1)) {
            assertThat(run(zkCli(), server, List.of("-r", "--json", "create", "/a"), ""))
                    .isEqualTo(new Answer(0, "{\"created\":\"/a\"}\n", ""));
        }
    }

    /** Kafka's and HBase's shells extend the class and use its protected and package-private members. */
    @Test
    void zooKeeperMain_keepsEveryMemberForSubclasses() throws Exception {
        URL[] jar = {installation.file("lib/matriarch.jar").toUri().toURL()};
        try (URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader())) {
            Class<?> packed = loader.loadClass(ZooKeeperMain.class.getName());
            assertThat(packed).isNotFinal();
            assertThat(members(packed)).containsAll(members(ZooKeeperMain.class));
        }
    }

    private static List<String> members(Class<?> type) {
        return Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Arrays::stream)
                .filter(member -> !member.isSynthetic())
                .map(Member::toString)
                .toList();
    }

    private static void compare(
            TestEnsemble expectedServer,
            TestEnsemble actualServer,
            ProcessCommand shell,
            List<String> arguments,
            String script)
            throws Exception {
        Answer expected = run(zooKeeperMain(referenceClassPath()), expectedServer, arguments, script);
        Answer actual = run(shell, actualServer, arguments, script);
        String command = shell.toString();
        assertThat(comparable(actual.err())).as("%s", command).isEqualTo(comparable(expected.err()));
        assertThat(comparable(actual.out())).as("%s", command).isEqualTo(comparable(expected.out()));
        assertThat(actual.exit()).as("%s", command).isEqualTo(expected.exit());
        assertThat(tree(actualServer)).as("%s", command).isEqualTo(tree(expectedServer));
    }

    /** Removes ports, times, ids, stack frames, and watch events, which another thread prints until the JVM exits. */
    private static String comparable(String output) {
        return output.replaceAll("\n(WATCHER::|WatchedEvent .*)\n", "")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "SERVER")
                .replaceAll("(?m)^(.time|.Zxid|ephemeralOwner) = .*", "$1")
                .replaceAll("(?m)^\t(at |\\.\\.\\. ).*\n", "");
    }

    private static Map<String, String> tree(TestEnsemble server) throws Exception {
        Map<String, String> tree = new TreeMap<>();
        ZooKeeper client = new ZooKeeper(server.connectString(), 30_000, event -> {});
        try {
            for (String path : ZKUtil.listSubTreeBFS(client, "/")) {
                Stat stat = new Stat();
                String data = Arrays.toString(client.getData(path, false, stat));
                tree.put(path, data + " " + stat.getVersion() + " " + client.getACL(path, stat));
            }
        } finally {
            client.close();
        }
        tree.remove("/zookeeper/config");
        return tree;
    }

    /** Omits JLine, with which zkCli edits piped lines, and Logback. */
    private static String referenceClassPath() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("zkcli.jars", "target/libraries")))) {
            return jars.filter(jar -> jar.getFileName().toString().matches("(zookeeper|commons|netty|slf4j-api)-.*jar"))
                    .map(jar -> jar.toAbsolutePath().toString())
                    .collect(Collectors.joining(":"));
        }
    }

    private static ProcessCommand zkCli() {
        return installation.prepared("zkCli.sh");
    }

    private static ProcessCommand zooKeeperMain(String classPath) {
        List<String> options = List.of(
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-Dslf4j.internal.verbosity=ERROR");
        return installation.prepared(ProcessCommand.java(classPath, "org.apache.zookeeper.ZooKeeperMain", options));
    }

    private static Answer run(ProcessCommand shell, TestEnsemble server, List<String> arguments, String script)
            throws Exception {
        return Installation.run(shell.arguments("-server", server.connectString())
                .arguments(arguments)
                .withJavaHome()
                .env("LC_ALL", "C")
                .inputFrom(Files.writeString(directory.resolve("in"), script)));
    }
}
