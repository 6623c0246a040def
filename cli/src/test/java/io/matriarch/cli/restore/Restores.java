package io.matriarch.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.cli.shell.ShellCommand;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import picocli.CommandLine;

/** Runs the restore command, and reads trees through a client. */
final class Restores {
    static final String SUPERUSER = "super:secret";

    private Restores() {}

    record Outcome(int exit, String text) {
        Outcome succeeded() {
            assertThat(exit).as(text).isZero();
            return this;
        }

        void unknownWith(String... facts) {
            assertThat(exit).as(text).isEqualTo(2);
            assertThat(text).contains("unknown").contains(facts);
        }

        void failedWith(String... facts) {
            assertThat(exit).as(text).isEqualTo(1);
            assertThat(text).contains(facts);
        }
    }

    static Outcome restore(Object... args) {
        return run(new RestoreCommand(), args);
    }

    /** Returns the arguments of the commands of one name that {@code text} suggests. No argument may need quotes. */
    static List<List<String>> printed(String name, String text) {
        return text.lines()
                .filter(line -> line.startsWith("  matriarch " + name + " "))
                .map(line -> List.of(line.strip().split(" ")))
                .map(words -> words.subList(2, words.size()))
                .toList();
    }

    /** Returns the source of a test's random choices. {@code -Dmatriarch.seed=N} makes other choices. */
    static Random random() {
        // The first values of Random are almost equal for small seeds.
        return new Random(new SplittableRandom(Long.getLong("matriarch.seed", 1)).nextLong());
    }

    static Outcome shell(Object... args) {
        CommandLine shell = new CommandLine(new ShellCommand());
        shell.getCommandSpec().versionProvider(() -> new String[] {"test"});
        return run(shell, args);
    }

    static Outcome run(Object command, Object... args) {
        StringWriter text = new StringWriter();
        PrintWriter writer = new PrintWriter(text, true);
        int exit = (command instanceof CommandLine line ? line : new CommandLine(command))
                .setOut(writer)
                .setErr(writer)
                .execute(words(args).toArray(String[]::new));
        return new Outcome(exit, text.toString());
    }

    /** Starts the command in a new JVM. */
    static Process start(Path log, List<String> jvmOptions, Object... args) {
        return ProcessCommand.java(Restores.class, jvmOptions.toArray(String[]::new))
                .arguments(words(args))
                .outputTo(log)
                .start()
                .process();
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new RestoreCommand()).execute(args));
    }

    private static List<String> words(Object... args) {
        return Stream.of(args)
                .flatMap(
                        arg -> arg instanceof List<?> list ? words(list.toArray()).stream() : Stream.of(arg.toString()))
                .toList();
    }

    /** Starts a standalone server with an admin port, TTL znodes, enforced quotas and a superuser. */
    static MatriarchServer server(Path dataDir, String... more) throws Exception {
        Files.createDirectories(dataDir);
        List<String> lines = words(
                "dataDir=" + dataDir,
                "clientPort=0",
                "clientPortAddress=127.0.0.1",
                "admin.serverPort=0",
                "admin.serverAddress=127.0.0.1",
                "admin.rateLimiterIntervalInMS=0",
                "forceSync=no",
                "preAllocSize=64",
                "extendedTypesEnabled=true",
                "enforceQuota=true",
                "DigestAuthenticationProvider.superDigest=" + superDigest(),
                List.of(more));
        Map<String, String> settings = new LinkedHashMap<>();
        lines.forEach(line -> settings.put(line.split("=")[0], line));
        MatriarchServer server =
                MatriarchServer.start(ServerConfig.load(Files.write(dataDir.resolve("zoo.cfg"), settings.values())));
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        return server;
    }

    static String superDigest() {
        try {
            return DigestAuthenticationProvider.generateDigest(SUPERUSER);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    static String address(MatriarchServer server) {
        return "127.0.0.1:" + server.clientPort();
    }

    static ZooKeeper superuser(String servers) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = new ZooKeeper(servers, 30_000, event -> connected.countDown());
        client.addAuthInfo("digest", SUPERUSER.getBytes(StandardCharsets.UTF_8));
        assertThat(connected.await(60, TimeUnit.SECONDS)).isTrue();
        return client;
    }

    static List<String> auth(Path directory, String secret) throws IOException {
        return List.of("--auth", "digest:" + Files.writeString(Files.createTempFile(directory, "auth", ""), secret));
    }

    static Zxid put(ZooKeeper client, String path, String data, List<ACL> acl) throws Exception {
        Stat stat = new Stat();
        client.create(path, data.getBytes(StandardCharsets.UTF_8), new ArrayList<>(acl), CreateMode.PERSISTENT, stat);
        return new Zxid(stat.getCzxid());
    }

    static Zxid put(ZooKeeper client, String path, String data) throws Exception {
        return put(client, path, data, ZooDefs.Ids.OPEN_ACL_UNSAFE);
    }

    static void set(ZooKeeper client, String path, String data) throws Exception {
        client.setData(path, data.getBytes(StandardCharsets.UTF_8), -1);
    }

    static String get(ZooKeeper client, String path) throws Exception {
        return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
    }

    /** Returns the data and ACL of each persistent znode at or below {@code root}, by relative path. */
    static Map<String, String> dump(ZooKeeper client, String root) throws Exception {
        Map<String, String> znodes = new TreeMap<>();
        for (String path : ZKUtil.listSubTreeBFS(client, root)) {
            Stat stat = new Stat();
            String data = Arrays.toString(client.getData(path, false, stat));
            if (stat.getEphemeralOwner() == 0) {
                znodes.put(path.substring(root.length()), data + client.getACL(path, null));
            }
        }
        return znodes;
    }
}
