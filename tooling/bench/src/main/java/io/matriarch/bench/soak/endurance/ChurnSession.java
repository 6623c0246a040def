package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.client.RawConnection;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import javax.net.ssl.SSLSocket;

/**
 * One session of the churn. Its source address, paths, ACLs, identity and watches are its own, so a table that keeps any of them grows.
 * It leaves no znode behind, even if a fault interrupts it.
 */
final class ChurnSession {
    static final String PARENT = "/fleet/churn";

    /**
     * So many sessions at the start are all abandoned. That fills each server's table of the last 3,000 disconnects and expiries, which
     * would otherwise look like a leak.
     */
    static final int FILLING_SESSIONS = 5_000;

    private static final int TIMEOUT_MILLIS = 10_000;

    /** The servers' minimum. */
    private static final int ABANDONED_TIMEOUT_MILLIS = 4_000;

    /** Each of these numbers is the share of the sessions, as one in so many. */
    private static final int ABANDONED = 50;

    private static final int MOVED = 50;
    private static final int WITH_IDENTITY = 8;
    private static final int WITH_SUBTREE = 8;
    private static final int WITH_CHANGE = 4;
    private static final int PERSISTENT_RECURSIVE = 1;

    private final DeployedEnsemble ensemble;
    private final Events events;
    private final SplittableRandom random;
    private final long number;
    private final String name;
    private final String path;

    ChurnSession(DeployedEnsemble ensemble, Events events, long seed, long number) {
        this.ensemble = ensemble;
        this.events = events;
        random = new SplittableRandom(new SplittableRandom(seed).nextLong() + number);
        this.number = number;
        name = "s" + number;
        path = PARENT + "/" + name;
    }

    /** @throws IOException if a fault interrupts the session */
    void run(TlsClient tls) throws IOException {
        int server = 1 + random.nextInt(DeployedEnsemble.SERVERS.size());
        boolean isAbandoned = number <= FILLING_SESSIONS || isOneIn(ABANDONED);
        boolean isMoved = !isAbandoned && isOneIn(MOVED);
        boolean hasChange = isOneIn(WITH_CHANGE);
        List<Request> requests = requests(hasChange);
        if (!isAbandoned && !isMoved) {
            requests.add(new Request.CloseSession());
        }
        long startMillis = System.currentTimeMillis();
        SSLSocket socket = connect(tls, server);
        // A resumed TLS session has the creation time of the original.
        boolean isFullHandshake = socket.getSession().getCreationTime() >= startMillis;
        try (RawSession session = RawSession.open(socket, isAbandoned ? ABANDONED_TIMEOUT_MILLIS : TIMEOUT_MILLIS)) {
            SessionRequests.callAll(session, requests);
            Checks.require(!hasChange || session.eventCount() > 0, "the change of %s triggered no watch", path);
            if (isMoved) {
                move(session, connect(tls, 1 + server % DeployedEnsemble.SERVERS.size()));
            }
        }
        events.count(Events.Kind.SESSIONS);
        countIf(isAbandoned, Events.Kind.EXPIRED_SESSIONS);
        countIf(isMoved, Events.Kind.MOVED_SESSIONS);
        countIf(isFullHandshake, Events.Kind.FULL_HANDSHAKES);
        countIf(hasChange, Events.Kind.WATCH_EVENTS);
    }

    private List<Request> requests(boolean hasChange) {
        List<Request> requests = new ArrayList<>();
        if (isOneIn(WITH_IDENTITY)) {
            requests.add(new Request.Auth(0, "digest", Bytes.utf8(name + ":password")));
        }
        requests.add(SessionRequests.create(path, SessionRequests.EPHEMERAL, acl("created")));
        requests.add(new Request.GetData(path, true));
        requests.add(new Request.GetChildren(path, true, false));
        // This watch never fires, so only the end of the connection removes it.
        requests.add(new Request.AddWatch(path + "-absent/child", random.nextInt(PERSISTENT_RECURSIVE + 1)));
        if (hasChange) {
            requests.add(new Request.SetAcl(path, acl("changed"), 0));
            requests.add(new Request.SetData(path, Bytes.utf8(name), 0));
        }
        if (isOneIn(WITH_SUBTREE)) {
            String top = path + "-tree";
            requests.add(new Request.Multi(List.of(
                    SessionRequests.create(top, SessionRequests.PERSISTENT, acl("tree")),
                    SessionRequests.create(top + "/child", SessionRequests.PERSISTENT, Acl.OPEN),
                    new Request.Delete(top + "/child", 0),
                    new Request.Delete(top, 0))));
        }
        return requests;
    }

    private void move(RawSession session, Socket socket) throws IOException {
        try (RawSession moved = session.resume(new RawConnection(socket))) {
            List<String> absent = List.of(path + "-absent");
            SessionRequests.callAll(
                    moved,
                    List.of(
                            new Request.Sync(path),
                            new Request.SetWatches(
                                    session.lastZxid(), List.of(path), absent, List.of(path), absent, List.of(), true),
                            new Request.Exists(path, false),
                            new Request.CloseSession()));
        }
    }

    private SSLSocket connect(TlsClient tls, int server) throws IOException {
        byte[] source = {127, (byte) random.nextInt(1, 255), (byte) random.nextInt(256), (byte) random.nextInt(1, 255)};
        return tls.connect(InetAddress.getByAddress(source), ensemble.clientAddress(server));
    }

    private List<Acl> acl(String suffix) {
        return List.of(Acl.OPEN.get(0), new Acl(Permission.READ, new Id("digest", name + ":" + suffix)));
    }

    private boolean isOneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private void countIf(boolean condition, Events.Kind kind) {
        if (condition) {
            events.count(kind);
        }
    }
}
