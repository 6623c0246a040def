package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.election.ElectionPort;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Outbox;
import io.matriarch.server.link.PeerGates;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.link.RepeatedWarnings;
import io.matriarch.server.link.Transport;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower resumes a TLS session with a new leader to which it has never connected as a learner (ELECTION-1.9). */
@Timeout(60)
@VerifyTier
class PeerResumptionTest {
    @TempDir
    Path dir;

    private final Transport transport = new Transport("test-resumption");
    private final NameLookup names = new NameLookup(transport.loop());
    private final TestIdentity ca = TestIdentity.root("ca");
    private final List<MemberConfig> members = List.of(member(1), member(2));
    private Server follower;
    private Server leader;

    /** The leader's side of the full handshake, which the follower starts on its own. */
    private SSLSession first;

    private static MemberConfig member(int sid) {
        return MemberConfig.participant(sid, "127.0.0.1", FreePorts.next(), FreePorts.next());
    }

    /** The two ports of a server. Records the session of each incoming connection once that is closed. */
    private final class Server implements Gate {
        final BlockingQueue<SSLSession> sessions = new LinkedBlockingQueue<>();
        final RecordedEvents events = new RecordedEvents();
        final LinkTable links = new LinkTable();
        final TestIdentity identity;
        final Path trust;
        final TlsContext context;
        final PeerTls tls;
        final ElectionPort election;
        final QuorumPort quorum;

        Server(int sid, int validDays) {
            identity = ca.issue("zk" + sid, validDays, Extension.alternativeNames("ip:127.0.0.1"));
            trust = KeyStores.writeTrustStore(dir.resolve("trust" + sid + ".p12"), ca.certificate());
            QuorumTls settings = new QuorumTls(
                    true,
                    false,
                    Certificates.pkcs12(KeyStores.writeKeyStore(dir.resolve(sid + ".p12"), identity)),
                    Certificates.pkcs12(trust),
                    List.of("TLSv1.3"),
                    List.of(),
                    QuorumTls.ClientAuth.NEED,
                    true,
                    true,
                    false,
                    QuorumTls.Revocation.UNCHECKED,
                    300,
                    true);
            ServerConfig config = ServerConfig.builder()
                    .dataDir(dir)
                    .limits(5, 5)
                    .ensemble(new ServerId(sid), members)
                    .quorumTls(settings)
                    .build();
            AddressBook book = new AddressBook(new ServerId(sid), members);
            context = new TlsContext(settings);
            tls = new PeerTls(
                    context,
                    transport.loop(),
                    book,
                    new NameLookup(transport.loop()),
                    new RepeatedWarnings(events),
                    30_000);
            PeerGates gates = new PeerGates(this, Gate.OPEN);
            election = new ElectionPort(transport, names, new RecordedEvents(), config, book, gates, why -> {});
            QuorumPort.Limits limits = new QuorumPort.Limits(2000, 1_048_575, false, 0);
            quorum = new QuorumPort(transport, names, events, links, Outbox::flush, book, gates, limits);
            onLoop(election::open);
        }

        @Override
        public void accepted(Channel channel, Passage passage) {
            tls.accepted(channel, passage);
            SslHandler handler = channel.pipeline().get(SslHandler.class);
            handler.handshakeFuture().addListener(done -> {
                SSLSession session = handler.engine().getSession();
                channel.closeFuture().addListener(closed -> sessions.add(session));
            });
        }

        @Override
        public void dialled(Channel channel, HostPort address, Passage passage) {
            tls.dialled(channel, address, passage);
        }
    }

    @BeforeEach
    void vote() throws InterruptedException {
        follower = new Server(1, 10);
        leader = new Server(2, 20);
        Notification vote = new Notification(PeerState.LOOKING, new ServerId(2), Zxid.ZERO, 1, 0, 2, "")
                .with(new HistoryClaim(EnsembleId.NONE, false, Zxid.ZERO, null));
        onLoop(() -> leader.election.send(new ServerId(1), vote));
        first = leader.sessions.poll(30, TimeUnit.SECONDS);
        assertThat(first).isNotNull();
        onLoop(follower.election::close);
        // The servers share a transport, which would delay the bind until it has released the closed port.
        CompletableFuture<Void> released = new CompletableFuture<>();
        onLoop(() -> transport.closingPorts().afterRelease(() -> released.complete(null)));
        released.join();
        onLoop(leader.quorum::listen);
    }

    @AfterEach
    void shutDown() {
        follower.tls.close();
        leader.tls.close();
        names.shutDown();
        transport.shutDown();
        transport.awaitEnd();
    }

    private void connect() {
        onLoop(() -> follower.quorum.connect(new LinkId(1), new ServerId(2)));
    }

    @Test
    void theQuorumConnectionResumesTheSession_andStillShowsExpiredCertificates() throws Exception {
        connect();
        leader.events.next(Event.LearnerLinkUp.class);
        onLoop(() -> follower.links.get(new LinkId(1)).close("done"));

        SSLSession resumed = leader.sessions.take();
        assertThat(resumed.getCreationTime()).isEqualTo(first.getCreationTime());
        assertThat(leader.events.hasTraces() || follower.events.hasTraces()).isFalse();

        List<X509Certificate> chain = List.of((X509Certificate) resumed.getPeerCertificates()[0]);
        assertThat(expiredAfter(9, resumed, chain)).isNull();
        assertThat(expiredAfter(11, resumed, chain)).isEqualTo(follower.identity.certificate());
        assertThat(expiredAfter(21, resumed, List.of())).isEqualTo(leader.identity.certificate());
    }

    private static X509Certificate expiredAfter(int days, SSLSession session, List<X509Certificate> chain) {
        return CertificateExpiry.expiredDuring(session, chain, Instant.now().plus(Duration.ofDays(days)));
    }

    @Test
    void aReloadedTrustStoreAppliesDespiteTheSession() throws Exception {
        trust(leader, leader.identity.certificate());

        connect();

        assertThat(leader.events.nextTrace().toString()).contains("certificate");
        assertThat(leader.events.isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eitherSideClosesTheConnection_onlyWhenItsCaIsRemoved(boolean isLeader) throws Exception {
        Server changed = isLeader ? leader : follower;
        X509Certificate other = TestIdentity.root("other").certificate();
        trust(changed, ca.certificate(), other);
        connect();
        leader.events.next(Event.LearnerLinkUp.class);
        follower.events.next(Event.LeaderLinkUp.class);

        trust(changed, ca.certificate());
        onLoop(() -> {});
        assertThat(changed.events.isEmpty() && !changed.events.hasTraces()).isTrue();

        trust(changed, changed.identity.certificate());
        leader.events.next(Event.LinkDown.class);
        follower.events.next(Event.LinkDown.class);
        assertThat(changed.events.nextTrace().toString()).contains(isLeader ? "CN=zk1" : "CN=zk2", "trust store");
    }

    private static void trust(Server server, X509Certificate... trusted) {
        KeyStores.writeTrustStore(server.trust, trusted);
        server.context.reloadIfChanged(Instant.now());
        assertThat(server.context.reloadIfChanged(Instant.now())).isTrue();
    }

    private void onLoop(Runnable action) {
        CompletableFuture.runAsync(action, transport.loop()).join();
        CompletableFuture.runAsync(() -> {}, transport.loop()).join(); // a port binds in the next turn
    }
}
