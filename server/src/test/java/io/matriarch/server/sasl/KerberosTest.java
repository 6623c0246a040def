package io.matriarch.server.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.harness.kerberos.KerberosRealm;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.QuorumSasl;
import io.matriarch.server.election.ElectionPort;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.quorum.QuorumPort;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kerberos between servers (ELECTION-1.10, ZAB-2.3, SURFACE-8.4), with a KDC in this JVM. */
@Timeout(60)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@VerifyTier
class KerberosTest {
    @TempDir
    static Path dir;

    private static KerberosRealm realm;

    private final RecordedEvents atSmaller = new RecordedEvents();
    private final RecordedEvents atLarger = new RecordedEvents();
    private PeerPorts ports;

    @BeforeAll
    static void startKdc() throws Exception {
        realm = new KerberosRealm(dir, "zkquorum/localhost", "learner/localhost", "learner/elsewhere.example");
        realm.makeDefault();
    }

    @AfterAll
    static void stopKdc() throws Exception {
        realm.close();
    }

    @BeforeEach
    void takeFreePorts() throws IOException {
        ports = new PeerPorts(dir, "localhost", 40, 20_000);
    }

    @AfterEach
    void shutDown() {
        ports.close();
    }

    @Test
    void learnerWithATicketIsLetInByTheQuorumPort() throws Exception {
        connect(ticket("learner/localhost", "zkquorum", "_HOST"), keys("zkquorum/localhost"));
        atLarger.next(Event.LeaderLinkUp.class);
        atSmaller.next(Event.LearnerLinkUp.class);
    }

    @Test
    void sectionsComeFromAFileWithAByteOrderMarkAndAPasswordModule() throws Exception {
        String modules = " { org.apache.zookeeper.server.auth.DigestLoginModule required;"
                + " com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true refreshKrb5Config=true"
                + " principal=\"zkquorum/localhost\" keyTab=\""
                + dir.resolve("keys").toString().replace('\\', '/') + "\"; };";
        Path jaas =
                Files.writeString(dir.resolve("jaas.conf"), "\ufeffQuorumServer" + modules + "QuorumLearner" + modules);
        Files.writeString(dir.resolve("myid"), "1");
        Path file = Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + dir + "\nclientPort=2181\ninitLimit=10\nsyncLimit=5\n"
                        + "server.1=localhost:2888:3888\nserver.2=localhost:2889:3889\nquorum.auth.enableSasl=true\n"
                        + "quorum.auth.learnerRequireSasl=true\nquorum.auth.serverRequireSasl=true\n");
        QuorumSasl sasl = ConfigCheck.of(file, Map.of("java.security.auth.login.config", jaas.toString()), Map.of())
                .config()
                .orElseThrow()
                .quorumSasl()
                .orElseThrow();
        connect(sasl);
        atLarger.next(Event.LeaderLinkUp.class);
        atSmaller.next(Event.LearnerLinkUp.class);
    }

    @Test
    void serverWithATicketIsHeardByTheElectionPort() throws Exception {
        QuorumSasl both = sasl(ticket("zkquorum/localhost", "zkquorum", "localhost"), keys("zkquorum/localhost"));
        ElectionPort smaller = ports.electionPort(1, both, atSmaller);
        ElectionPort larger = ports.electionPort(2, both, atLarger);
        ports.onLoop(smaller::open);
        ports.onLoop(larger::open);
        awaitListening(ports.member(1).electionPort());
        awaitListening(ports.member(2).electionPort());
        Notification vote = new Notification(
                PeerState.LOOKING, new ServerId(2), Zxid.ZERO, 5, 0, Notification.VERSION, "version=0");
        // The smaller one authenticates itself, hangs up, and is called back (ELECTION-1.3).
        ports.onLoop(() -> smaller.send(new ServerId(2), vote));
        assertThat(atLarger.next(Event.ElectionLinkUp.class).peer()).isEqualTo(new ServerId(1));
        assertThat(atLarger.next(Event.NotificationReceived.class).notification())
                .isEqualTo(vote);
        ports.onLoop(larger::close);
        ports.onLoop(smaller::close);
    }

    @Test
    void principalMustBeOfAMembersHost() throws Exception {
        connect(ticket("learner/elsewhere.example", "zkquorum", "_HOST"), keys("zkquorum/localhost"));
        assertThat(atSmaller.nextTrace().toString())
                .contains("principal learner/elsewhere.example@EXAMPLE.COM, whose host is not an ensemble member");
        assertThat(atLarger.next(Event.LinkDown.class).reason())
                .contains("it rejected this server's ticket for zkquorum/localhost");
        assertThat(atSmaller.isEmpty()).isTrue();
    }

    @Test
    void serverThatTheKdcDoesNotKnowIsNamed() throws Exception {
        connect(ticket("learner/localhost", "nobody", "_HOST"), keys("zkquorum/localhost"));
        assertThat(atLarger.next(Event.LinkDown.class).reason())
                .contains("Server not found in Kerberos database")
                .contains("set quorum.auth.kerberos.servicePrincipal");
    }

    @Test
    void keyThatIsMissingIsNamed() throws Exception {
        connect(ticket("stranger/localhost", "zkquorum", "_HOST"), keys("zkquorum/localhost"));
        assertThat(atLarger.next(Event.LinkDown.class).reason())
                .contains("Kerberos login failed for section stranger-localhost of the JAAS file: ")
                .contains("the keytab has no key for that principal; export the keytab again");
    }

    @Test
    void passwordOpensNothingWhereATicketIsRequired() throws Exception {
        connect(new QuorumSasl.Password("zoe", "secret"), keys("zkquorum/localhost"));
        assertThat(atSmaller.nextTrace().toString()).contains("no SASL with the server at 127.0.0.1: ");
        atLarger.next(Event.LinkDown.class);
        assertThat(atSmaller.isEmpty()).isTrue();
    }

    @Test
    @Order(Integer.MAX_VALUE) // it stops the KDC
    void ticketIsRenewedBeforeItsEndAndKeptAsLongAsItIsGood() throws Exception {
        Instant start = Instant.now();
        Watch watch = new Watch(start);
        List<String> warnings = new ArrayList<>();
        KerberosLogin login = new KerberosLogin(
                realm.installSection("learner/localhost"), new KerberosModules(null), warnings::add, watch);
        Subject first = login.subject();
        Duration life = Duration.between(start, KerberosLogin.endOf(first));
        assertThat(life).isGreaterThan(Duration.ofMinutes(5));
        watch.now = start.plus(life.multipliedBy(7).dividedBy(10));
        assertThat(login.subject()).isSameAs(first);
        watch.now = start.plus(life.multipliedBy(9).dividedBy(10));
        Subject second = login.subject();
        assertThat(second).isNotSameAs(first);
        assertThat(warnings).isEmpty();

        realm.stopKdc();
        assertThat(login.subject()).isSameAs(second);
        assertThat(warnings).singleElement().asString().contains("the current ticket is valid until ");
        watch.now = start.plus(life.multipliedBy(2));
        assertThatThrownBy(login::subject)
                .isInstanceOf(SaslException.class)
                .hasMessageContaining("Kerberos login failed for section learner-localhost");
    }

    /** A clock that a test sets. */
    private static final class Watch extends Clock {
        private Instant now;

        Watch(Instant start) {
            now = start;
        }

        @Override
        public ZoneOffset getZone() {
            return ZoneOffset.UTC;
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return this;
        }

        @Override
        public Instant instant() {
            return now;
        }
    }

    private static QuorumSasl.Ticket ticket(String principal, String service, String host) {
        return new QuorumSasl.Ticket(realm.installSection(principal), service, host);
    }

    private static QuorumSasl.Keys keys(String principal) {
        return new QuorumSasl.Keys(realm.installSection(principal));
    }

    private static QuorumSasl sasl(QuorumSasl.Initiator initiator, QuorumSasl.Acceptor acceptor) {
        return new QuorumSasl(true, true, initiator, acceptor);
    }

    private void connect(QuorumSasl.Initiator initiator, QuorumSasl.Acceptor acceptor) throws IOException {
        connect(sasl(initiator, acceptor));
    }

    private void connect(QuorumSasl sasl) throws IOException {
        QuorumPort leader = ports.quorumPort(1, sasl, atSmaller);
        QuorumPort learner = ports.quorumPort(2, sasl, atLarger);
        ports.onLoop(leader::listen);
        awaitListening(ports.member(1).quorumPort());
        ports.onLoop(() -> learner.connect(new LinkId(-1), new ServerId(1)));
    }

    /** A port with a hostname is bound only after an asynchronous lookup. */
    private static void awaitListening(int port) throws IOException {
        while (true) {
            try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(probe.isConnected()).isTrue();
                return;
            } catch (ConnectException e) {
                Thread.onSpinWait();
            }
        }
    }
}
