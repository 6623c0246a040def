package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ports that the {@code metricsProvider.*} keys open. The settings of each case omit that prefix. */
class MetricsKeysTest {
    private static final String PROVIDER =
            "className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider ";

    @TempDir
    Path dir;

    private ServerConfig read(String settings) throws IOException {
        String store = Files.writeString(dir.resolve("store.pem"), "").toString();
        String lines = settings.replace("KEY", "ssl.keyStore.location=FILE")
                .replace("TRUST", "ssl.trustStore.location=FILE")
                .replaceAll("(\\S+) *", "metricsProvider.$1\n");
        String text = "dataDir=" + dir + "\nclientPort=2181\n" + lines.replace("FILE", store);
        return new ConfigReader(Files.writeString(dir.resolve("zoo.cfg"), text.replace('\\', '/')), key -> null).read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exportJvmInfo=true                                                          | 7000 HTTP
            httpsPort=-1                                                                | 7000 HTTP
            httpPort=1 KEY                                                              | 1 HTTP
            httpsPort=2 KEY TRUST                                                       | 2 HTTPS NEED
            httpsPort=2 httpPort=-1 KEY TRUST                                           | 2 HTTPS NEED
            httpsPort=7000 KEY TRUST                                                    | 7000 HTTPS NEED
            httpsPort=2 httpPort=1 KEY TRUST                                            | 1 HTTP, 2 HTTPS NEED
            httpsPort=2 httpPort=2 KEY TRUST                                            | 2 HTTP and HTTPS NEED
            httpsPort=2 KEY TRUST ssl.want.client.auth=false                            | 2 HTTPS NEED
            httpsPort=2 KEY TRUST ssl.need.client.auth=false                            | 2 HTTPS WANT
            httpsPort=2 KEY ssl.need.client.auth=false                                  | 2 HTTPS NONE
            httpsPort=2 KEY TRUST ssl.need.client.auth=false ssl.want.client.auth=false | 2 HTTPS NONE
            """)
    void opensThePortsThatAreSet(String settings, String expected) throws IOException {
        assertThat(read(PROVIDER + settings).metricsPorts().stream()
                        .map(port -> port.address().port() + " " + port.protocols()
                                + (port.tls() == null ? "" : " " + port.tls().clientAuth()))
                        .collect(Collectors.joining(", ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KEY TRUST                                          | metricsProvider.httpsPort
            ssl.need.client.auth=true                          | metricsProvider.httpsPort
            httpsPort=2                                        | metricsProvider.ssl.keyStore.location: is missing
            httpsPort=2 KEY                                    | metricsProvider.ssl.trustStore.location: is missing
            httpsPort=2 TRUST ssl.keyStore.location=/absent    | cannot be read
            httpsPort=65536 KEY TRUST                          | must be a port
            httpsPort=x KEY TRUST                              | httpsPort=x
            httpPort=-1                                        | must be a port
            httpsPort=2 KEY TRUST ssl.need.client.auth=yes     | must be true or false
            httpsPrt=2                                         | metricsProvider.httpsPort
            httpsPort=2 KEY TRUST ssl.enabledProtocol=TLSv1.3  | metricsProvider.ssl.enabledProtocols
            """)
    void refusesSettingsThatWouldProtectLess(String settings, String fact) {
        assertThatThrownBy(() -> read(PROVIDER + settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(fact);
    }

    @Test
    void tlsSettingsWithoutEffectCauseAWarning() throws IOException {
        assertThat(read(PROVIDER + "httpPort=1 KEY").warnings())
                .singleElement()
                .asString()
                .contains("plaintext", "httpsPort");
        ServerConfig withoutProvider = read("httpsPort=2 KEY TRUST");
        assertThat(withoutProvider.metricsPorts()).isEmpty();
        assertThat(withoutProvider.warnings()).singleElement().asString().contains("metricsProvider.className");
    }
}
