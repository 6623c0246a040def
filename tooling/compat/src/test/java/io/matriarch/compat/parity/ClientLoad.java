package io.matriarch.compat.parity;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.ensemble.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** The application of a trial: a light load at every member, and sessions with ephemeral znodes that may use any member. Thread-safe. */
public final class ClientLoad implements AutoCloseable {
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_KILOBYTES = 100;
    private static final Duration BURST_TIMEOUT = Duration.ofSeconds(4);
    private static final int SESSIONS_PER_SERVER = 2;
    private static final int SIDE_CHANNEL_PROBES = 36;
    private static final Duration FLURRY_INTERVAL = Duration.ofMillis(5);
    private static final Duration FLURRY_TIMEOUT = Duration.ofSeconds(1);
    private static final int FLURRY_LEAD_MILLIS = 80;
    private static final int FLURRY_IN_FLIGHT = 8;

    private final TrialEnsemble ensemble;
    private final WriteLedger ledger = new WriteLedger();
    private final Map<ServerHost, ServerClients> clients = new LinkedHashMap<>();
    private final List<ClientSession> owners = new ArrayList<>();
    private final StaleReadCounter staleWhenHealthy = new StaleReadCounter();
    private final StaleReadCounter staleInEvents = new StaleReadCounter();
    private final StaleReadCounter staleAtLeader = new StaleReadCounter();
    private String announced = "/";

    public ClientLoad(TrialEnsemble ensemble) {
        this.ensemble = ensemble;
    }

    /** Returns the clients of the current members, after opening and closing clients as the membership has changed. */
    synchronized List<ServerClients> clients() {
        List<ServerHost> members = ensemble.members();
        List.copyOf(clients.keySet()).stream()
                .filter(host -> !members.contains(host))
                .forEach(host -> clients.remove(host).close());
        members.forEach(host -> clients.computeIfAbsent(host, added -> new ServerClients(ensemble, added, ledger)));
        return List.copyOf(clients.values());
    }

    void openSessions() throws KeeperException, InterruptedException {
        for (int i = 0; i < SESSIONS_PER_SERVER * ensemble.members().size(); i++) {
            owners.add(ClientSession.roaming(ensemble, i));
        }
        for (int i = 0; i < owners.size(); i++) {
            owners.get(i)
                    .handle()
                    .create("/session-" + i, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }
    }

    /** Sends one write and one read to each member. The read asks for the latest write that was acknowledged before the previous call. */
    synchronized void sendRequests(int leaderId) {
        for (ServerClients server : clients()) {
            // A leader that is cut off cannot have become a follower, whose reads may lag.
            boolean isCutOffLeader = server.host().id() == leaderId && ensemble.isCutOff(server.host());
            server.read(announced, isCutOffLeader ? List.of(staleInEvents, staleAtLeader) : List.of(staleInEvents));
            server.write(SMALL_BYTES, 1);
        }
        announced = ledger.latest();
    }

    /** Keeps writes in flight at every member while a fault begins, so that it meets them as it would on a busy ensemble. */
    void withWritesInFlight(Runnable fault) {
        CompletableFuture<Void> begun = Background.run(() -> {
            Timeline.pass(FLURRY_LEAD_MILLIS);
            fault.run();
        });
        Await.isTrueWithin(FLURRY_TIMEOUT, FLURRY_INTERVAL, () -> {
            clients().forEach(server -> server.write(SMALL_BYTES, FLURRY_IN_FLIGHT));
            return begun.isDone();
        });
        begun.join();
    }

    /** Sends large writes to a server, and waits some seconds for their responses. */
    void sendBurst(ServerHost host, int kilobytes) {
        clients().stream().filter(server -> server.host().equals(host)).forEach(server -> {
            for (int sent = 0; sent < kilobytes; sent += LARGE_KILOBYTES) {
                server.write(LARGE_KILOBYTES * 1000, Integer.MAX_VALUE);
            }
            Await.isTrueWithin(BURST_TIMEOUT, server::hasNoWriteInFlight);
        });
    }

    /** Writes at one member, and reads at another as soon as a message between the servers could arrive. Takes all pairs in turn. */
    void probeSideChannel() throws KeeperException, InterruptedException {
        List<ServerClients> servers = clients();
        int count = servers.size();
        for (int i = 0; i < SIDE_CHANNEL_PROBES; i++) {
            ZooKeeper reader =
                    servers.get((i + 1 + i / count % (count - 1)) % count).reader();
            String path = servers.get(i % count)
                    .writer()
                    .create(
                            ledger.nextPath(),
                            new byte[SMALL_BYTES],
                            ZooDefs.Ids.OPEN_ACL_UNSAFE,
                            CreateMode.PERSISTENT);
            Timeline.pass(ensemble.topology().latencyMillis());
            staleWhenHealthy.add(reader.exists(path, false) == null);
            ledger.acknowledge(path);
        }
    }

    /** Returns whether each member has served a write and a read since that time. */
    boolean isServedSince(long nanos) {
        return clients().stream().allMatch(server -> server.lastWriteNanos() > nanos && server.lastReadNanos() > nanos);
    }

    /** Returns the outcomes that concern the data. A write or a session is lost if any serving member lacks its znode. */
    Map<UserOutcome, Double> audit(Timeline timeline) throws InterruptedException {
        List<String> written = ledger.all();
        List<String> ephemerals =
                IntStream.range(0, owners.size()).mapToObj(i -> "/session-" + i).toList();
        Set<String> lostWrites = new HashSet<>();
        Set<String> lostSessions = new HashSet<>();
        for (ServerHost host : ensemble.members()) {
            Optional<Set<String>> present = host.status().isPresent() ? list(host) : Optional.empty();
            present.ifPresent(paths -> {
                written.stream().filter(path -> !paths.contains(path)).forEach(lostWrites::add);
                ephemerals.stream().filter(path -> !paths.contains(path)).forEach(lostSessions::add);
            });
            timeline.note("server " + host.id()
                    + present.map(paths -> " has " + paths.size() + " znodes").orElse(" does not serve"));
        }
        IntStream.range(0, owners.size())
                .filter(i -> owners.get(i).hasExpired())
                .forEach(i -> lostSessions.add(ephemerals.get(i)));
        timeline.note(
                lostWrites.size() + " of " + written.size() + " writes are lost, and these sessions: " + lostSessions);
        return Map.of(
                UserOutcome.LOST_WRITES,
                100.0 * lostWrites.size() / Math.max(1, written.size()),
                UserOutcome.LOST_SESSIONS,
                (double) lostSessions.size(),
                UserOutcome.STALE_READS,
                staleWhenHealthy.percent(),
                UserOutcome.STALE_READS_IN_EVENTS,
                staleInEvents.percent(),
                UserOutcome.STALE_READS_AT_LEADER,
                staleAtLeader.count());
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(ServerClients::close);
        owners.forEach(ClientSession::close);
    }

    /** Uses a new session, because a server that has lost data refuses the clients that have seen it. */
    private Optional<Set<String>> list(ServerHost host) throws InterruptedException {
        for (int attempt = 0; attempt < 3; attempt++) {
            try (ClientSession session = ClientSession.at(ensemble, host)) {
                // The write orders the read after all acknowledged writes.
                session.handle().setData("/", new byte[0], -1);
                return Optional.of(session.handle().getChildren("/", false).stream()
                        .map(name -> "/" + name)
                        .collect(Collectors.toSet()));
            } catch (KeeperException e) {
                Timeline.pass(500);
            }
        }
        return Optional.empty();
    }
}
