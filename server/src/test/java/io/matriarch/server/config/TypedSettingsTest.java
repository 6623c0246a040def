package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ConfigLine.Effect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Types every declared key with a trailing comment and with each kind of misspelling, and checks that the report names the cause. */
@VerifyTier
class TypedSettingsTest {
    private static final String SECRET = "qJ7-hidden";
    private static final String COMMENT = "put the comment on a separate line";
    private static final List<String> COMMENTS = List.of(" # why", "\t#why", " // why", " ; why", " # a: b, c d");
    private static final Pattern ADVICE = Pattern.compile("comment|unknown|you mean|write the|pass it to");

    @TempDir
    Path dir;

    /** A valid ensemble with TLS, so that every feature is in use. */
    private final Map<String, String> base = new LinkedHashMap<>();

    @BeforeEach
    void describeEnsemble() throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Files.writeString(dir.resolve("password"), SECRET + "\n");
        String store = Files.writeString(dir.resolve("a.p12"), "").toString();
        base.put("dataDir", dir.toString());
        for (String line : ("clientPort=2181 initLimit=10 syncLimit=5 server.1=127.0.0.1:2888:3888"
                        + " server.2=127.0.0.2:2888:3888 server.3=127.0.0.3:2888:3888 group.1=1:2:3 weight.1=1"
                        + " secureClientPort=2281 sslQuorum=true")
                .split(" ")) {
            base.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
        for (String name : List.of("keyStore", "trustStore", "quorum.keyStore", "quorum.trustStore")) {
            base.put("ssl." + name + ".location", store);
        }
        assertThat(check("clientPort", "2181").exitCode()).isZero();
    }

    @Test
    void commentAfterAnyValue_isNamedOnItsLine() {
        List<String> wrong = new ArrayList<>();
        for (Key<?> key : ConfigKeys.all()) {
            for (String typed : spellings(key)) {

                for (String comment : COMMENTS) {
                    ConfigCheck check = check(typed, valueOf(key) + comment);
                    ConfigLine line = lineOf(typed, check);
                    boolean isOnlyCause =
                            line.effect() != Effect.REFUSED || line.meaning().equals(TrailingComment.ADVICE);
                    if (!line.meaning().contains(COMMENT)
                            || !isOnlyCause
                            || check.toString().contains(SECRET)
                            || losesProtection(key, check)) {
                        wrong.add(line.toString());
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    private boolean losesProtection(Key<?> key, ConfigCheck check) {
        return key.protectiveState() != null
                && !key.isConditional()
                && key.defaultValue() instanceof Boolean
                && check.config()
                        .filter(config -> !config.get(key).equals(key.protectiveState()))
                        .isPresent();
    }

    @Test
    void misspellingOfAnyKey_namesThatKeyOnItsLine() {
        List<String> wrong = new ArrayList<>();
        Random random = new Random(1);
        for (Key<?> key : ConfigKeys.all()) {
            String name = nameOf(key);
            for (String mistake : mistakes(name, random)) {
                String option = (key.source() == Key.Source.JVM_OPTION ? "-D" : "-Dzookeeper.") + mistake;
                // Without its namespace, an option can belong to any other code in the process.
                boolean isForeign = key.source() == Key.Source.JVM_OPTION
                        && (name.endsWith("." + mistake) || mistake.endsWith("." + name));
                for (String typed : isForeign ? List.of(mistake) : List.of(mistake, option)) {
                    ConfigCheck check = check(typed, valueOf(key));
                    ConfigLine line = lineOf(typed, check);
                    // Several keys can have the same last part, and the server suggests one of them.
                    boolean isNamed = ConfigKeys.all().stream()
                            .filter(other -> other.equals(key)
                                    || other.name().endsWith("." + mistake)
                                    || other.name().equals(mistake + "."))
                            .anyMatch(other -> line.meaning().contains(other.name()));
                    boolean mustRefuse = Boolean.TRUE.equals(key.protectiveState())
                            && key.defaultValue().equals(false)
                            && !base.containsKey(name);
                    if (!isNamed || check.toString().contains(SECRET) || (mustRefuse && check.exitCode() == 0)) {
                        wrong.add(name + " as " + typed + ": " + line.effect() + " " + line.meaning());
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void misspellingOfAnIgnoredKey_isOnlyAWarning() {
        List<String> wrong = new ArrayList<>();
        List<String> names = new ArrayList<>(IgnoredZooKeeperKeys.names());
        names.removeIf(name -> ConfigKeys.find(name) != null);
        for (String name : names) {
            for (String typed : List.of(
                    name.toUpperCase(Locale.ROOT), name.substring(1), "ZOO_" + name.replace('.', '_'), "z" + name)) {
                ConfigLine line = lineOf(typed, check(typed, "1"));
                if (line.effect() != Effect.IGNORED && !isRealKey(typed)) {
                    wrong.add(line.toString());
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void correctSetting_getsNoAdvice() {
        List<ConfigLine> lines = new ArrayList<>();
        for (Key<?> key : ConfigKeys.all()) {
            for (String typed : spellings(key)) {
                lines.add(lineOf(typed, check(typed, valueOf(key))));
            }
        }
        for (String name : System.getProperties().stringPropertyNames()) {
            lines.add(lineOf("-D" + name, check("-D" + name, "1")));
        }
        assertThat(lines)
                .filteredOn(line -> line.effect() != Effect.USED)
                .noneMatch(line -> ADVICE.matcher(line.meaning()).find());
    }

    @ParameterizedTest
    @CsvSource({
        "hbase.zookeeper.property.clientPort, 1, clientPort",
        "groups.2, 1, group.N",
        "server4, a:1:2, server.N",
        "-DsnapCount, 5, -Dzookeeper.snapCount",
        "-Dzookeper.snapCount, 5, zookeeper.snapCount",
        "-Dmatriarch.snapCount, 5, zookeeper.snapCount",
        "-Dzookeeper.ssl.keystore.password, 5, zookeeper.ssl.keyStore.password"
    })
    void otherMistake_isNamed(String typed, String value, String expected) {
        assertThat(lineOf(typed, check(typed, value)).meaning()).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"#a1", "a#1", "a #1", "a ; 1"})
    void passwordAndPath_keepTheirMeaning(String text) throws IOException {
        Path store = Files.writeString(dir.resolve(text + ".p12"), "");
        base.put("ssl.quorum.keyStore.location", store.toString());

        ServerConfig config =
                check("ssl.quorum.keyStore.password", text + SECRET).config().orElseThrow();

        assertThat(config.quorumTls().orElseThrow().keyStore().password()).isEqualTo(text + SECRET);
        assertThat(config.quorumTls().orElseThrow().keyStore().location()).isEqualTo(store);
        assertThat(config.warnings()).hasSize(text.contains(" ") ? 1 : 0).noneMatch(line -> line.contains(SECRET));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "server.2 | 127.0.0.2:2888:3888 ; 127.0.0.2:2181",
                "server.2 | 127.0.0.2:2888:3888 ;2181",
                "matriarch.quorum.allowedSubjects | CN=a ; CN=b"
            })
    void separator_isNotAComment(String key, String value) {
        assertThat(lineOf(key, check(key, value)).meaning()).doesNotContain("comment");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "4lw.commands.whitelist | srvr, ruok # never wchc, wchp | 2",
                "4lw.commands.whitelist | srvr # or, * | 2",
                "4lw.commands.whitelist | srvr, ruok # for probes, only | 0",
                "4lw.commands.whitelist | * # such as ruok, dump | 0",
                "4lw.commands.whitelist | mntr, ruok # ruok, mntr | 0",
                "ssl.enabledProtocols | TLSv1.3, # not TLSv1, TLSv1.1 | 2"
            })
    void commentThatWouldExtendAList_isRefused(String key, String value, int exitCode) {
        assertThat(check(key, value).exitCode()).isEqualTo(exitCode);
    }

    @Test
    void dynamicFile_isNamedWithItsLine() throws IOException {
        Path members = Files.writeString(
                dir.resolve("members"), "server.1=a:1:2\nserver.2=b:1:2 # old\nsever.3=c:1:2\nserver.4=d:1:2\n");
        base.keySet().removeIf(ConfigKeys::isMembership);

        assertThat(check("dynamicConfigFile", members.toString()).lines())
                .filteredOn(line -> line.effect() == Effect.REFUSED)
                .allMatch(line -> members.toString().equals(line.file()))
                .satisfiesExactly(
                        line -> assertThat(line.number() + ": " + line.meaning())
                                .isEqualTo("2: " + TrailingComment.ADVICE),
                        line -> assertThat(line.number() + ": " + line.meaning())
                                .contains("3: ", "only server."));
    }

    @Test
    void undecodablePasswordFile_isNamedWithTheCause() throws IOException {
        Path file = Files.writeString(dir.resolve("password"), SECRET, StandardCharsets.UTF_16LE);
        String key = "ssl.keyStore.passwordPath";

        assertThat(lineOf(key, check(key, file.toString())).meaning())
                .contains("UTF-16")
                .doesNotContain(SECRET);
    }

    /** Returns the mistakes that are not themselves real keys. */
    private static Set<String> mistakes(String name, Random random) {
        int at = random.nextInt(name.replaceFirst("\\.1$", "").length() - 1);
        String words = name.replaceAll("([a-z])([A-Z])", "$1.$2");
        Set<String> mistakes = new LinkedHashSet<>(List.of(
                name.toLowerCase(Locale.ROOT),
                name.toUpperCase(Locale.ROOT),
                name.substring(0, at) + name.substring(at + 1),
                name.substring(0, at) + name.charAt(at) + name.substring(at),
                name.substring(0, at) + name.charAt(at + 1) + name.charAt(at) + name.substring(at + 2),
                words.replace('.', '-').toLowerCase(Locale.ROOT),
                "ZOO_" + words.replace('.', '_').toUpperCase(Locale.ROOT),
                "zookeeper." + name,
                "cluster." + name,
                name.endsWith(".1") ? name : name.substring(name.indexOf('.') + 1)));
        mistakes.removeIf(TypedSettingsTest::isRealKey);
        return mistakes;
    }

    private static boolean isRealKey(String name) {
        return ConfigKeys.find(name) != null || IgnoredZooKeeperKeys.names().contains(name);
    }

    private static String nameOf(Key<?> key) {
        return key.isPrefix() ? key + "1" : key.name();
    }

    /** Returns the key as it is written in the file and, with -D, as a JVM option, where it has an effect. */
    private static List<String> spellings(Key<?> key) {
        String name = nameOf(key);
        return switch (key.source()) {
            case FILE, MEMBERSHIP -> List.of(name);
            case FILE_OR_PROPERTY -> List.of(name, "-Dzookeeper." + name);
            case JVM_OPTION -> List.of("-D" + name);
            case ANY -> List.of(name, "-Dzookeeper." + name, "-D" + name);
        };
    }

    private String valueOf(Key<?> key) {
        Object usual = key.protectiveState() == null ? key.defaultValue() : key.protectiveState();
        if (key.isSecret()) {
            return "super:" + SECRET;
        } else if (key.name().endsWith("passwordPath")) {
            return dir.resolve("password").toString();
        } else if (usual instanceof Boolean isOn) {
            return key.isYesNo() ? (isOn ? "yes" : "no") : isOn.toString();
        }
        return base.getOrDefault(nameOf(key), usual instanceof Number ? usual.toString() : "text");
    }

    /** Checks the ensemble with one more setting, which is the first line of the file or a JVM option. */
    private ConfigCheck check(String typed, String value) {
        boolean isOption = typed.startsWith("-D");
        StringBuilder text = new StringBuilder(isOption ? "" : typed + "=" + value + "\n");
        base.forEach((key, usual) -> {
            if (!typed.equals(key) && !typed.equals("-Dzookeeper." + key)) {
                text.append(key + "=" + usual + "\n");
            }
        });
        Map<String, String> options = isOption ? Map.of(typed.substring(2), value) : Map.of();
        Path file = dir.resolve("zoo.cfg");
        return new ConfigReader(file, options::get)
                .withOptions(options.keySet())
                .withFiles(Map.of(file, text.toString()))
                .check();
    }

    private ConfigLine lineOf(String typed, ConfigCheck check) {
        Stream<ConfigLine> lines = typed.startsWith("-D")
                ? check.options().stream()
                : check.lines().stream()
                        .filter(line -> line.number() == 1
                                && dir.resolve("zoo.cfg").toString().equals(line.file()));
        return lines.findFirst().orElse(new ConfigLine(null, 0, typed, "", Effect.IGNORED, "no report"));
    }
}
