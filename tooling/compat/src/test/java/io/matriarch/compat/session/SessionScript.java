package io.matriarch.compat.session;

import static io.matriarch.harness.await.Await.await;

import io.matriarch.compat.Clients;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.client.Writes;
import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * What sessions that only one server knows do at {@code home} and, when they go there, at {@code other}; each line is what
 * was tried and what came of it. Played in a directory of its own in the tree.
 */
final class SessionScript {
    private static final Duration BOUND = Duration.ofSeconds(5);

    private final ServerProcess home;
    private final ServerProcess other;
    private final String root;
    private final List<String> lines = new ArrayList<>();

    private SessionScript(ServerProcess home, ServerProcess other, String root) {
        this.home = home;
        this.other = other;
        this.root = root;
    }

    /** Where ephemeral znodes make a session known to all. */
    static List<String> withUpgrading(ServerProcess home, ServerProcess other, String root) throws Exception {
        SessionScript script = new SessionScript(home, other, root);
        script.staysLocal();
        script.isUpgradedAndMoves();
        return script.lines;
    }

    /** Where they are refused. */
    static List<String> withoutUpgrading(ServerProcess home, ServerProcess other, String root) throws Exception {
        SessionScript script = new SessionScript(home, other, root);
        script.staysLocal();
        script.isRefusedEphemerals();
        return script.lines;
    }

    private void says(String what, Object outcome) {
        lines.add(what + " -> " + outcome);
    }

    private static RawSession open(ServerProcess server) throws IOException {
        return RawSession.open(server.clientAddress(), 10_000);
    }

    private static int port(ServerProcess server) {
        return server.clientAddress().getPort();
    }

    private void staysLocal() throws Exception {
        RawSession session;
        try (RawSession client = open(home)) {
            says("opens", Outcomes.granted(client));
            session = client;
            says("sessions at home", sessions(home, 0, 1));
            says(
                    "writes and reads",
                    Outcomes.replies(
                            client,
                            Writes.create(root, Writes.PERSISTENT),
                            Writes.create(root + "/a", Writes.PERSISTENT),
                            new Request.GetData(root + "/a", false),
                            new Request.Multi(List.of(Writes.create(root + "/b", Writes.PERSISTENT))),
                            Writes.create(root + "/a", Writes.PERSISTENT),
                            new Request.Sync(root),
                            new Request.GetChildren(root, false, false)));
            says("sessions at home", sessions(home, 0, 1));
        }
        says("goes elsewhere", Outcomes.handshake(() -> session.resume(port(other))));
        try (RawSession again = session.resume(port(home))) {
            says("comes back", Outcomes.granted(again));
            says("reads", Outcomes.replies(again, new Request.Exists(root + "/b", false)));
            says(
                    "closes behind a write",
                    Outcomes.replies(again, Writes.create(root + "/c", Writes.PERSISTENT), new Request.CloseSession()));
            says("and the connection", again.isClosedByServer());
        }
        says("comes back after its end", Outcomes.handshake(() -> session.resume(port(home))));
        says("sessions at home", sessions(home, 0, 0));
    }

    private void isUpgradedAndMoves() throws Exception {
        RawSession session;
        try (RawSession client = open(home)) {
            says("opens", Outcomes.granted(client));
            session = client;
            says(
                    "creates an ephemeral znode among others",
                    Outcomes.replies(
                            client,
                            Writes.create(root + "/d", Writes.PERSISTENT),
                            Writes.create(root + "/e", Writes.EPHEMERAL),
                            new Request.Exists(root + "/e", false),
                            Writes.create(root + "/f", Writes.EPHEMERAL),
                            new Request.GetData(root + "/f", false)));
            says("sessions at home", sessions(home, 1, 0));
            says("sessions elsewhere", sessions(other, 1, 0));
        }
        try (RawSession elsewhere = session.resume(port(other))) {
            says("goes elsewhere", Outcomes.granted(elsewhere));
            says(
                    "finds and makes more",
                    Outcomes.replies(
                            elsewhere,
                            new Request.Exists(root + "/e", false),
                            Writes.create(root + "/g", Writes.EPHEMERAL)));
            says("closes", Outcomes.replies(elsewhere, new Request.CloseSession()));
        }
        try (RawSession another = open(other)) {
            says("its ephemeral znodes", Outcomes.replies(another, new Request.Exists(root + "/e", false)));
            says(
                    "a multi upgrades too",
                    Outcomes.replies(
                            another, new Request.Multi(List.of(Writes.create(root + "/m", Writes.EPHEMERAL)))));
            says("sessions elsewhere", sessions(other, 1, 0));
            says("closes", Outcomes.replies(another, new Request.CloseSession()));
        }
        says("sessions at home", sessions(home, 0, 0));
    }

    private void isRefusedEphemerals() throws Exception {
        try (RawSession client = open(home)) {
            says("opens", Outcomes.granted(client));
            says(
                    "is refused an ephemeral znode between writes",
                    Outcomes.replies(
                            client,
                            Writes.create(root + "/h", Writes.PERSISTENT),
                            Writes.create(root + "/i", Writes.EPHEMERAL),
                            Writes.create("/no/parent", Writes.EPHEMERAL),
                            Writes.create(root + "/k", Writes.PERSISTENT),
                            new Request.Exists(root + "/i", false)));
            says("sessions at home", sessions(home, 0, 1));
            says("closes", Outcomes.replies(client, new Request.CloseSession()));
        }
    }

    /** Counts of mntr, once they are as they should be; else as they stay. */
    private static String sessions(ServerProcess server, int global, int local) throws Exception {
        String wanted = "global " + global + ", local " + local;
        Callable<String> counts = () -> counts(server);
        try {
            await().atMost(BOUND).until(counts, wanted::equals);
        } catch (org.awaitility.core.ConditionTimeoutException e) {
            return counts.call();
        }
        return wanted;
    }

    private static String counts(ServerProcess server) throws IOException {
        Map<String, String> mntr = FourLetterWord.monitor(server.clientAddress(), Clients.SERVING_BOUND);
        return "global " + mntr.get("zk_global_sessions") + ", local " + mntr.get("zk_local_sessions");
    }
}
