package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.client.HostProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A lease survives any minority of silent servers. Each proxy stands for one server of an ensemble. */
@Timeout(120)
@VerifyTier
class ServerLossTest {
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(20);

    private final List<ClientProxy> proxies = new ArrayList<>();
    private final List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
    private ApacheServer server;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = ApacheServer.start(directory, (int) SESSION_TIMEOUT.toMillis());
    }

    @AfterEach
    void stop() {
        proxies.forEach(ClientProxy::close);
        server.close();
    }

    private ElectionSession.Builder through(int servers) {
        for (int i = 0; i < servers; i++) {
            proxies.add(ClientProxy.raw(server.port()));
        }
        return ElectionSession.builder(
                        proxies.stream().map(ClientProxy::connectString).collect(Collectors.joining(",")))
                .sessionTimeout(SESSION_TIMEOUT);
    }

    private Leadership lead(ElectionSession session) throws Exception {
        Leadership leadership = session.candidacy("/race")
                .listener(events::add)
                .start()
                .nextLeadership()
                .get();
        // Only after the first renewal is the next one a full interval away, which leaves the least time.
        assertRenewed(leadership);
        return leadership;
    }

    /** Waits for a confirmation that is sent from now on, or for the end of the lease. */
    private static void assertRenewed(Leadership leadership) {
        assertRenewedBeyond(System.nanoTime() + SESSION_TIMEOUT.toNanos() / 2, leadership);
    }

    private static void assertRenewedBeyond(long latestEndNanos, Leadership leadership) {
        await().until(() -> !leadership.isCurrent()
                || System.nanoTime() + leadership.remaining().toNanos() - latestEndNanos > 0);
        assertThat(leadership.isCurrent()).as("the lease is valid").isTrue();
    }

    @Test
    void silentServer_isLeftAndNamed() throws Exception {
        try (ElectionSession session = through(3).start()) {
            Leadership leadership = lead(session);
            ClientProxy used = proxies.stream()
                    .filter(proxy -> proxy.lastSentNanos() != 0)
                    .findFirst()
                    .orElseThrow();

            used.dropTraffic();

            assertRenewed(leadership);
            await().until(() -> events.stream()
                    .anyMatch(event -> event instanceof CandidacyEvent.Warning warning
                            && warning.message().contains(used.connectString())));
        }
    }

    @Test
    void threeSilentServersOfSeven_inTheWorstOrder_arePassed() throws Exception {
        try (ElectionSession session = through(7).hosts(() -> new InOrder(7)).start()) {
            Leadership leadership = lead(session);

            proxies.subList(0, 3).forEach(ClientProxy::dropTraffic);

            assertRenewed(leadership);
        }
    }

    @Test
    void loadBalancer_thatChoosesASilentServerAfterACrash_isAskedOnceMore() throws Exception {
        try (ElectionSession session = through(3).hosts(() -> new InOrder(1)).start()) {
            Leadership leadership = lead(session);

            proxies.get(1).dropTraffic();
            proxies.get(0).close();

            assertRenewed(leadership);
        }
    }

    @Test
    void slowElection_duringWhichNoServerCommits_isOutlasted() throws Exception {
        CompletableFuture<ClientProxy.Cut> healed = new CompletableFuture<>();
        try (ClientProxy proxy = new ClientProxy(server.port());
                ElectionSession session = ElectionSession.builder(proxy.connectString())
                        .sessionTimeout(SESSION_TIMEOUT)
                        .start()) {
            Leadership leadership = lead(session);
            AtomicInteger writes = new AtomicInteger();

            // Holds the confirmation and two probes, each with the rest of its connection.
            proxy.intercept(request -> request.operation() == OpCode.multi && writes.incrementAndGet() <= 3
                    ? healed.join()
                    : ClientProxy.Cut.NONE);

            assertRenewed(leadership);
        } finally {
            healed.complete(ClientProxy.Cut.REQUEST);
        }
    }

    @Test
    void ensembleThatIsSlowEverywhere_costsNeitherTheConnectionNorTheLease() throws Exception {
        try (ClientProxy slow = new ClientProxy(server.port());
                ElectionSession session = ElectionSession.builder(slow.connectString())
                        .sessionTimeout(SESSION_TIMEOUT)
                        .start()) {
            Leadership leadership = lead(session);
            await().until(() -> server.watchedPaths("/race").contains("/race")); // the leader's record has been sent

            slow.intercept(request -> new CompletableFuture<ClientProxy.Cut>()
                    .completeOnTimeout(
                            ClientProxy.Cut.NONE,
                            request.operation() == OpCode.multi ? SESSION_TIMEOUT.toMillis() / 5 : 0,
                            TimeUnit.MILLISECONDS)
                    .join());

            assertRenewed(leadership);
            assertRenewed(leadership);
            assertThat(events).noneMatch(CandidacyEvent.Disconnected.class::isInstance);
        }
    }

    @Test
    void manySessionsOnASilentServer_shareOneProbe_andAllMove() throws Exception {
        proxies.add(ClientProxy.raw(server.port()));
        proxies.add(ClientProxy.raw(server.port()));
        List<ElectionSession> sessions = new ArrayList<>();
        try (ClientProxy counted = new ClientProxy(proxies.get(1).port())) {
            List<Integer> ports = List.of(
                    proxies.get(0).port(),
                    URI.create("//" + counted.connectString()).getPort());
            List<Leadership> leaderships = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                sessions.add(ElectionSession.builder("")
                        .sessionTimeout(SESSION_TIMEOUT)
                        .hosts(() -> new InOrder(2, ports))
                        .start());
                leaderships.add(sessions.get(i)
                        .candidacy("/race-" + i)
                        .start()
                        .nextLeadership()
                        .get());
            }
            AtomicInteger closedSessions = new AtomicInteger();
            counted.intercept(request -> {
                closedSessions.addAndGet(request.operation() == OpCode.closeSession ? 1 : 0);
                return ClientProxy.Cut.NONE;
            });

            proxies.get(0).dropTraffic();

            long latestEndNanos = System.nanoTime() + SESSION_TIMEOUT.toNanos() / 2;
            leaderships.forEach(leadership -> assertRenewedBeyond(latestEndNanos, leadership));
            assertThat(closedSessions.get()).as("probes").isBetween(1, 3);
        } finally {
            sessions.forEach(ElectionSession::close);
        }
    }

    /** Returns the proxies in their order, and claims to know {@code size} addresses. */
    private final class InOrder implements HostProvider {
        private final int size;
        private final List<Integer> ports;
        private int attempts;

        InOrder(int size) {
            this(size, proxies.stream().map(ClientProxy::port).toList());
        }

        InOrder(int size, List<Integer> ports) {
            this.ports = ports;
            this.size = size;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(attempts++ % ports.size()));
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }
}
