package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the rules that every declaration must follow, and that a declaration alone makes a setting readable. */
class ConfigKeysTest {
    @TempDir
    Path dir;

    @Test
    void keyThatNamesACredential_isSecret() {
        assertThat(ConfigKeys.all())
                .filteredOn(key -> key.defaultValue() instanceof String)
                .filteredOn(key -> key.name().matches("(?i).*(password|secret|credentials?|token|digest)"))
                .isNotEmpty()
                .allMatch(Key::isSecret);
    }

    @Test
    void defaultThatIsDocumentedAsANumber_isInRange() {
        for (Key<?> key : ConfigKeys.all()) {
            if (key.defaultValue() instanceof Integer number && key.shownDefault.isEmpty()) {
                assertThat(key.rangeError(number)).as(key.name()).isNull();
            }
        }
    }

    /** No reader requests the text of dataLogDir, so it stands for a setting that has only a declaration. */
    @Test
    void settingWithoutAReader_isReadableFromServerConfig() throws IOException {
        String path = dir.toString().replace('\\', '/');
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + path + "\ndataLogDir=" + path + "/log\n");
        assertThat(ServerConfig.load(file).get(ConfigKeys.DATA_LOG_DIR)).isEqualTo(path + "/log");
    }

    @Test
    void configurationBuiltInCode_returnsTheDefault() {
        assertThat(ServerConfig.builder().dataDir(dir).build().get(ConfigKeys.LISTEN_BACKLOG))
                .isEqualTo(-1);
    }
}
