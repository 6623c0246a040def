package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyStoreFileTest {
    @Test
    void aPasswordFileLosesOnlyItsFinalLineBreak(@TempDir Path dir) throws IOException {
        for (String password : List.of("pw", "pw ", " pw", "pw\n", "pw\n# the store")) {
            for (String lineBreak : List.of("\n", "\r\n")) {
                Path file = Files.writeString(dir.resolve("password"), password + lineBreak);
                assertThat(KeyStoreFile.readPassword(file)).isEqualTo(password);
            }
        }
    }
}
