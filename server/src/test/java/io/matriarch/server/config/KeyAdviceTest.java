package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Misspells and misplaces every key, follows the advice, and checks that the server then reads the setting. */
@VerifyTier
class KeyAdviceTest {
    private static final Pattern ADVICE = Pattern.compile(
            "(?:did you mean|write the \\w+ as|pass it to the JVM as) ([\\w.-]+)|set (\\S+) in the configuration file");

    @TempDir
    Path dir;

    @Test
    void adviceForEveryKey_leadsToThatKey() {
        List<String> wrong = new ArrayList<>();
        for (Key<?> key : ConfigKeys.all()) {
            for (String typed : mistakes(key.isPrefix() ? key + "1" : key.name())) {
                if (isRead(key, typed) || ConfigKeys.isMembership(typed)) {
                    continue;
                }
                // These options can belong to a client in the same process, or are listed by --check alone.
                boolean mayBeSilent = key.isPrefix()
                        || (typed.startsWith("-D") && IgnoredZooKeeperKeys.isForClientsToo(key.name()))
                        || (typed.equals("-Dzookeeper." + key) && key.source() == Key.Source.FILE);
                if (!follow(typed).map(next -> isRead(key, next)).orElse(mayBeSilent)) {
                    wrong.add(typed + ": " + message(typed));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void adviceNeverLeadsToAKeyWithoutEffect() {
        Stream<String> foreign = Stream.of("set.acl", "connect", "session.timeout.ms", "znode.container.other");
        assertThat(Stream.concat(IgnoredZooKeeperKeys.names().stream(), foreign)
                        .flatMap(name -> mistakes(name).stream())
                        .flatMap(typed -> follow(typed).stream())
                        .filter(next -> ConfigKeys.all().stream().noneMatch(key -> isRead(key, next))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "-Djute.maxBuffer, -Djute.maxbuffer",
        "matriarch.log.format, -Dmatriarch.log.format",
        "-Dmatriarch.log.fromat, -Dmatriarch.log.format",
        "-Dmatriarch.keeper.enabled, -Dzookeeper.matriarch.keeper.enabled"
    })
    void optionsWithoutThePrefix_getAdviceToo(String typed, String expected) {
        assertThat(follow(typed)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"admin.serverport, did you mean admin.serverPort?", "leaderPort, check the spelling"})
    void otherMistakes_getAdviceWithRealKeys(String typed, String advice) {
        assertThat(message(typed)).contains(advice);
        assertThat(check(typed + "=1", Map.of()).exitCode()).isZero();
    }

    /** Returns keys of the file, and JVM options, which start with -D. Each name gets one kind of misspelling. */
    private static List<String> mistakes(String name) {
        int at = name.length() - 4;
        List<String> misspellings = List.of(
                name.toUpperCase(Locale.ROOT),
                name.substring(1),
                name.substring(0, at) + name.charAt(at + 1) + name.charAt(at) + name.substring(at + 2));
        return Stream.of(name, misspellings.get(name.length() % misspellings.size()))
                .flatMap(typed -> Stream.of(typed, "zookeeper." + typed, "-Dzookeeper." + typed))
                .toList();
    }

    private static boolean isRead(Key<?> key, String typed) {
        List<String> prefixes = switch (key.source()) {
            case FILE, MEMBERSHIP -> List.of("");
            case FILE_OR_PROPERTY -> List.of("", "-Dzookeeper.");
            case JVM_OPTION -> List.of("-D");
            case ANY -> List.of("", "-Dzookeeper.", "-D");
        };
        String suffix = key.source() == Key.Source.MEMBERSHIP ? "(\\d*|N)" : key.isPrefix() ? ".+" : "";
        return prefixes.stream().anyMatch(prefix -> typed.matches(Pattern.quote(prefix + key) + suffix));
    }

    private Optional<String> follow(String typed) {
        Matcher advice = ADVICE.matcher(message(typed));
        if (!advice.find()) {
            return Optional.empty();
        }
        String name = advice.group(1);
        return Optional.of(
                name == null ? advice.group(2) : typed.startsWith("-D") && !name.startsWith("-D") ? "-D" + name : name);
    }

    private String message(String typed) {
        return last(
                typed.startsWith("-D")
                        ? check("", Map.of(typed.substring(2), "1")).options()
                        : check(typed + "=1", Map.of()).lines());
    }

    private static String last(List<ConfigLine> lines) {
        return lines.isEmpty() ? "" : lines.get(lines.size() - 1).meaning();
    }

    private ConfigCheck check(String lines, Map<String, String> options) {
        Path file = dir.resolve("zoo.cfg");
        return new ConfigReader(file, options::get)
                .withOptions(options.keySet())
                .withFiles(Map.of(file, "dataDir=" + dir + "\nclientPort=2181\n" + lines + "\n"))
                .check();
    }
}
