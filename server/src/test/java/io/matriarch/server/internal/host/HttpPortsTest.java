package io.matriarch.server.internal.host;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.Loopback;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A port that inherits the client address also listens on 127.0.0.1, unless that address belongs to another server. */
@VerifyTier
@EnabledIf(Loopback.HAS_SEVERAL_ADDRESSES)
class HttpPortsTest {
    @TempDir
    Path dir;

    private final int adminPort = FreePorts.next();
    private final List<HttpPorts> opened = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger(HttpPorts.class);
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getLevel().isGreaterOrEqual(Level.WARN)
                    && event.getFormattedMessage().contains(":" + adminPort)) {
                warnings.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void recordWarnings() {
        logger.setLevel(Level.INFO);
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void close() {
        opened.forEach(HttpPorts::close);
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    private HttpPorts open(String id, String settings) throws IOException {
        Path data = Files.createDirectory(dir.resolve(id));
        Files.writeString(data.resolve("myid"), id);
        String text = "dataDir=%s\nclientPort=2181\nadmin.serverPort=%d\ninitLimit=5\nsyncLimit=5\n%s\n"
                .formatted(data.toString().replace('\\', '/'), adminPort, settings);
        ServerConfig config = ServerConfig.load(Files.writeString(data.resolve("zoo.cfg"), text));
        HttpPorts ports = HttpPorts.open(config, TlsKeys.read(config));
        opened.add(ports);
        return ports;
    }

    private static boolean accepts(String host, int port) {
        try (Socket socket = new Socket(host, port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void anotherLoopbackAddressKeepsLocalhost() throws IOException {
        int metricsPort = FreePorts.next();
        HttpPorts ports = open("1", """
                clientPortAddress=127.0.1.1
                metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
                metricsProvider.httpPort=""" + metricsPort);

        assertThat(ports.adminPort()).isEqualTo(adminPort);
        assertThat(accepts("127.0.0.1", adminPort)).isTrue();
        await().until(() -> accepts("127.0.0.1", metricsPort));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 2 3", "3 2 1", "2 3 4"})
    void membersOnLoopbackAddressesShareAPortNumberInAnyOrder(String order) throws IOException {
        String[] ids = order.split(" ", -1);
        String members = Stream.of(ids)
                .map(id -> "server.%1$s=127.0.0.%1$s:2888:3888\n".formatted(id))
                .collect(Collectors.joining());
        for (String id : ids) {
            assertThat(open(id, members + "clientPortAddress=127.0.0." + id).adminPort())
                    .as("server " + id)
                    .isEqualTo(adminPort);
        }
        assertThat(accepts("127.0.0.1", adminPort)).isTrue();
        assertThat(warnings).isEmpty();
    }
}
