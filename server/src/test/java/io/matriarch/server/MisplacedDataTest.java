package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.host.MisplacedData;
import io.matriarch.server.internal.host.StopReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data files that are near the configured directories, but not where the server reads them. */
@VerifyTier
class MisplacedDataTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({
        "data/version-2/snapshot.5,           data/version-2, data/version-2, set dataDir=DIR/data",
        "data/version-2/log.1,                data/version-2, data/version-2, set dataDir=DIR/data",
        "log/version-2/log.1,                 data,           log/version-2,  set dataLogDir=DIR/log",
        "data/snapshot.5.gz,                  data,           data,           into DIR/data/version-2",
        "log/log.1a,                          data,           log,            into DIR/log/version-2",
        "data/version-2/version-2/snapshot.5, data,           data,           into DIR/data/version-2",
        "log/version-2/version-2/log.1,       data,           log,            into DIR/log/version-2"
    })
    void certainMistakeStopsTheStartAndTheCheckAndCreatesNothing(String file, String data, String log, String fix)
            throws IOException {
        write(file);
        List<Path> before = files();
        ServerConfig config = config(data, log);
        DryStart dry = DryStart.of(config);
        assertThat(dry.refusal()).contains(dir.resolve(file).toString(), fix.replace("DIR", dir.toString()));
        assertThat(dry.exitCode()).isEqualTo(StopReason.EXIT_DATA_DIRECTORY);
        assertThatExceptionOfType(ServerStartException.class)
                .isThrownBy(() -> MatriarchServer.start(config).close())
                .withMessage(dry.refusal())
                .matches(failure -> failure.exitCode() == dry.exitCode());
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "zk/data/version-2/snapshot.5, zk,      zk,      set dataDir=DIR/zk/data",
        "zk/version-2/snapshot.5,      zk/data, zk/data, set dataDir=DIR/zk",
        "zk/txn/version-2/log.1,       zk,      zk,      set dataLogDir=DIR/zk/txn",
        "log/version-2/log.1,          data,    log/txn, set dataLogDir=DIR/log"
    })
    void databaseOneLevelAwayStopsTheStartUntilTheServerIsDeclaredNew(String file, String data, String log, String fix)
            throws IOException {
        write(file);
        ServerConfig config = config(data, log);
        Path marker = dir.resolve(data).resolve("initialize");
        assertThat(DryStart.of(config).refusal())
                .contains(
                        dir.resolve(file).toString(),
                        fix.replace("DIR", dir.toString()),
                        "mkdir -p " + marker.getParent(),
                        "touch " + marker);

        Files.createDirectories(marker.getParent());
        Files.createFile(marker);
        MatriarchServer.start(config).close();
        assertThat(marker).doesNotExist();
        DryStart again = DryStart.of(config);
        assertThat(again.refusal()).isNull();
        assertThat(again.notices()).isEmpty();
    }

    @Test
    void snapshotsWithoutTheLogsOneLevelAwayAreRefused() throws IOException {
        write("zk/version-2/snapshot.5");
        write("zk/txn/version-2/log.1");
        assertThat(DryStart.of(config("zk", "zk")).refusal()).contains("set dataLogDir=" + dir.resolve("zk/txn"));
    }

    @Test
    void newMemberStartsBelowAnotherServerButNotBelowItsOwnData() throws IOException {
        write("zk/version-2/snapshot.5");
        write("zk/version-2/log.1");
        Path own = Files.createDirectory(dir.resolve("zk/1"));
        Files.writeString(own.resolve("myid"), "1");
        ServerConfig member = ServerConfig.load(Files.writeString(
                dir.resolve("zoo.cfg"),
                "dataDir=" + own + "\nclientPort=2181\ninitLimit=5\nsyncLimit=2\nstandaloneEnabled=false\n"
                        + "server.1=127.0.0.1:2888:3888\n"));
        assertThat(DryStart.of(member).refusal()).isNull();
        assertThat(DryStart.of(config("zk/1", "zk/1")).refusal()).contains("set dataDir=" + dir.resolve("zk"));

        Files.writeString(dir.resolve("zk/myid"), "2\n");
        assertThat(DryStart.of(member).refusal()).isNull();
        Files.writeString(dir.resolve("zk/myid"), "1\n");
        assertThat(DryStart.of(member).refusal()).contains("set dataDir=" + dir.resolve("zk"));
    }

    @Test
    void restoredSnapshotStartsNextToAnotherDatabase() throws IOException {
        MatriarchServer.start(config("zk/old", "zk/old")).close();
        write("zk/old/version-2/log.1");
        Path restored = Files.createDirectory(dir.resolve("zk/version-2"));
        Files.copy(dir.resolve("zk/old/version-2/snapshot.0"), restored.resolve("snapshot.0"));
        assertThat(DryStart.of(config("zk", "zk")).refusal()).isNull();
    }

    @Test
    void linkToVersion2IsRecognized() throws IOException {
        write("data/version-2/snapshot.5");
        Files.createSymbolicLink(dir.resolve("link"), dir.resolve("data/version-2"));
        assertThat(DryStart.of(config("link", "link")).refusal())
                .contains("set dataDir=" + dir.resolve("data").toRealPath());
    }

    @ParameterizedTest
    @CsvSource({
        "data,           data,           true",
        "data/version-2, data,           true",
        "data,           data/version-2, false",
        "data/version-2, data/version-2, false"
    })
    void nestedDatabasesStopTheStartUntilOneIsMovedAway(String configured, String chosen, boolean keepsOuter)
            throws IOException {
        Path outer = dir.resolve("data/version-2");
        Path inner = outer.resolve("version-2");
        MatriarchServer.start(config("data/version-2", "data/version-2")).close();
        Files.copy(inner.resolve("snapshot.0"), outer.resolve("snapshot.0"));
        assertThat(DryStart.of(config(configured, configured)).refusal())
                .contains(outer + " and " + inner, "dataDir=" + dir.resolve("data") + ".", "dataDir=" + outer);

        Files.move(keepsOuter ? inner : outer.resolve("snapshot.0"), dir.resolve("discarded"));
        assertThat(DryStart.of(config(chosen, chosen)).refusal()).isNull();
    }

    @Test
    void logDirectoryInsideVersion2IsNoSecondDatabase() throws IOException {
        ServerConfig config = config("data", "data/version-2");
        MatriarchServer.start(config).close();
        write("data/version-2/version-2/log.1");
        assertThatCode(() -> MisplacedData.check(config)).doesNotThrowAnyException();
    }

    @Test
    void dataThatWasSetAsideAndApplicationLogsAreNoMistake() throws IOException {
        write("data/removed.20260301T120000/version-2/snapshot.5");
        write("data/version-2.old/snapshot.5");
        Files.writeString(dir.resolve("data/log.1"), "INFO started");
        DryStart dry = DryStart.of(config("data", "data"));
        assertThat(dry.refusal()).isNull();
        assertThat(dry.notices()).isEmpty();
    }

    private ServerConfig config(String data, String log) {
        return ServerConfig.builder()
                .dataDir(dir.resolve(data))
                .dataLogDir(dir.resolve(log))
                .clientAddress("127.0.0.1", 0)
                .build();
    }

    private void write(String name) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, name.contains("/log.") ? "ZKLG" : "ZKSN");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(dir)) {
            return all.sorted().toList();
        }
    }
}
