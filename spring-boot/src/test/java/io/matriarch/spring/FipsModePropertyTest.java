package io.matriarch.spring;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.candidate.ElectionSession;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The starter with a SASL password, which ZooKeeper's client does not use in FIPS mode. */
class FipsModePropertyTest {
    private static final String PREFIX = "matriarch.candidate.client-properties.";

    @AfterEach
    void resetJaas() {
        Configuration.setConfiguration(null);
    }

    @Test
    void errorNamesThePropertyThatFixesIt() {
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
                AppConfigurationEntry password = new AppConfigurationEntry(
                        "org.apache.zookeeper.server.auth.DigestLoginModule",
                        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                        Map.of("username", "ann", "password", "secret"));
                return name.equals("Billing") ? new AppConfigurationEntry[] {password} : null;
            }
        });
        Map<String, Object> properties = new HashMap<>(Map.of(PREFIX + "zookeeper.sasl.clientconfig", "Billing"));
        assertThatThrownBy(() -> apply(properties)).hasMessageContaining(PREFIX + "zookeeper.fips-mode=false");
        properties.put(PREFIX + "zookeeper.fips-mode", "false");
        assertThatCode(() -> apply(properties)).doesNotThrowAnyException();
    }

    private static void apply(Map<String, Object> properties) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
        SecurityProperties.of(environment).applyTo(ElectionSession.builder("127.0.0.1:1"));
    }
}
