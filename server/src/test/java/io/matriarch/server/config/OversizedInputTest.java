package io.matriarch.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files and values far beyond real use are refused by name, and no message repeats them. */
class OversizedInputTest {
    private static final int MAX_MESSAGE_CHARS = 1000;
    private static final int MAX_REFUSAL_CHARS = 20_000;

    @TempDir
    Path dir;

    private final Map<String, String> properties = new HashMap<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zoo.cfg | 1 MB  | clientPort=2181
            members | 1 MB  | dynamicConfigFile=FILE
            myid    | 64 KB | server.1=a:1:2 server.2=b:1:2 server.3=c:1:2
            jaas    | 1 MB  | authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
            store   | 8 MB  | secureClientPort=2281 ssl.keyStore.location=FILE
            secret  | 64 KB | secureClientPort=2281 ssl.keyStore.location=DIR/zoo.cfg ssl.keyStore.passwordPath=FILE
            """)
    void largeFile_isRefusedWithItsNameAndLimit(String name, String limit, String lines) throws IOException {
        Path large = dir.resolve(name);
        Path zooCfg =
                write(lines.replace(' ', '\n').replace("FILE", "DIR/" + name).replace("DIR", dir.toString()));
        try (RandomAccessFile sparse = new RandomAccessFile(large.toFile(), "rw")) {
            sparse.setLength(9 << 20);
        }
        if (name.equals("jaas")) {
            properties.put(JaasFile.OPTION, large.toString());
        }

        ConfigException refusal = refusalOf(zooCfg);

        assertThat(refusal.exitCode()).isEqualTo(2);
        assertThat(refusal.problems())
                .anySatisfy(problem -> assertThat(problem).contains(large.toString(), "larger than " + limit));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void endlessDevice_isRefused() {
        assertThat(refusalOf(Path.of("/dev/zero"))).hasMessageContaining("larger than 1 MB");
    }

    @Test
    void randomBytes_areOneProblem() throws IOException {
        Random random = new Random(1);
        for (int size = 1 << 17; size <= 1 << 20; size *= 2) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            for (int i = 0; i < size; i++) {
                bytes[i] = bytes[i] == 0 ? 1 : bytes[i]; // a zero byte is refused earlier
            }
            Path file = Files.write(dir.resolve("zoo.cfg"), bytes);

            assertThat(refusalOf(file).problems()).singleElement().asString().contains(file.toString(), "unknown keys");
        }
    }

    @Test
    @VerifyTier
    void generatedFloodsAndHugeValues_areNotEchoed() throws IOException {
        Random random = new Random(1);
        List<String> keys = new ArrayList<>(ConfigKeys.supported());
        keys.sort(null);
        List<String> families = List.of("server.", "group.", "weight.", "authProvider.", "unknown", "tickTim");
        for (int round = 0; round < 60; round++) {
            boolean isFlood = round % 6 == 0;
            StringBuilder text = new StringBuilder("clientPort=2181\n");
            String family = families.get(random.nextInt(families.size()));
            for (int line = isFlood ? 30 << random.nextInt(7) : 8; line > 0; line--) {
                String key = isFlood || random.nextInt(4) == 0 ? family + line : keys.get(random.nextInt(keys.size()));
                String unit = List.of("9", "x", "a b,", "h:1:2|", "\\u").get(random.nextInt(5));
                String filler = unit.repeat(isFlood ? 1 : 1 + random.nextInt(random.nextInt(40) == 0 ? 20_000 : 1600));
                text.append(random.nextInt(8) == 0 ? key + filler : key + "=" + filler)
                        .append('\n');
            }
            Path file = write(text.toString());

            ConfigCheck check = reader(file).check();

            List<String> messages = new ArrayList<>(check.problems());
            messages.addAll(check.warnings());
            check.lines().forEach(line -> messages.add(line.key() + line.value()));
            assertThat(messages.stream().mapToInt(String::length).max().orElse(0))
                    .as("round %d", round)
                    .isLessThan(MAX_MESSAGE_CHARS);
            if (check.exitCode() != 0) {
                assertThat(refusalOf(file).getMessage().length())
                        .as("round %d", round)
                        .isLessThan(MAX_REFUSAL_CHARS);
            }
        }
    }

    @Test
    void groupOfUnknownServers_isAFewProblems() throws IOException {
        Path file = write("group.1="
                + IntStream.range(0, 1500).mapToObj(Integer::toString).collect(Collectors.joining(":")));

        assertThat(refusalOf(file).problems())
                .hasSizeLessThan(10)
                .anyMatch(problem -> problem.contains("no line server.0"));
    }

    @Test
    void linesThatAScriptAppendsAtEachStart_areAccepted() throws IOException {
        Path file = write("clientPort=2181\n" + "tickTime=1000\nmyOwnKey=1\n".repeat(3000) + "tickTime=500\n");

        ServerConfig config = reader(file).read();

        assertThat(config.tickMillis()).isEqualTo(500);
        assertThat(config.warnings()).hasSizeLessThan(5).anyMatch(warning -> warning.contains("5999 lines"));
    }

    @Test
    void largestEnsembleWithWeights_isAccepted() throws IOException {
        Files.writeString(dir.resolve("myid"), "1\n");
        Path file = write("clientPort=2181\ninitLimit=5\nsyncLimit=5\n"
                + IntStream.rangeClosed(1, 255)
                        .mapToObj(id ->
                                "server.%d=host%d:2888:3888\nweight.%d=1\ngroup.%d=%d\n".formatted(id, id, id, id, id))
                        .collect(Collectors.joining()));

        assertThat(reader(file).read().members()).hasSize(255);
    }

    @Test
    void hugeSetting_isRefusedByItsLine() throws IOException {
        Path file = write("tickTime=" + "9".repeat(500_000));

        assertThatExceptionOfType(ConfigException.class)
                .isThrownBy(reader(file)::read)
                .withMessageContainingAll(file + ":2: ", "500008 characters", "10000");
    }

    private Path write(String lines) throws IOException {
        return Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\n" + lines + "\n", ISO_8859_1);
    }

    private ConfigReader reader(Path file) {
        return new ConfigReader(file, properties::get);
    }

    private ConfigException refusalOf(Path file) {
        return catchThrowableOfType(ConfigException.class, reader(file)::read);
    }
}
