package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the rules that every declaration must follow, and that a declaration alone makes a setting readable. */
class ConfigKeysTest {
    @TempDir
    Path dir;

    @Test
    void everySection_isInTheIndex() throws IOException, ReflectiveOperationException {
        int declared = 0;
        try (DirectoryStream<Path> sources =
                Files.newDirectoryStream(Path.of("src/main/java/io/matriarch/server/config"), "*Keys.java")) {
            for (Path source : sources) {
                String name = source.getFileName().toString().replace(".java", "");
                for (Field field :
                        Class.forName(Key.class.getPackageName() + "." + name).getDeclaredFields()) {
                    if (field.getType() == Section.class) {
                        Section section = (Section) field.get(null);
                        assertThat(ConfigKeys.all())
                                .as("add %s.%s to ConfigKeys.SECTIONS", name, field.getName())
                                .containsAll(section.keys());
                        declared += section.keys().size();
                    }
                }
            }
        }
        assertThat(ConfigKeys.all()).hasSize(declared);
    }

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

    @Test
    void settingWithOnlyADeclaration_isReadableFromServerConfig() throws IOException {
        String path = dir.toString().replace('\\', '/');
        Path file =
                Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + path + "\nmatriarch.sessionRecordSizeInKb=7\n");
        assertThat(ServerConfig.load(file).get(AuditKeys.SESSION_RECORD_SIZE)).isEqualTo(7);
    }

    @Test
    void configurationBuiltInCode_returnsTheDefault() {
        assertThat(ServerConfig.builder().dataDir(dir).build().get(ClientKeys.LISTEN_BACKLOG))
                .isEqualTo(-1);
    }
}
