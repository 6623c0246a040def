package io.matriarch.provision.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RewrittenConfigTest {
    @TempDir
    Path dir;

    @Test
    void onlyAChangeTogetherWithADynamicFileIsTheServers() throws IOException {
        Path zooCfg = write("zoo.cfg", 1_000_050);
        assertThat(LiveComparison.isRewrittenByServer(zooCfg)).isFalse();

        write("zoo.cfg.dynamic.100000000", 1_000_000);
        assertThat(LiveComparison.isRewrittenByServer(zooCfg)).isTrue();

        write("zoo.cfg", 1_060_000);
        assertThat(LiveComparison.isRewrittenByServer(zooCfg)).isFalse();
    }

    private Path write(String name, long modifiedMillis) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(dir.resolve(name), ""), FileTime.fromMillis(modifiedMillis));
    }
}
