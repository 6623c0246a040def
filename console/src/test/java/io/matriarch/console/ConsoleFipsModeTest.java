package io.matriarch.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A console whose JAAS file has a password that ZooKeeper's client does not use in FIPS mode. */
@Timeout(60)
@VerifyTier
class ConsoleFipsModeTest {
    @Test
    void errorNamesTheSettingAndDoesNotAskForCredentials(@TempDir Path directory) throws Exception {
        Path jaas = Files.writeString(directory.resolve("jaas.conf"), """
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="ann" password="secret"; };
                """);
        Configuration.setConfiguration(Configuration.getInstance("JavaLoginConfig", new URIParameter(jaas.toUri())));
        try (TestEnsemble ensemble = TestEnsemble.start(1);
                RunningConsole console = new RunningConsole(ensemble.connectString(), null, false)) {
            HttpResponse<String> response = console.send("GET", "/api/v1/znode?path=/", "");
            assertThat(response.body()).contains("zookeeper.fips-mode=false");
            assertThat(response.statusCode()).isEqualTo(503);
        } finally {
            Configuration.setConfiguration(null);
        }
    }
}
