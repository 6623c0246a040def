package io.matriarch.compat.session;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.RecordingWatcher;
import io.matriarch.compat.Servers;
import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A server that is left alone serves readers, until it is not alone any more: ZAB-R1 to ZAB-R3, in the order of Apache's own. */
@Timeout(180)
class ReadOnlyEnsembleMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void matriarchServesReadersAsApacheDoesAndLetsThemGoWhenTheQuorumReturns() throws Exception {
        List<String> apaches = story("apache", List.of(Flavor.APACHE, Flavor.APACHE, Flavor.APACHE), 3);
        assertThat(apaches)
                .contains("isro -> ro", "Mode: read-only", "create -> NOTREADONLY", "getData -> quorum")
                .endsWith("states -> [ConnectedReadOnly, Disconnected, SyncConnected]", "create -> ok");
        Flavor matriarch = Servers.underTest();
        assertThat(story("ours", List.of(matriarch, matriarch, matriarch), 3)).isEqualTo(apaches);
        assertThat(story("ours-beside-apaches", List.of(Flavor.APACHE, matriarch, Flavor.APACHE), 2))
                .isEqualTo(apaches);
    }

    @Test
    void anObserverServesReadersToo() throws Exception {
        Flavor matriarch = Servers.underTest();
        EnsembleProcess ensemble = SERVERS.start(
                "observer",
                List.of(matriarch, matriarch, matriarch),
                options -> options.withObservers(Set.of(3)).withJvmFlag("-Dreadonlymode.enabled=true"));
        leaveAlone(ensemble, 3);
        assertThat(ask(ensemble.server(3), "isro")).isEqualTo("ro");
        ensemble.close();
    }

    private static List<String> story(String name, List<Flavor> flavors, int survivor) throws Exception {
        EnsembleProcess ensemble = SERVERS.start(
                name,
                flavors,
                options ->
                        options.withSetting("localSessionsEnabled", "true").withJvmFlag("-Dreadonlymode.enabled=true"));
        ZooKeeper author = Clients.connect(ensemble.connectString());
        author.create(
                "/r", "quorum".getBytes(StandardCharsets.UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        Clients.close(author);
        ServerProcess alone = leaveAlone(ensemble, survivor);
        List<String> lines = new ArrayList<>(asOperatorsSee(alone));
        lines.addAll(asFramesSee(alone));
        lines.addAll(asAReaderSees(ensemble));
        ensemble.close();
        return lines;
    }

    private static ServerProcess leaveAlone(EnsembleProcess ensemble, int survivor) {
        ServerProcess alone = ensemble.server(survivor);
        ensemble.servers().stream().filter(server -> server != alone).forEach(ServerProcess::kill);
        await("read-only service").atMost(Clients.SERVING_BOUND).until(() -> "ro".equals(ask(alone, "isro")));
        return alone;
    }

    private static List<String> asOperatorsSee(ServerProcess alone) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("isro -> " + ask(alone, "isro"));
        ask(alone, "srvr")
                .lines()
                .filter(line -> line.startsWith("READ-ONLY") || line.startsWith("Mode") || line.startsWith("Conn"))
                .forEach(lines::add);
        ask(alone, "mntr")
                .lines()
                .filter(line -> line.matches("zk_(server_state|peer_state|global_sessions|local_sessions)\t.*"))
                .sorted()
                .forEach(lines::add);
        return lines;
    }

    private static List<String> asFramesSee(ServerProcess alone) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("a client that wants to write -> "
                + Outcomes.handshake(() -> RawSession.open(alone.clientAddress(), 10_000)));
        ConnectRequest readOnly = new ConnectRequest(0, 0, 10_000, 0, SessionPassword.of(0), true, true);
        try (RawSession reader = RawSession.connect(new RawConnection(alone.clientAddress()), readOnly)) {
            lines.add("a reader -> " + Outcomes.granted(reader));
            // Apache's refusals overtake earlier answers when all is asked at once; so one by one.
            List<Request> requests = List.of(
                    new Request.GetData("/r", true),
                    new Request.SetData("/r", null, -1),
                    Writes.create("/x", Writes.EPHEMERAL),
                    new Request.Sync("/"),
                    new Request.Multi(List.of(new Request.Delete("/r", -1))),
                    new Request.Exists("/none", true),
                    new Request.CloseSession());
            for (Request request : requests) {
                lines.add(request.getClass().getSimpleName() + " -> " + Outcomes.replies(reader, request));
            }
            lines.add("is closed -> " + reader.isClosedByServer());
        }
        return lines;
    }

    private static List<String> asAReaderSees(EnsembleProcess ensemble) throws Exception {
        List<String> lines = new ArrayList<>();
        RecordingWatcher watcher = new RecordingWatcher();
        ZooKeeper reader = new ZooKeeper(ensemble.connectString(), Clients.SESSION_TIMEOUT_MILLIS, watcher, true);
        await().atMost(Clients.SERVING_BOUND).until(() -> reader.getState() == ZooKeeper.States.CONNECTEDREADONLY);
        long session = reader.getSessionId();
        lines.add("getData -> " + new String(reader.getData("/r", false, null), StandardCharsets.UTF_8));
        lines.add("create -> " + outcomeOfCreate(reader, "/x"));
        ensemble.startAll();
        await("a server that writes")
                .atMost(Duration.ofSeconds(60))
                .until(() -> reader.getState() == ZooKeeper.States.CONNECTED);
        lines.add("the session -> " + (reader.getSessionId() == session ? "same" : "another"));
        lines.add("states -> " + watcher.states());
        lines.add("create -> " + outcomeOfCreate(reader, "/y"));
        Clients.close(reader);
        return lines;
    }

    private static String outcomeOfCreate(ZooKeeper client, String path) throws InterruptedException {
        try {
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            return "ok";
        } catch (KeeperException e) {
            return e.code().name();
        }
    }

    private static String ask(ServerProcess server, String word) throws IOException {
        return FourLetterWord.send(server.clientAddress(), word, Duration.ofSeconds(5));
    }
}
