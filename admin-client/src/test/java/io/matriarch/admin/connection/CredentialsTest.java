package io.matriarch.admin.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --auth} takes secrets from files and the environment, and from nowhere else. */
class CredentialsTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("ZK_AUTH", "ann:se:cret", "NOTHING", "");

    @TempDir
    private Path directory;

    @Test
    void secret_isReadFromAVariableOrAFile() throws IOException {
        assertThat(Credentials.parse("digest:ZK_AUTH", ENVIRONMENT).secret().asUtf8())
                .isEqualTo("ann:se:cret");
        Path file = directory.resolve("secret");
        for (String end : new String[] {"", "\n", "\r\n"}) {
            Files.writeString(file, "\uFEFFann:sé cr#t" + end, StandardCharsets.UTF_8);
            assertThat(Credentials.parse("digest:" + file, ENVIRONMENT).secret().asUtf8())
                    .isEqualTo("ann:sé cr#t");
        }
        assertThat(Credentials.parse("digest:" + file, ENVIRONMENT)).hasToString("digest:***");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ann:hidden\n\n",
                "ann:hidden \n",
                "ann:hidden\u00a0",
                "\nann:hidden",
                " ann:hidden",
                "# billing\nann:hidden",
                "ann:hidden # billing",
                "\"ann:hidden\"",
                "ann:'hidden'",
                "ann: hidden"
            })
    void doubtfulFile_isRejected_andAVariableKeepsItsIdentity(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), text);
        assertThatThrownBy(() -> Credentials.parse("digest:" + file, ENVIRONMENT))
                .hasMessageContainingAll(file + ", line ", "environment variable")
                .hasMessageNotContaining("hidden");
        assertThat(Credentials.parse("digest:V", Map.of("V", text)).secret().asUtf8())
                .isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "digest:ann:hidden, do not put a password on the command line",
        "digest:/no/file,   no environment variable or file named /no/file",
        "digest:NOTHING,    must contain USER:PASSWORD",
        "digest:/,          it is a directory",
        "digest,            expected SCHEME:FILE or SCHEME:VARIABLE",
        "sasl:ZK_AUTH,      --client-configuration",
    })
    void invalidSource_isRejectedWithoutTheSecret(String text, String reason) {
        assertThatThrownBy(() -> Credentials.parse(text, ENVIRONMENT))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining("hidden");
    }
}
