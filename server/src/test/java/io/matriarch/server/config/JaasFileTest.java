package io.matriarch.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which users a server reads from JAAS files, in the forms in which people save them. */
class JaasFileTest {
    private static final String FILE =
            "Server {\n  a.DigestLoginModule required\n  user_ann=\"hunter€2\"\n  user_bob=\"b\";\n};\n";
    private static final QuorumSasl.Passwords USERS = new QuorumSasl.Passwords(Map.of("ann", "hunter€2", "bob", "b"));

    @TempDir
    Path dir;

    @Test
    void usersOfAllModulesCount() throws IOException {
        ServerConfig config = read(
                "Server { a.B required user_bob=old; a.B required user_ann=\"hunter€2\"; a.B optional user_bob=b; };");
        assertThat(config.clientAccess().sasl().acceptor()).isEqualTo(USERS);
        assertThat(config.warnings()).singleElement().asString().contains("user_bob twice");
    }

    @Test
    void savedFormsGiveTheSameUsers() throws IOException {
        for (String text : List.of(
                FILE.replace("\n", "\r\n"),
                FILE.replace('\n', '\r'),
                FILE.strip(),
                FILE + "\u001a",
                "// ü\n/* */" + FILE)) {
            assertThat(read(text).clientAccess().sasl().acceptor()).isEqualTo(USERS);
            assertThat(read(text).warnings()).isEmpty();
        }
        byte[] latin1 = ("// \u00fc\n" + FILE.replace("€", "\\\\")).getBytes(ISO_8859_1);
        assertThat(read(latin1, "", "").clientAccess().sasl()).isNotNull();
        assertThat(read(latin1, "", "").warnings()).isEmpty();
    }

    @Test
    void aFileWithAByteOrderMarkGivesTheSameUsers() throws IOException {
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            ServerConfig config = read(("\ufeff" + FILE).getBytes(charset), "", "");
            assertThat(config.clientAccess().sasl().acceptor()).isEqualTo(USERS);
            assertThat(config.warnings()).isEmpty();
        }
    }

    @Test
    void textThatTheJdkWouldMisread_isRefusedWithTheCause() {
        String marked = "\ufeff" + FILE;
        assertThatThrownBy(() -> read(FILE.getBytes(UTF_16LE), "", "")).hasMessageContaining("byte order mark");
        for (String text : List.of("Client { a.B required; };\n" + marked, FILE.replace("Server ", "Server\u00a0"))) {
            assertThatThrownBy(() -> read(text)).hasMessageContaining("invisible");
        }
    }

    @Test
    void propertyOfTheCheckedServer_isExpanded() throws IOException {
        Path jaas = Files.writeString(dir.resolve("jaas.conf"), FILE.replace("\"b\"", "\"${password.of.bob}\""));
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir);

        ConfigCheck check =
                ConfigCheck.of(file, Map.of(JaasFile.OPTION, jaas.toString(), "password.of.bob", "b"), Map.of());

        assertThat(check.config().orElseThrow().clientAccess().sasl().acceptor())
                .isEqualTo(USERS);
        assertThat(System.getProperty("password.of.bob")).isNull();
    }

    @Test
    void optionAcceptsTheFormsOfTheJvm() throws IOException {
        for (String prefix : List.of("=", "file:", "file://")) {
            assertThat(read(FILE.getBytes(UTF_8), prefix, "")
                            .clientAccess()
                            .sasl()
                            .acceptor())
                    .isEqualTo(USERS);
        }
    }

    @Test
    void syntaxErrorGivesTheLineAndNoPassword() {
        Map.of(
                        "# users\n" + FILE,
                        "line 1",
                        FILE.replace('"', '\''),
                        "line 3",
                        FILE.replace("2\"", "2\","),
                        "line 3",
                        FILE.replace("};", "}"),
                        "ends too early",
                        "Server { a.B user_hunter=b; };",
                        "control flag",
                        FILE.replace("user_ann=", "; user_ann "),
                        "semicolon",
                        FILE.replace("hunter€2", "${hunter}"),
                        "${property} is not set",
                        FILE + FILE,
                        "a section is repeated")
                .forEach((text, fact) -> assertThatThrownBy(() -> read(text))
                        .hasMessageContaining(fact)
                        .hasMessageNotContaining("hunter")
                        .hasMessageNotContaining("HUNTER"));
    }

    @Test
    void loginsAreNeverDisabledSilently() throws IOException {
        for (String name : List.of("server", "SERVER", "Servers", "Sevrer")) {
            assertThatThrownBy(() -> read(FILE.replace("Server", name)))
                    .hasMessageContainingAll(name, "rename it to Server");
        }
        Map<String, String> doubtful = Map.of(
                "",
                "no sections",
                "/* users\n" + FILE,
                "no sections",
                "Server { };",
                "no sections with a login module",
                FILE.replace("Server", "ZooKeeper"),
                "sasl.serverconfig=ZooKeeper",
                "Server { a.B required username=ann password=x; };",
                "no user_NAME",
                FILE.replace("user_bob", "User_bob"),
                "retype it as user_NAME",
                FILE.replace("user_bob", "\u200buser_bob"),
                "retype it as user_NAME",
                FILE.replace("user_bob", "alternate_bob"),
                "without user_bob",
                FILE.replace("};", "a.Krb5LoginModule required storeKey=true; };"),
                "uses Kerberos");
        for (Map.Entry<String, String> each : doubtful.entrySet()) {
            assertThat(read(each.getKey()).warnings())
                    .singleElement()
                    .asString()
                    .contains(each.getValue());
        }
        assertThat(read(FILE.replace('€', 'é').getBytes(ISO_8859_1), "", "").warnings())
                .singleElement()
                .asString()
                .contains("user_ann", "UTF-8");
        String others = "Client { a.B required username=a password=b; };" + FILE.replace("Server", "QuorumServer")
                + FILE.replace("Server", "KafkaServer");
        assertThat(read(others).warnings()).isEmpty();
        assertThat(read(
                                others.getBytes(UTF_8),
                                "",
                                "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider")
                        .warnings())
                .singleElement()
                .asString()
                .contains("authProvider.1", "no client can log in");
    }

    private ServerConfig read(String text) throws IOException {
        return read(text.getBytes(UTF_8), "", "");
    }

    private ServerConfig read(byte[] content, String prefix, String lines) throws IOException {
        Path jaas = Files.write(dir.resolve("jaas.conf"), content);
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nclientPort=0\n" + lines);
        return new ConfigReader(file, Map.of(JaasFile.OPTION, prefix + jaas)::get).read();
    }
}
