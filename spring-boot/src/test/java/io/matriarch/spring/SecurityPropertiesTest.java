package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.matriarch.candidate.ElectionSession;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.ByteArrayResource;

/** The security properties as people type them into application.properties. */
class SecurityPropertiesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "auth.credentials=ann:hunter2 ",
                "auth.credentials=\"ann:hunter2\"",
                "auth.credential=ann:hunter2",
                "auht.credentials=ann:hunter2",
                "ssl.key-store-pasword=hunter2",
                "tls.enabled=true",
                "acls=auth::cdrwa",
                "client-properties.zookeeper.client.secure=yes",
                "client-properties.zookeeper.client.secur=true",
                "client-properties.zookeeper.ssl.hostnameVerification=true # always"
            })
    void doubtfulProperty_isRejectedWithItsLine_andWithoutItsSecret(String line) {
        Throwable error = catchThrowable(() -> read(line).applyTo(ElectionSession.builder("127.0.0.1:1")));
        // Spring Boot prints the values that it finds in a cause.
        assertThat(error)
                .hasNoCause()
                .hasMessageContainingAll("application.properties", "- 2:")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void trailingBlank_doesNotDisableSasl() throws IOException {
        assertThat(read("client-properties.zookeeper.sasl.client=true ")
                        .clientConfig()
                        .isSaslClientEnabled())
                .isTrue();
    }

    @Test
    void toString_hasNoSecret() throws IOException {
        assertThat(read("auth.credentials=ann:hunter2").toString()).doesNotContain("hunter2");
    }

    private static SecurityProperties read(String line) throws IOException {
        byte[] text = ("# billing\nmatriarch.candidate." + line + "\n").getBytes(StandardCharsets.UTF_8);
        StandardEnvironment environment = new StandardEnvironment();
        new PropertiesPropertySourceLoader()
                .load("test", new ByteArrayResource(text, "application.properties"))
                .forEach(environment.getPropertySources()::addFirst);
        return SecurityProperties.of(environment);
    }
}
