package io.matriarch.cli.witness;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.cli.Main;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of witness closes the session of a killed process while and after the servers change their session secret. */
@SuppressWarnings("try") // ZooKeeper.close can be interrupted
@Timeout(300)
@VerifyTier
class SecretChangeTest {
    private static final String OLD = "a".repeat(32);
    private static final String NEW = "b".repeat(32);
    private static final Duration BOUND = Duration.ofSeconds(90);

    /** No session expires during a test. */
    private static final Duration SESSION_TIMEOUT = Duration.ofMinutes(10);

    private static final Pattern SESSION = Pattern.compile("sid=0x\\p{XDigit}+");

    @TempDir
    private Path directory;

    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final List<String> members = new ArrayList<>();
    private final Map<Integer, MatriarchServer> servers = new TreeMap<>();
    private final Map<String, ChildProcess> owners = new TreeMap<>();
    private final List<ProcessHandle> witnesses = new ArrayList<>();

    SecretChangeTest() {
        for (int sid = 1; sid <= 3; sid++) {
            ports.put(sid, FreePorts.next());
            members.add("server." + sid + "=127.0.0.1:" + FreePorts.next() + ":" + FreePorts.next() + ";127.0.0.1:"
                    + ports.get(sid));
        }
    }

    /** Leads until it is killed. The arguments are the servers and the path. */
    static final class Owner {
        private Owner() {}

        public static void main(String[] arguments) throws InterruptedException {
            ElectionSession session = ElectionSession.builder(arguments[0])
                    .sessionTimeout(SESSION_TIMEOUT)
                    .onLastWillChange(isLeft -> System.out.println(isLeft ? "will left" : "will lost"))
                    .start();
            var _ = session.candidacy(arguments[1]).start().awaitLeadership(BOUND);
            System.out.println("leading");
            Thread.currentThread().join();
        }
    }

    @AfterEach
    void stop() {
        owners.values().forEach(ChildProcess::close);
        for (ProcessHandle witness : witnesses) {
            witness.descendants().forEach(ProcessHandle::destroyForcibly);
            witness.destroyForcibly();
        }
        servers.values().forEach(MatriarchServer::kill);
    }

    @Test
    void afterBothRollingRestarts_everyWitnessClosesItsSession() throws Exception {
        for (int sid : ports.keySet()) {
            start(sid, List.of(OLD));
        }
        startOwners();
        Set<String> sessions = sessions();
        for (List<String> secrets : List.of(List.of(NEW, OLD), List.of(NEW))) {
            for (int sid : ports.keySet()) {
                servers.remove(sid).close();
                start(sid, secrets);
                awaitServing();
                await("the same sessions").atMost(BOUND).until(this::sessions, sessions::equals);
            }
        }
        owners.values().forEach(owner -> assertThat(owner.output()).doesNotContain("will lost", "no last will"));
        killOwnersAndAwaitTheirSessions();
    }

    @Test
    void firstServerThatLacksTheSecret_isSkipped() throws Exception {
        start(2, List.of(NEW, OLD));
        start(3, List.of(NEW, OLD));
        startOwners();
        start(1, List.of(OLD));
        awaitServing();
        killOwnersAndAwaitTheirSessions();
    }

    private void start(int sid, List<String> secrets) throws IOException {
        Path data = Files.createDirectories(directory.resolve("server" + sid));
        Files.writeString(data.resolve("myid"), sid + "\n");
        List<String> lines = new ArrayList<>(members);
        lines.addAll(List.of(
                "dataDir=" + data,
                "initLimit=10",
                "syncLimit=5",
                "forceSync=no",
                "preAllocSize=16",
                "admin.enableServer=false",
                "4lw.commands.whitelist=cons",
                "maxSessionTimeout=" + SESSION_TIMEOUT.toMillis(),
                "matriarch.session.secretFile=" + Files.write(data.resolve("secrets"), secrets)));
        servers.put(sid, MatriarchServer.start(ServerConfig.load(Files.write(data.resolve("zoo.cfg"), lines))));
    }

    private void awaitServing() {
        await("serving")
                .atMost(BOUND)
                .until(() -> servers.values().stream()
                        .allMatch(server -> server.status().isServing()));
    }

    private void startOwners() throws IOException {
        awaitServing();
        String all = ports.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        owners.put("/shell", owner("", all, "/shell"));
        owners.put("/service", owner(service("plain"), all, "/service"));
        Path login = Files.writeString(directory.resolve("login"), "witness:secret");
        owners.put("/login", owner(service("login", "--servers", all, "--auth", "digest:" + login), all, "/login"));
        owners.values().forEach(owner -> awaitOutput(owner, "will left", "leading"));
        ChildProcess elect = ProcessCommand.java(Main.class)
                .arguments("elect", "--servers", all, "--session-timeout", "10m", "--path", "/elect")
                .arguments("--", "sh", "-c", "echo leading; exec sleep 600")
                .outputTo(directory.resolve("elect.log"))
                .start();
        owners.put("/elect", elect);
        awaitOutput(elect, "leading");
        owners.values().forEach(owner -> owner.process().children().forEach(witnesses::add));
    }

    private String service(String name, String... options) {
        Path socket = directory.resolve(name + ".sock");
        witnesses.add(ProcessCommand.java(Main.class)
                .arguments("witness", "--socket", socket.toString())
                .arguments(options)
                .outputTo(directory.resolve(name + "-witness.log"))
                .start()
                .process()
                .toHandle());
        await("the socket").atMost(BOUND).until(() -> Files.exists(socket));
        return socket.toString();
    }

    private ChildProcess owner(String socket, String servers, String path) {
        return ProcessCommand.java(Owner.class, "-Dmatriarch.witness=" + socket)
                .arguments(servers, path)
                .outputTo(directory.resolve(path.substring(1) + ".log"))
                .start();
    }

    private static void awaitOutput(ChildProcess process, String... lines) {
        await().atMost(BOUND).untilAsserted(() -> assertThat(process.output()).contains(lines));
    }

    private Set<String> sessions() throws IOException {
        TreeSet<String> sessions = new TreeSet<>();
        for (int sid : servers.keySet()) {
            SESSION.matcher(FourLetterWord.send(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(sid)), "cons", BOUND))
                    .results()
                    .map(MatchResult::group)
                    .forEach(sessions::add);
        }
        return sessions;
    }

    private void killOwnersAndAwaitTheirSessions() throws Exception {
        try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + ports.get(3), 30_000, event -> {})) {
            assertThat(ledElections(client)).isEqualTo(List.copyOf(owners.keySet()));
            // A witness needs no permission.
            client.setACL("/", Arrays.asList(new ACL(ZooDefs.Perms.ALL, new Id("digest", "other:hash"))), -1);
            owners.values().forEach(owner -> owner.process().destroyForcibly());
            await().atMost(BOUND)
                    .untilAsserted(() -> assertThat(ledElections(client)).isEmpty());
        }
    }

    private List<String> ledElections(ZooKeeper client) throws Exception {
        List<String> led = new ArrayList<>();
        for (String path : owners.keySet()) {
            var stat = client.exists(path, false);
            if (stat != null && stat.getNumChildren() > 0) {
                led.add(path);
            }
        }
        return led;
    }
}
