package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The admin and metrics ports listen where the client port does, unless they have their own address. */
class HttpAddressesTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clientPort=1                                                           | 0.0.0.0   | 0.0.0.0
            clientPort=1 clientPortAddress=10.0.0.1                                | 10.0.0.1  | 10.0.0.1
            clientPort=1 clientPortAddress=                                        | 127.0.0.1 | 127.0.0.1
            server.1=a:2:3;10.0.0.1:1                                              | 10.0.0.1  | 10.0.0.1
            server.1=a:2:3;10.0.0.1:1 OTHERS                                       | 10.0.0.1  | 10.0.0.1
            server.1=a:2:3;10.0.0.1:1 OTHERS clientPort=1                          | 10.0.0.1  | 10.0.0.1
            server.1=a:2:3;;10.0.0.2:4 OTHERS STORES                               | 10.0.0.2  | 10.0.0.2
            server.1=a:2:3 OTHERS                                                  | 127.0.0.1 | 127.0.0.1
            secureClientPort=4 STORES                                              | 0.0.0.0   | 0.0.0.0
            secureClientPort=4 secureClientPortAddress=10.0.0.2 STORES             | 10.0.0.2  | 10.0.0.2
            secureClientPort=4 STORES clientPort=1 clientPortAddress=10.0.0.1      | 10.0.0.1  | 10.0.0.1
            clientPort=1 clientPortAddress=10.0.0.1 admin.serverAddress=0.0.0.0    | 0.0.0.0   | 10.0.0.1
            clientPort=1 clientPortAddress=10.0.0.1 metricsProvider.httpHost=other | 10.0.0.1  | other
            """)
    void defaultToTheClientAddress(String settings, String admin, String metrics) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Files.writeString(dir.resolve("store.pem"), "");
        String text = (settings + " dataDir=DIR initLimit=5 syncLimit=5 metricsProvider.className="
                        + "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider")
                .replace("OTHERS", "server.2=b:2:3;1 server.3=c:2:3;1")
                .replace("STORES", "ssl.keyStore.location=DIR/store.pem ssl.trustStore.location=DIR/store.pem")
                .replace(' ', '\n')
                .replace("DIR", dir.toString().replace('\\', '/'));

        ServerConfig config = new ConfigReader(Files.writeString(dir.resolve("zoo.cfg"), text), key -> null).read();

        assertThat(config.admin().host()).isEqualTo(admin);
        assertThat(config.metricsPorts().get(0).address().host()).isEqualTo(metrics);
    }
}
