package io.matriarch.dist;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.MatriarchServer;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs may-join and may-stop against in-process servers. As in a StatefulSet, all servers use the same ports; server N listens on
 * 127.0.0.N. They have no plaintext client port, as with the chart's {@code tls.only}.
 */
@EnabledOnOs(OS.LINUX)
@VerifyTier
class StatefulSetScriptsTest {
    private final Map<Integer, MatriarchServer> servers = new HashMap<>();
    private final List<ContainerScript> scripts = new ArrayList<>();
    private final List<String> settings = new ArrayList<>();
    private int quorumPort;
    private int electionPort;
    private int adminPort;

    @TempDir
    private Path root;

    @BeforeAll
    static void requireNetcat() {
        assumeTrue(ProcessCommand.find("nc").isPresent(), "install netcat-openbsd, which the image has");
    }

    @BeforeEach
    void findFreePorts() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket quorum = new ServerSocket(0, 1, loopback);
                ServerSocket election = new ServerSocket(0, 1, loopback);
                ServerSocket admin = new ServerSocket(0, 1, loopback)) {
            quorumPort = quorum.getLocalPort();
            electionPort = election.getLocalPort();
            adminPort = admin.getLocalPort();
        }
    }

    @AfterEach
    void stopAll() {
        scripts.forEach(ContainerScript::close);
        servers.values().forEach(MatriarchServer::kill);
    }

    private Path volume(int id) {
        return root.resolve("zk-" + (id - 1));
    }

    /** Writes the zoo.cfg of server {@code id} for an ensemble of {@code size} servers. */
    private Path configure(int id, int size) throws IOException {
        Files.writeString(Files.createDirectories(volume(id)).resolve("myid"), id + "\n");
        List<String> lines = new ArrayList<>(List.of(
                "dataDir=" + volume(id),
                "tickTime=2000",
                "initLimit=10",
                "syncLimit=5",
                "forceSync=no",
                "standaloneEnabled=false",
                "db.autocreate=false",
                "admin.serverAddress=127.0.0." + id,
                "admin.serverPort=" + adminPort));
        lines.addAll(settings);
        for (int other = 1; other <= size; other++) {
            lines.add("server.%d=127.0.0.%d:%d:%d".formatted(other, other, quorumPort, electionPort));
        }
        Path next = Files.write(volume(id).resolve("zoo.cfg.next"), lines);
        return Files.move(next, volume(id).resolve("zoo.cfg"), StandardCopyOption.ATOMIC_MOVE);
    }

    private void launch(int size, int id) throws IOException {
        servers.put(id, MatriarchServer.start(ServerConfig.load(configure(id, size))));
    }

    /** Starts servers in an ensemble of {@code size}, lets empty ones vote, and waits until they serve. */
    private void start(int size, int... ids) throws Exception {
        for (int id : ids) {
            if (Files.notExists(volume(id).resolve("version-2"))) {
                Files.writeString(Files.createDirectories(volume(id)).resolve("initialize"), "");
            }
            launch(size, id);
        }
        for (int id : ids) {
            assertThat(servers.get(id).awaitServing(Duration.ofSeconds(60))).isTrue();
        }
    }

    private void stop(int... ids) {
        for (int id : ids) {
            servers.remove(id).close();
        }
    }

    /** Leaves a snapshot on a volume. may-join reads only its name. */
    private void leaveData(int id) throws IOException {
        Files.createFile(
                Files.createDirectories(volume(id).resolve("version-2")).resolve("snapshot.0"));
    }

    private ContainerScript run(int id, int size, String... command) throws IOException {
        configure(id, size);
        String volume = volume(id).toString();
        ContainerScript script = ContainerScript.start(
                root,
                Map.of("HOSTNAME", "zk-" + (id - 1), "ZOO_CONF_DIR", volume, "ZOO_DATA_DIR", volume, "TMPDIR", volume),
                command);
        scripts.add(script);
        return script;
    }

    @Test
    void coldStart_admitsServersWithData() throws Exception {
        leaveData(3);
        assertThat(run(3, 3, "may-join", "1").exitCode()).isZero();
        assertThat(volume(3).resolve("initialize")).doesNotExist();
    }

    @Test
    void emptyFounders_foundAnEnsembleOnceAllHaveAnswered() throws Exception {
        Map<Integer, ContainerScript> waiting = new HashMap<>();
        for (int id = 1; id <= 2; id++) {
            waiting.put(id, run(id, 3, "may-join", "3"));
            waiting.get(id).awaitWaiting("because they may have data");
        }
        waiting.put(3, run(3, 3, "may-join", "3"));

        // As a kubelet does, start each server when its script has exited.
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            for (int id = 1; id <= 3; id++) {
                if (!servers.containsKey(id) && !waiting.get(id).process().isAlive()) {
                    assertThat(waiting.get(id).exitCode()).isZero();
                    launch(3, id);
                }
            }
            return servers.size() == 3;
        });
        for (MatriarchServer server : servers.values()) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
    }

    @Test
    void twoOfThreeFounders_electALeaderOnceDeclaredNew() throws Exception {
        for (int id = 1; id <= 2; id++) {
            ContainerScript script = run(id, 3, "may-join", "3");
            script.awaitWaiting("touch " + volume(id).resolve("initialize"));
            Files.createFile(volume(id).resolve("initialize"));
            assertThat(script.exitCode()).isZero();
        }
        start(3, 1, 2);
    }

    @Test
    @SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
    void twoLostVolumes_neverFoundAnotherEnsemble() throws Exception {
        settings.addAll(List.of("clientPort=0", "clientPortAddress=127.0.0.1"));
        start(3, 1, 2, 3);
        try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + servers.get(1).clientPort(), 30_000, event -> {})) {
            client.create("/data", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        stop(1, 2, 3);
        for (int id = 2; id <= 3; id++) {
            Files.move(volume(id), root.resolve("lost" + id));
        }
        ContainerScript second = run(2, 3, "may-join", "3");
        ContainerScript third = run(3, 3, "may-join", "3");
        second.awaitWaiting("may have data: 1.");
        third.awaitWaiting("may have data: 1.");

        launch(3, 1);
        second.awaitWaiting("these servers have data: 1, and these are empty too: 3");
        assertThat(List.of(volume(2), volume(3))).noneMatch(volume -> Files.exists(volume.resolve("initialize")));
    }

    @Test
    void oneLostVolume_joinsTheLeaderWithoutAVote() throws Exception {
        start(3, 1, 2);
        assertThat(run(3, 3, "may-join", "3").exitCode()).isZero();
        assertThat(volume(3).resolve("initialize")).doesNotExist();
        launch(3, 3);
        assertThat(servers.get(3).awaitServing(Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void twoEmptyServers_joinOneAtATime() throws Exception {
        ContainerScript second = run(2, 3, "may-join", "1");
        second.awaitWaiting("server 1 is serving");
        start(1, 1);
        assertThat(second.exitCode()).isZero();
        assertThat(volume(2).resolve("initialize")).exists();

        ContainerScript third = run(3, 3, "may-join", "1");
        third.awaitWaiting("server 1 has server 2");
        stop(1);
        start(3, 1, 2);
        assertThat(third.exitCode()).isZero();
    }

    @Test
    void volumeFromBeforeAScaleDown_waitsLikeAnEmptyOne() throws Exception {
        start(1, 1);
        leaveData(3);
        ContainerScript first = run(3, 3, "may-join", "1");
        first.awaitWaiting("server 1 has server 2");

        // The pod restarts while the only server with current data is down.
        first.close();
        stop(1);
        ContainerScript again = run(3, 3, "may-join", "1");
        again.awaitWaiting("server 1 is serving");
        start(3, 1, 2);
        assertThat(again.exitCode()).isZero();

        stop(1, 2);
        assertThat(run(3, 3, "may-join", "1").exitCode())
                .as("a later cold start")
                .isZero();
    }

    @Test
    void volumesFromBeforeAScaleDown_waitEvenIfNoServerRuns() throws Exception {
        start(3, 1, 2, 3);
        assertThat(run(3, 3, "may-stop", "0").exitCode()).isZero();
        assertThat(run(3, 3, "may-join", "3").exitCode())
                .as("an ordinary restart")
                .isZero();

        stop(1);
        start(1, 1);
        for (int id = 3; id >= 2; id--) {
            run(id, 3, "may-stop", "0").exitCode();
            stop(id);
        }
        stop(1);

        ContainerScript third = run(3, 3, "may-join", "3");
        third.awaitWaiting("server 1 is serving");
        assertThat(run(2, 3, "may-join", "3").exitCode()).isZero();
        start(3, 1, 2);
        assertThat(third.exitCode()).isZero();
    }

    @Test
    void founderThatWasRemoved_waitsLikeANewServer() throws Exception {
        start(1, 1);
        run(3, 3, "may-join", "3").awaitWaiting("server 1 has server 2");
    }

    @Test
    void member_restartsWhileAnotherIsDown() throws Exception {
        start(3, 1, 3);
        stop(3);
        assertThat(run(3, 3, "may-join", "1").exitCode()).isZero();
    }

    @Test
    void serverThatIsNotListed_failsEvenWithData() throws Exception {
        leaveData(3);
        ContainerScript script = run(3, 2, "may-join", "1");
        assertThat(script.exitCode()).isEqualTo(1);
        assertThat(script.output()).contains("server 3", "zoo.cfg");
    }

    @Test
    void serverThatTheQuorumNeeds_stopsWhenTheMissingOneIsBack() throws Exception {
        start(3, 2, 3);
        ContainerScript script = run(3, 3, "may-stop", "600");
        script.awaitWaiting("not serving: 1");
        start(3, 1);
        assertThat(script.exitCode()).isZero();
    }

    @Test
    void serverThatTheQuorumNeeds_stopsAfterTheTimeoutOrOnRequest() throws Exception {
        start(3, 1, 2);
        ContainerScript timed = run(2, 3, "may-stop", "1");
        assertThat(timed.exitCode()).isEqualTo(1);
        assertThat(timed.output()).contains("1 s");

        assertThat(run(2, 3, "may-stop", "--now").exitCode()).as("no hook").isEqualTo(1);

        ContainerScript script = run(2, 3, "may-stop", "600");
        script.awaitWaiting("not serving: 3");
        assertThat(run(2, 3, "may-stop", "--now").exitCode()).isZero();
        assertThat(script.exitCode()).isZero();
    }

    @Test
    void serversThatAreDeletedTogether_stopInTurn() throws Exception {
        start(3, 1, 2, 3);
        assertThat(run(2, 3, "may-stop", "600").exitCode()).isZero();
        ContainerScript next = run(1, 3, "may-stop", "600");
        next.awaitWaiting("stopping first: 2");

        stop(2);
        next.awaitWaiting("not serving: 2");
        start(3, 2);
        assertThat(next.exitCode()).isZero();
    }

    @Test
    void removedServer_givesUpLeadership_andStaysWhileOldMembersNeedIt() throws Exception {
        // With equal histories, the highest id leads.
        start(4, 1, 2, 4);
        ContainerScript removed = run(4, 4, "may-stop", "600");
        removed.awaitWaiting("not serving: 3");
        start(3, 3);
        removed.awaitWaiting("being removed");

        for (int id : new int[] {2, 1}) {
            assertThat(run(id, 4, "may-stop", "600").exitCode()).isZero();
            stop(id);
            start(3, id);
        }
        assertThat(removed.exitCode()).isZero();
    }

    @Test
    void serverThatCannotKeepAQuorum_stops() throws Exception {
        start(3, 2, 3);
        ContainerScript needed = run(3, 3, "may-stop", "600");
        assertThat(run(1, 3, "may-stop", "600").exitCode()).as("not serving").isZero();
        needed.awaitWaiting("not serving: 1");
        stop(2);
        assertThat(needed.exitCode()).as("no quorum").isZero();
    }
}
