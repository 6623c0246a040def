package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.InputMutator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spoiled configurations are read or refused with a reason, and no password is quoted. Lines with paths and hosts of others are not among them. */
@VerifyTier
class GeneratedConfigTest {
    private static final String PASSWORD = "qJ7-hidden";
    private static final Pattern LABEL_AND_PASSWORD =
            Pattern.compile("((?:superDigest|[^\\\\\r]\nDigest[^=:\\s\\\\]*)=[^\r\n]*?)?" + PASSWORD);

    private static final String JAAS = """
            Server {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_ann="%1$s"
              user_zoe="%1$s";
            };
            QuorumServer {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              user_quorum="%1$s";
            };
            QuorumLearner {
              org.apache.zookeeper.server.auth.DigestLoginModule required
              username="quorum"
              password="%1$s";
            };
            """.formatted(PASSWORD);

    private static final List<String> LINES = List.of(
            "clientPort=2181",
            "clientPortAddress=127.0.0.1",
            "tickTime=2000",
            "initLimit=10",
            "syncLimit=5",
            "server.1=127.0.0.1:2888:3888:participant;2181",
            "server.2=[::1]:2888:3888:observer;127.0.0.1:2181",
            "server.3=127.0.0.1:2888:3888|127.0.0.1:2889:3889",
            "multiAddress.enabled=true",
            "group.1=1:2:3",
            "weight.1=2",
            "minSessionTimeout=4000",
            "maxSessionTimeout=40000",
            "snapCount=100000",
            "snapshotSizeFactor=0.33",
            "4lw.commands.whitelist=srvr, mntr",
            "globalOutstandingLimit=1000",
            "connection_throttle_tokens=100",
            "connection_throttle_weight_enabled=true",
            "admin.serverPort=8080",
            "DigestAuthenticationProvider.superDigest=super:" + PASSWORD,
            "matriarch.leader.priority=7",
            "localSessionsEnabled=true",
            "# a comment with a \\u0041 and a backslash \\",
            "extendedTypesEnabled : true");

    @TempDir
    Path dir;

    private Path file;

    @BeforeEach
    void makeDirectory() throws IOException {
        file = dir.resolve("zoo.cfg");
        Files.writeString(dir.resolve("myid"), "1");
    }

    @AfterEach
    void forgetJaas() {
        System.clearProperty(JaasFile.OPTION);
        Configuration.setConfiguration(null);
    }

    private static List<byte[]> bytes(List<String> texts) {
        return texts.stream()
                .map(text -> (text + "\n").getBytes(StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void zooCfg() throws Exception {
        List<byte[]> lines = bytes(LINES);
        InputMutator.tryAll(spoiler -> {
            List<byte[]> parts = new ArrayList<>();
            for (byte[] line : lines) {
                if (spoiler.hits(0.5)) {
                    parts.add(spoiler.hits(0.8) ? line : spoiler.spoiled(lines));
                }
            }
            parts.add(("\ndataDir=" + dir + "\n").getBytes(StandardCharsets.UTF_8));
            Files.write(file, withoutUnlabelledPasswords(InputMutator.joined(parts.toArray(byte[][]::new))));
            read(Map.of());
        });
    }

    /** Nothing identifies a password that has lost both its key and its own line. */
    private static byte[] withoutUnlabelledPasswords(byte[] config) {
        return LABEL_AND_PASSWORD
                .matcher(new String(config, StandardCharsets.ISO_8859_1))
                .replaceAll(found -> found.group(1) == null ? "text" : "$0")
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void secretThatIsJoinedToThePreviousLine_isNotShown() throws Exception {
        for (String line : LINES) {
            for (String key : List.of("DigestAuthenticationProvider.superDigest", "ssl.keyStore.password")) {
                // A joined address would be resolved as a host name.
                if (!line.startsWith("clientPortAddress") && !line.startsWith("server.")) {
                    Files.write(file, List.of("dataDir=" + dir, line + key + "=" + PASSWORD));
                    read(Map.of());
                }
            }
        }
    }

    @Test
    void secretThatIsJoinedToOneLine_isNotShownInTheMessageAboutAnother() throws Exception {
        // The colon keeps a joined address from being resolved as a host name.
        String secret = "DigestAuthenticationProvider.superDigest=super:two words " + PASSWORD;
        List<String> own = List.of("dataDir=" + dir, "clientPort=2181", "clientPortAddress=127.0.0.1");
        for (String joined : own) {
            for (List<String> others : List.of(List.<String>of(), LINES)) {
                List<String> lines = new ArrayList<>(others);
                lines.addAll(own);
                lines.add(joined + secret);
                Files.write(file, lines);
                read(Map.of());
            }
        }
    }

    @Test
    void jaasFile() throws Exception {
        Path jaas = dir.resolve("jaas.conf");
        Files.write(
                file,
                List.of(
                        "dataDir=" + dir,
                        "initLimit=10",
                        "syncLimit=5",
                        "server.1=127.0.0.1:2888:3888;2181",
                        "server.2=127.0.0.1:2889:3889",
                        "quorum.auth.enableSasl=true",
                        "quorum.auth.learnerRequireSasl=true",
                        "quorum.auth.serverRequireSasl=true"));
        System.setProperty(JaasFile.OPTION, jaas.toString());
        InputMutator.tryAll(spoiler -> {
            Files.write(jaas, spoiler.spoiled(List.of(JAAS.getBytes(StandardCharsets.UTF_8))));
            Configuration.setConfiguration(null);
            read(Map.of(JaasFile.OPTION, jaas.toString()));
        });
    }

    /** Nothing but a {@link ConfigException} may come of it. */
    private void read(Map<String, String> options) {
        String told;
        try {
            told = String.join("\n", new ConfigReader(file, options::get).read().warnings());
        } catch (ConfigException refused) {
            told = refused.getMessage();
            assertThat(told).isNotBlank();
        }
        assertThat(told).doesNotContain(PASSWORD);
        ConfigCheck check = new ConfigReader(file, options::get).check();
        assertThat(List.of(check.lines(), check.defaults(), check.problems(), check.warnings())
                        .toString())
                .doesNotContain(PASSWORD);
    }
}
