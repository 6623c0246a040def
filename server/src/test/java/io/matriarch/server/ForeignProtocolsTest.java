package io.matriarch.server;

import static io.matriarch.harness.await.Await.await;
import static io.matriarch.server.link.ProtocolSample.CLIENT;
import static io.matriarch.server.link.ProtocolSample.ELECTION;
import static io.matriarch.server.link.ProtocolSample.HTTP;
import static io.matriarch.server.link.ProtocolSample.QUORUM;
import static io.matriarch.server.link.ProtocolSample.SASL;
import static io.matriarch.server.link.ProtocolSample.TEXT;
import static io.matriarch.server.link.ProtocolSample.TLS;
import static io.matriarch.server.link.ProtocolSample.WORD;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.link.ProtocolSample;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Sends each protocol to each port of a running ensemble, and reads the log. */
@Timeout(180)
@VerifyTier
class ForeignProtocolsTest {
    /** More than the occurrences after which a failed handshake is logged. */
    private static final int REPETITIONS = 5;

    enum Security {
        PLAINTEXT(""),
        TLS_ONLY("sslQuorum=true\nadmin.forceHttps=true\n"),
        UNIFIED("sslQuorum=true\nportUnification=true\nadmin.portUnification=true\nclient.portUnification=true\n");

        final String settings;

        Security(String settings) {
            this.settings = settings;
        }
    }

    /** @param own the protocols that are not foreign to this port */
    private record Port(String name, int number, Set<ProtocolSample> own) {}

    private record Ports(int client, int secure, int quorum, int election, int master, int admin, int metrics) {
        Ports(int master) {
            this(
                    FreePorts.next(),
                    FreePorts.next(),
                    FreePorts.next(),
                    FreePorts.next(),
                    master,
                    FreePorts.next(),
                    FreePorts.next());
        }
    }

    @TempDir
    Path dir;

    private final Logger log = (Logger) LoggerFactory.getLogger("io.matriarch");
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };
    private final List<MatriarchServer> servers = new ArrayList<>();
    private SocketFactory tls;

    @BeforeEach
    void issueCertificates() throws Exception {
        TestIdentity ca = TestIdentity.root("ca");
        TestIdentity own = ca.issue("zk", 100);
        Files.writeString(dir.resolve("ca.pem"), ca.certificatePem());
        Files.writeString(dir.resolve("key.pem"), own.pem());
        tls = KeyStores.context(own, ca).getSocketFactory();
        appender.start();
        log.setLevel(Level.WARN);
        log.setAdditive(false);
        log.addAppender(appender);
    }

    @AfterEach
    void stop() {
        servers.forEach(MatriarchServer::kill);
        log.detachAppender(appender);
        log.setAdditive(true);
        log.setLevel(null);
    }

    @ParameterizedTest
    @EnumSource
    void eachForeignProtocolIsNamedOnceOnEachPort_andAnEmptyProbeIsNoProblem(Security security) throws Exception {
        List<Port> ports = start(security);
        for (Port port : ports) {
            for (int i = 0; i < REPETITIONS; i++) {
                send(SocketFactory.getDefault(), port, new byte[0]);
                for (ProtocolSample sample : foreignTo(port)) {
                    send(SocketFactory.getDefault(), port, sample.bytes().toByteArray());
                }
            }
        }
        servers.forEach(MatriarchServer::close);

        for (Port port : ports) {
            for (ProtocolSample sample : foreignTo(port)) {
                assertThat(linesAbout(port, sample))
                        .as("%s on the %s, in %s", sample, port.name(), warnings)
                        .hasSize(1);
            }
        }
        assertThat(warnings)
                .noneMatch(line -> line.matches(".*(maxbuffer|secret|no TLS with|malformed).*"))
                .filteredOn(line -> line.contains(" port sent ") && !line.contains("suppressed"))
                .hasSize(ports.stream().mapToInt(port -> foreignTo(port).size()).sum());
    }

    @Test
    void aForeignProtocolInsideTlsIsNamed() throws Exception {
        for (Port port : start(Security.TLS_ONLY)) {
            if (port.own().contains(TLS)) {
                send(tls, port, ProtocolSample.GRPC.bytes().toByteArray());
                await().untilAsserted(() -> assertThat(linesAbout(port, ProtocolSample.GRPC))
                        .as("%s, in %s", port, warnings)
                        .hasSize(1));
            }
        }
    }

    @Test
    void unknownBytesGetNoAdviceAboutSettings() throws Exception {
        List<Port> ports = start(Security.PLAINTEXT).stream()
                .filter(port -> !port.own().contains(HTTP))
                .toList();
        byte[] unknown = new byte[32];
        for (int i = 0; i < unknown.length; i++) {
            unknown[i] = (byte) (i == 0 ? 0x90 : 0x70 + i);
        }
        for (Port port : ports) {
            send(SocketFactory.getDefault(), port, unknown);
        }
        unknown[0] = 0x01;
        send(SocketFactory.getDefault(), ports.get(0), unknown);
        servers.forEach(MatriarchServer::close);

        for (Port port : ports) {
            assertThat(warnings).anyMatch(line -> line.contains("to the " + port.name() + " sent data in an unknown"));
        }
        assertThat(warnings).noneMatch(line -> line.matches(".*(maxbuffer|client\\.secure).*"));
    }

    private static Set<ProtocolSample> foreignTo(Port port) {
        return EnumSet.complementOf(EnumSet.copyOf(port.own()));
    }

    private List<String> linesAbout(Port port, ProtocolSample sample) {
        return warnings.stream()
                .filter(line -> !line.contains("suppressed")
                        && line.matches(".*127.0.0.1 to the " + port.name() + " sent [^;]*" + sample.words() + ".*"))
                .toList();
    }

    /** Returns when the server has closed the connection. */
    private static void send(SocketFactory sockets, Port port, byte[] bytes) throws IOException {
        try (Socket socket = sockets.createSocket(InetAddress.getLoopbackAddress(), port.number())) {
            socket.setSoTimeout(30_000);
            try {
                socket.getOutputStream().write(bytes);
                if (bytes.length == 0) {
                    socket.shutdownOutput();
                }
                socket.getInputStream().readAllBytes();
            } catch (SocketException reset) {
                return;
            }
        }
    }

    private List<Port> start(Security security) throws Exception {
        List<Ports> all = List.of(new Ports(FreePorts.next()), new Ports(FreePorts.next()));
        for (int i = 0; i < all.size(); i++) {
            servers.add(MatriarchServer.start(config(i, all, security)));
        }
        for (MatriarchServer server : servers) {
            assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        }
        int leading = servers.get(0).status().role() == PeerState.LEADING ? 0 : 1;
        Ports leader = all.get(leading);
        boolean hasTls = security != Security.PLAINTEXT;
        List<Port> ports = List.of(
                port("client port", leader.client(), security == Security.UNIFIED, CLIENT, WORD),
                port("TLS client port", leader.secure(), true, CLIENT),
                port("quorum port", leader.quorum(), hasTls, QUORUM, SASL),
                port("election port", leader.election(), hasTls, ELECTION),
                port("observer master port", all.get(1 - leading).master(), hasTls, QUORUM, SASL),
                security == Security.TLS_ONLY
                        ? port("admin port", leader.admin(), true)
                        : port("admin port", leader.admin(), hasTls, HTTP, TEXT),
                port("metrics port", leader.metrics(), false, HTTP, TEXT));
        for (Port port : ports) {
            await().ignoreExceptionsInstanceOf(IOException.class).until(() -> {
                send(SocketFactory.getDefault(), port, new byte[0]);
                return true;
            });
        }
        return ports;
    }

    private static Port port(String name, int number, boolean hasTls, ProtocolSample... own) {
        Set<ProtocolSample> all = hasTls ? EnumSet.of(TLS) : EnumSet.noneOf(ProtocolSample.class);
        all.addAll(List.of(own));
        return new Port(name, number, all);
    }

    private ServerConfig config(int index, List<Ports> all, Security security) throws IOException {
        Path data = Files.createDirectory(dir.resolve("data" + index));
        Files.writeString(data.resolve("myid"), String.valueOf(index + 1));
        Ports own = all.get(index);
        StringBuilder text = new StringBuilder(
                """
                dataDir=DIR/data%d
                forceSync=no
                initLimit=30
                syncLimit=30
                clientPortAddress=127.0.0.1
                clientPort=%d
                secureClientPortAddress=127.0.0.1
                secureClientPort=%d
                observerMasterPort=%d
                admin.serverAddress=127.0.0.1
                admin.serverPort=%d
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpHost=127.0.0.1
                metricsProvider.httpPort=%d
                ssl.keyStore.location=DIR/key.pem
                ssl.trustStore.location=DIR/ca.pem
                ssl.hostnameVerification=false
                ssl.quorum.keyStore.location=DIR/key.pem
                ssl.quorum.trustStore.location=DIR/ca.pem
                ssl.quorum.hostnameVerification=false
                """.formatted(index, own.client(), own.secure(), own.master(), own.admin(), own.metrics()));
        for (int i = 0; i < all.size(); i++) {
            text.append("server.%d=127.0.0.1:%d:%d\n"
                    .formatted(i + 1, all.get(i).quorum(), all.get(i).election()));
        }
        String settings = text.append(security.settings).toString();
        return ServerConfig.load(Files.writeString(
                data.resolve("zoo.cfg"), settings.replace("DIR", dir.toString().replace('\\', '/'))));
    }
}
