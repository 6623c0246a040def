package io.matriarch.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.dist.internal.HostedServer;
import io.matriarch.dist.internal.StandaloneArguments;
import io.matriarch.dist.internal.TranslatedConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.zookeeper.server.ServerConfig;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relative data directories that a program or a command line passes, rather than a user's zoo.cfg. */
class PassedDirectoriesTest {
    private static final Path DATA = Path.of("target/passed-data");
    private static final Path LOG = Path.of("target/passed-log");

    @TempDir
    private Path directory;

    @Test
    void commandLine_mayBeRelative() throws Exception {
        Path file = StandaloneArguments.configFile(new String[] {"2181", DATA.toString()});
        assertThat(HostedServer.load(file).dataDir()).isEqualTo(DATA.toAbsolutePath());
    }

    @Test
    void configurationObject_mayBeRelative() throws Exception {
        QuorumPeerConfig parsed = new QuorumPeerConfig();
        parsed.parseProperties(settings());
        ServerConfig config = new ServerConfig();
        config.readFrom(parsed);
        var loaded = HostedServer.load(new TranslatedConfig(config).write());
        assertThat(loaded.dataDir()).isEqualTo(DATA.toAbsolutePath());
        assertThat(loaded.dataLogDir()).isEqualTo(LOG.toAbsolutePath());
    }

    @Test
    void embeddedProperties_mayBeRelative() {
        var builder = ZooKeeperServerEmbedded.builder().baseDir(directory).configuration(settings());
        assertThatCode(() -> builder.build().close()).doesNotThrowAnyException();
    }

    @Test
    void usersFileWithIgnoredServerLines_isStillChecked() throws Exception {
        Path file = Files.writeString(
                directory.resolve("zoo.cfg"), "clientPort=2181\ndataDir=" + DATA + "\nserver.1=127.0.0.1:2888:3888\n");
        Path translated = StandaloneArguments.configFile(new String[] {file.toString()});
        assertThatThrownBy(() -> HostedServer.load(translated)).hasMessageContaining("is relative");
    }

    private static Properties settings() {
        Properties settings = new Properties();
        settings.setProperty("clientPort", "2181");
        settings.setProperty("dataDir", DATA.toString());
        settings.setProperty("dataLogDir", LOG.toString());
        return settings;
    }
}
