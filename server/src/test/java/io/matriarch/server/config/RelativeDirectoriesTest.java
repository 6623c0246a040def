package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RelativeDirectoriesTest {
    private static final Path DATA = Path.of("data");

    private Path home;
    private Path elsewhere;

    @BeforeEach
    void createDirectories(@TempDir Path root) throws IOException {
        home = Files.createDirectory(root.resolve("home")).toRealPath();
        elsewhere = Files.createDirectory(root.resolve("elsewhere")).toRealPath();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dataDir", "dataLogDir"})
    void relativePathWithoutADatabase_isRefusedWithTheLineToSet(String key) throws IOException {
        String other = key.equals("dataDir") ? "dataLogDir" : "dataDir";
        Path file = Files.writeString(
                home.resolve("zoo.cfg"), "clientPort=1\n" + other + "=" + home + "\n" + key + "=new\n");
        assertThatThrownBy(() -> ServerConfig.load(file))
                .hasMessageContaining(key + "=" + Path.of("").toRealPath().resolve("new"));

        Files.writeString(
                file,
                Files.readString(file) + "matriarch.workingDirectory="
                        + Path.of("").toAbsolutePath());
        assertThat(ServerConfig.load(file).warnings()).noneMatch(warning -> warning.contains("workingDirectory"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"version-2", "myid", "initialize"})
    void aServersFiles_identifyItsWorkingDirectory(String name) throws IOException {
        Files.createDirectories(elsewhere.resolve(DATA));
        assertThat(RelativeDirectories.problem("dataDir", DATA, elsewhere, null))
                .isNotNull();
        Files.createDirectory(elsewhere.resolve(DATA).resolve(name));
        assertThat(RelativeDirectories.problem("dataDir", DATA, elsewhere, null))
                .isNull();
        assertThat(RelativeDirectories.problem("dataDir", DATA, elsewhere, home))
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bin", "conf"})
    void aDatabaseInAUsualPlace_preventsASecondOneAndIsNamed(String name) throws IOException {
        Path place = home.resolve(name);
        Files.createDirectories(place.resolve("data/version-2"));
        assertThat(RelativeDirectories.problem("dataDir", DATA, home, home)).endsWith("dataDir=" + place.resolve(DATA));
        assertThat(RelativeDirectories.problem("dataDir", DATA, place, home)).isNull();

        Files.createSymbolicLink(home.resolve(DATA), place.resolve(DATA));
        assertThat(RelativeDirectories.problem("dataDir", DATA, home, home)).isNull();

        Files.delete(home.resolve(DATA));
        Files.createDirectories(home.resolve("data/version-2"));
        for (Path current : new Path[] {home, place, elsewhere}) {
            assertThat(RelativeDirectories.problem("dataDir", DATA, current, home))
                    .contains("dataDir=" + home.resolve(DATA), "dataDir=" + place.resolve(DATA));
        }
    }

    @Test
    void twoRelativePaths_areReportedTogether() throws IOException {
        Path file = Files.writeString(home.resolve("zoo.cfg"), "clientPort=1\ndataDir=new\ndataLogDir=txn\n");
        Path current = Path.of("").toRealPath();
        assertThatThrownBy(() -> ServerConfig.load(file))
                .hasMessageContainingAll("dataDir=" + current.resolve("new"), "dataLogDir=" + current.resolve("txn"));
    }

    @Test
    void theNamedDirectory_aloneGetsANewDatabaseAndThenTakesPrecedence() throws IOException {
        assertThat(RelativeDirectories.problem("dataDir", DATA, home, home)).isNull();
        assertThat(RelativeDirectories.problem("dataDir", DATA, elsewhere, home))
                .endsWith("dataDir=" + home.resolve(DATA));

        Files.createDirectories(home.resolve("data/version-2"));
        Files.createDirectories(elsewhere.resolve("data/version-2"));
        assertThat(RelativeDirectories.problem("dataDir", DATA, elsewhere, home))
                .endsWith("dataDir=" + home.resolve(DATA));
    }
}
