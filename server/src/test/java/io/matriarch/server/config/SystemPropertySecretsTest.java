package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The admin port lists all system properties, including those of agents and of an embedding application. */
class SystemPropertySecretsTest {
    @ParameterizedTest
    @CsvSource({
        "javax.net.ssl.keyStorePassword, hunter2",
        "vault.token, hunter2",
        "dd.api-key, hunter2",
        "sun.java.command, app.jar --spring.datasource.password=hunter2",
        "sasl.jaas.config, LoginModule required username=ann password=hunter2;",
        "otel.exporter.otlp.endpoint, https://ann:hunter2@collector.example"
    })
    void credentialsAreMasked(String name, String value) {
        assertThat(Secrets.shownProperty(name, value)).doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "sun.java.command, io.matriarch.cli.Main server conf/zoo.cfg",
        "java.vendor.url, https://tracker.example:8443/openjdk",
        "java.security.auth.login.config, /run/secrets/jaas.conf"
    })
    void otherValuesAreShown(String name, String value) {
        assertThat(Secrets.shownProperty(name, value)).isEqualTo(value);
    }
}
