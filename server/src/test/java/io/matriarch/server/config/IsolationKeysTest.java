package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.request.AclChecks;
import io.matriarch.core.session.SessionPasswords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationKeysTest {
    private static final String SECRET = "0123456789abcdef0123456789ABCDE=";

    @TempDir
    Path dir;

    private ServerConfig read(String lines, String secrets) throws IOException {
        Path file = Files.writeString(dir.resolve("secrets"), secrets.replace("SECRET", SECRET));
        String text = "dataDir=" + dir + "\nclientPort=2181\n"
                + lines.replace("FILE", file.toString()).replace(' ', '\n');
        return new ConfigReader(Files.writeString(dir.resolve("zoo.cfg"), text.replace('\\', '/')), key -> null).read();
    }

    @Test
    void neitherIsSetByDefault() throws IOException {
        ServerConfig config = read("", "");

        assertThat(config.znodes().aclChecks()).isEqualTo(AclChecks.ENFORCED);
        assertThat(config.get(IsolationKeys.SESSION_SECRETS)).isEmpty();
    }

    @Test
    void theSecretsDoNotDependOnTheEditor() throws IOException {
        ServerConfig config = read(
                "matriarch.isolation=true matriarch.session.secretFile=FILE",
                "\uFEFF# new\r\n SECRET \r\n\r\nzookeeper");

        assertThat(config.znodes().aclChecks()).isEqualTo(AclChecks.ISOLATED);
        assertThat(config.get(IsolationKeys.SESSION_SECRETS))
                .contains(new SessionPasswords(List.of(SECRET, "zookeeper")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            matriarch.session.secretFile=FILE         | ''              | has no secret
            matriarch.session.secretFile=FILE         | short           | line 1
            matriarch.session.secretFile=FILE         | "SECRET"        | line 1
            matriarch.session.secretFile=FILE         | SECRET # new    | line 1
            matriarch.session.secretFile=FILE.missing | SECRET          | cannot be read
            matriarch.session.secretFile=             | SECRET          | is empty
            matriarch.session.secretsFile=FILE        | SECRET          | matriarch.session.secretFile
            matriarch.isolaton=true                   | SECRET          | matriarch.isolation
            matriarch.isolation=true skipACL=yes      | SECRET          | skipACL
            """)
    void aMistake_preventsStartup_withoutShowingTheSecret(String lines, String secrets, String expected) {
        assertThatThrownBy(() -> read(lines, secrets))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(expected)
                .hasMessageNotContaining(SECRET);
    }
}
