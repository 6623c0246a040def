package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.matriarch.server.config.ConfigLine.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of a configuration, against what a start makes of it. */
class ConfigCheckTest {
    private static final String ALL_KINDS = """
        tickTime=2000
        tickTime=2500
        clientPort=0
        electionAlg=4
        nio.numWorkerThreads=8
        leaderServes=yes
        maxClientCnxn=10
        forceSync=no
        zookeeper.snapCount=5
        ssl.keyStore.password=geheim
        maxSessionTimeout=many
        bad=\\u12
        """;

    @TempDir
    private Path dir;

    private Path file(String text) throws IOException {
        return Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir.resolve("data") + "\n" + text);
    }

    private static ConfigLine line(ConfigCheck check, int number) {
        return check.lines().stream()
                .filter(line -> line.number() == number)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void eachLineIsReportedWithItsEffect() throws IOException {
        ConfigCheck check = ConfigCheck.of(file(ALL_KINDS), Map.of(), Map.of());
        assertThat(check.lines().stream().map(ConfigLine::effect))
                .containsExactly(
                        Effect.USED,
                        Effect.IGNORED,
                        Effect.DOUBTFUL,
                        Effect.USED,
                        Effect.REFUSED,
                        Effect.IGNORED,
                        Effect.USED,
                        Effect.IGNORED,
                        Effect.DOUBTFUL,
                        Effect.IGNORED,
                        Effect.USED,
                        Effect.REFUSED,
                        Effect.REFUSED);
        assertThat(line(check, 3).meaning()).isEqualTo("overrides line 2");
        assertThat(line(check, 7).meaning()).isEqualTo("matches the server's built-in behavior");
        assertThat(line(check, 8).meaning()).contains("did you mean maxClientCnxns?");
        assertThat(line(check, 11).value()).isEqualTo("***");
        assertThat(check.toString()).doesNotContain("geheim");
    }

    @Test
    void everyStartupMessage_isReportedOnce() throws IOException {
        Path file = file(ALL_KINDS + "server.1=a:1:2\nserver.2=b:1:2\n");
        ConfigException refusal = catchThrowableOfType(ConfigException.class, () -> ServerConfig.load(file));
        ConfigCheck check = ConfigCheck.of(file, Map.of(), Map.of());
        assertThat(check.exitCode()).isEqualTo(refusal.exitCode());
        assertThat(check.config()).isEmpty();
        assertThat(Stream.concat(
                                check.problems().stream(),
                                check.lines().stream()
                                        .filter(line -> line.effect() == Effect.REFUSED)
                                        .map(ConfigLine::meaning))
                        .toList())
                .hasSameSizeAs(refusal.problems())
                .allSatisfy(reported -> assertThat(refusal.problems()).anyMatch(problem -> problem.endsWith(reported)));
    }

    @Test
    void jvmOptionsSupplyMissingKeys() throws IOException {
        Path file = file("clientPort=0\nsnapCount=500\n");
        ConfigCheck check = ConfigCheck.of(
                file,
                Map.of(
                        "zookeeper.snapCount", "7",
                        "zookeeper.maxClientCnxns", "9",
                        "zookeeper.dataLogDir", "/elsewhere",
                        "zookeeper.nio.numWorkerThreads", "3",
                        "jute.maxbuffer", "4000000",
                        "user.home", "/root"),
                Map.of());
        assertThat(check.options())
                .extracting(ConfigLine::key, ConfigLine::effect)
                .containsExactly(
                        tuple("jute.maxbuffer", Effect.USED),
                        tuple("zookeeper.dataLogDir", Effect.IGNORED),
                        tuple("zookeeper.maxClientCnxns", Effect.USED),
                        tuple("zookeeper.nio.numWorkerThreads", Effect.IGNORED),
                        tuple("zookeeper.snapCount", Effect.IGNORED));
        assertThat(check.options().get(2).meaning()).isEqualTo("at most 9 connections from one address");
        ServerConfig config = check.config().orElseThrow();
        assertThat(config.snapCount()).isEqualTo(500);
        assertThat(config.dataLogDir()).isEqualTo(dir.resolve("data"));
        assertThat(check.defaults())
                .extracting(ConfigLine::key)
                .contains("tickTime")
                .doesNotContain("maxClientCnxns");
    }

    @Test
    void obsoleteKey_hasNoEffect() throws IOException {
        ConfigCheck check = ConfigCheck.of(file("requireClientAuthScheme=sasl\n"), Map.of(), Map.of());
        assertThat(line(check, 2).effect()).isEqualTo(Effect.IGNORED);
        assertThat(line(check, 2).meaning()).isEqualTo("has no effect, as in every ZooKeeper release");
    }

    @Test
    void missingFile_isOneProblem() {
        ConfigCheck check = ConfigCheck.of(dir.resolve("none.cfg"), Map.of(), Map.of());
        assertThat(check.exitCode()).isEqualTo(2);
        assertThat(check.problems()).singleElement().asString().contains("there is no such file");
    }

    @Test
    void invalidDataDir_isReportedAlthoughDataLogDirIsSet() throws IOException {
        Path file =
                Files.writeString(dir.resolve("zoo.cfg"), "dataDir=~/data\ndataLogDir=" + dir.resolve("log") + "\n");
        ConfigCheck check = ConfigCheck.of(file, Map.of(), Map.of());
        assertThat(line(check, 1).effect()).isEqualTo(Effect.REFUSED);
        assertThat(line(check, 2).meaning()).contains(dir.resolve("log").toString());
    }

    @Test
    void everySupportedKeyHasAnExplanation() {
        ServerConfig alone = ServerConfig.builder().dataDir(dir).build();
        assertThat(ConfigKeys.supported())
                .allSatisfy(key -> assertThat(ConfigKeys.effectOf(key, alone))
                        .as(key)
                        .isNotBlank()
                        .isNotEqualTo(Explanation.NONE));
    }
}
