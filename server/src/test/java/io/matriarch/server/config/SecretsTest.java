package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes secret settings with generated mistakes, and searches everything that a start, a check or the admin port shows. */
class SecretsTest {
    private static final String SECRET = "qJ7hidden";

    private static final List<String> OTHERS = List.of(
            "clientPort=2181",
            "clientPortAddress=127.0.0.1",
            "secureClientPort=2281",
            "tickTime=2000",
            "initLimit=10",
            "syncLimit=5",
            "server.1=127.0.0.1:2888:3888",
            "server.2=127.0.0.1:2889:3889",
            "group.1=1:2",
            "sslQuorum=true",
            "audit.enable=true",
            "4lw.commands.whitelist=srvr, mntr",
            "dataLogDir=/no/logs",
            "ssl.keyStore.location=DIR/a.p12",
            "ssl.trustStore.location=/no/t",
            "ssl.keyStore.type=JKS",
            "enforce.auth.enabled=true",
            "enforce.auth.schemes=digest",
            "authProvider.1=a.B",
            "flushDelay=5",
            "my.plugin=on",
            "console.enabled=true");

    /** Each has the key and then the value as its arguments. */
    private static final List<String> LINES = List.of(
            "%s=%s",
            "%s: %s",
            "%s %s",
            "%s%s",
            "%s-%s",
            "%s\u00a0%s",
            "%s\uff1d%s",
            "%s==%s",
            "%s=\n%s",
            "%s\n=%s",
            "%s=a\n%s",
            "%s=a\n%s b",
            "%s=%s\\u12",
            "%s=%s # new",
            "%s=%s\\",
            "%s=%s audit.enable=true",
            "\"%s\": \"%s\",",
            "'%s=%s'",
            "export %s=%s",
            "- %s=%s",
            "-Dzookeeper.%s=%s",
            "zookeeper.%s=%s",
            "\ufeff%s=%s",
            ";%s=%s",
            "// %s=%s",
            "#%s=%s",
            "%sPath=%s",
            "%sPath=/%s");

    /** The ways in which a setting becomes part of the line above. */
    private static final List<String> JOINS = List.of("", " ", ",", "\\\n", " # ");

    @TempDir
    Path dir;

    @Test
    void aJoinedSecretIsCutOffAlsoUnderAWrongKey() {
        for (String key : List.of(
                "ssl.keyStore.pass",
                "ssl.keyStorePass",
                "ssl.keyStore.passphrase",
                "ssl.keyStore.secret",
                "ssl.keyStore.passwd",
                "ssl.keyStore.passwordPath",
                "matriarch.session.secretFile")) {
            assertThat(Secrets.parseable("tickTime", "2000" + key + "=" + SECRET))
                    .doesNotContain(SECRET);
        }
        assertThat(Secrets.parseable("tickTime", "2000 ssl.keyStore.pass: " + SECRET))
                .doesNotContain(SECRET);
    }

    @Test
    @VerifyTier
    void noMistakeDisclosesASecret() throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Files.writeString(dir.resolve("a.p12"), "");
        List<String> keys =
                ConfigKeys.all().stream().filter(Key::isSecret).map(Key::name).toList();
        Random random = new Random(1);
        for (int round = 0; round < 600; round++) {
            String key = pick(keys, random);
            String value = pick(List.of("", "super:", "a ", "#"), random)
                    + SECRET
                    + pick(List.of("", "==", "/x", ".y=z"), random);
            String other = pick(OTHERS, random).replace("DIR", dir.toString());
            String[] option = other.split("=");
            Map<String, String> options = new HashMap<>();
            String line = "";
            switch (random.nextInt(6)) {
                case 0, 1 -> line = pick(LINES, random).formatted(key, value);
                case 2 -> line = misspelled(key, random) + pick(List.of("=", ":", " "), random) + value;
                case 3 ->
                    line = other + pick(JOINS, random) + key + pick(List.of("=", " = ", ": ", " "), random) + value;
                case 4 -> options.put("zookeeper." + option[0], option[1] + " -Dzookeeper." + key + "=" + value);
                default ->
                    options.putAll(Map.of(
                            "zookeeper." + misspelled(key, random), value, "zookeeper." + key + ":" + SECRET, ""));
            }
            String text = OTHERS.stream()
                    .filter(each -> random.nextBoolean())
                    .collect(Collectors.joining("\n", "dataDir=DIR\n", "\n"));

            assertThat(shown(text.replace("DIR", dir.toString()) + line + "\n", options))
                    .as("round %d: %s %s", round, line, options)
                    .doesNotContainIgnoringCase(SECRET);
        }
    }

    @Test
    void secretInsideAnotherValue_isRefused() throws IOException {
        assertThat(shown("dataDir=" + dir + "\nensembleAuthName=east\\\nssl.keyStore.password=" + SECRET, Map.of()))
                .contains("zoo.cfg:2: ensembleAuthName=", "own line");
    }

    @Test
    void namesThatResembleSecrets_areShown() {
        assertThat(Secrets.shownFile("server.1=password:1:2\nssl.keyStore.passwordPath=/etc/zk/keystore.password\n"))
                .contains("=password:1:2\n", "=/etc/zk/keystore.password\n");
    }

    private String shown(String text, Map<String, String> options) throws IOException {
        Path file = Files.writeString(dir.resolve("zoo.cfg"), text);
        List<Object> shown = new ArrayList<>(List.of(Secrets.shownFile(text)));
        ConfigCheck check = new ConfigReader(file, options::get)
                .withOptions(options.keySet())
                .check((id, errors) -> shown.add(errors));
        shown.addAll(List.of(check.lines(), check.options(), check.defaults(), check.problems(), check.warnings()));
        try {
            shown.add(new ConfigReader(file, options::get)
                    .withOptions(options.keySet())
                    .read()
                    .warnings());
        } catch (ConfigException refusal) {
            shown.add(refusal.problems());
        }
        return shown.toString();
    }

    private static String misspelled(String key, Random random) {
        int at = random.nextInt(key.length() - 1);
        return key.substring(0, at) + pick(List.of("", "x", "_", "X"), random) + key.substring(at + random.nextInt(3));
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
