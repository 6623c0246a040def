package io.matriarch.provision.adopt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextFileTest {
    @TempDir
    Path dir;

    @Test
    void commentInLatin1_hidesNoSetting() throws IOException {
        Path unit =
                Files.writeString(dir.resolve("zk.service"), "# J\u00fcrgen\nUser=zk\n", StandardCharsets.ISO_8859_1);

        assertThat(TextFile.settings(unit)).containsExactly("User=zk");
    }

    @Test
    void scriptThatIsCutInsideACharacter_keepsItsFirstLines() throws IOException {
        Path script = Files.writeString(dir.resolve("java.env"), "A=1\n#" + "\u00fc".repeat(1 << 19));

        assertThat(TextFile.settings(script)).containsExactly("A=1");
    }

    @Test
    void undecodableEnvironmentFile_isReportedWithTheCause() throws IOException {
        Files.writeString(dir.resolve("zk.env"), "ZOO_MY_ID=1\n", StandardCharsets.UTF_16LE);

        assertThatThrownBy(() -> Installation.in(dir)).hasMessageContainingAll("zk.env", "UTF-16");
    }
}
