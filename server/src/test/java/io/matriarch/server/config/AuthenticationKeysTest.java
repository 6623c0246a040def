package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.server.auth.AuthenticationScheme;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What zoo.cfg and the JAAS file say of how clients authenticate, and who must (SURFACE-8, CLIENT-11.7). */
class AuthenticationKeysTest {
    private static final String APACHE = "org.apache.zookeeper.server.auth.";
    private static final String SASL = "authProvider.sasl=" + APACHE + "SASLAuthenticationProvider\n";
    private static final String USERS =
            "Server { a.DigestLoginModule required user_ann=\"secret\" user_super=\"old\"; };";

    @TempDir
    private Path dir;

    /** One that is written as it should be. */
    public static final class Tokens implements AuthenticationScheme {
        @Override
        public String name() {
            return "token";
        }

        @Override
        public @Nullable String identify(byte[] proof, String address) {
            return proof.length == 0 ? null : "bearer";
        }
    }

    @AfterEach
    void forgetTheFile() {
        System.clearProperty(JaasFile.OPTION);
        Configuration.setConfiguration(null);
    }

    private ServerConfig read(String jaas, String lines) throws IOException {
        Path users = Files.writeString(dir.resolve("jaas.conf"), jaas);
        System.setProperty(JaasFile.OPTION, users.toString());
        Configuration.setConfiguration(null);
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nclientPort=0\n" + lines);
        return new ConfigReader(file, Map.of(JaasFile.OPTION, users.toString())::get).read();
    }

    private void assertRefused(String jaas, String lines, String... why) {
        assertThatThrownBy(() -> read(jaas, lines)).hasMessageContainingAll(why);
    }

    @Test
    void sectionOfTheJaasFile_letsClientsLogIn() throws IOException {
        assertThat(read("", "").clientAccess().sasl()).isNull();
        assertThat(read("QuorumServer { a.b.C required; };", SASL)
                        .clientAccess()
                        .sasl())
                .isNull();
        ClientSasl sasl = read(USERS, "superUser=ann\nsuperUser.7=bob\nSASLAuthenticationProvider.superPassword=new\n")
                .clientAccess()
                .sasl();
        assertThat(sasl.superUsers()).containsExactlyInAnyOrder("ann", "bob");
        assertThat(sasl.acceptor()).isEqualTo(new QuorumSasl.Passwords(Map.of("ann", "secret", "super", "new")));
        assertThat(sasl).asString().doesNotContain("secret");
        assertThat(read("Clients { a.b.C required user_ann=\"x\"; };", "sasl.serverconfig=Clients\n")
                        .clientAccess()
                        .sasl())
                .isNotNull();
        assertRefused("Server {", "", "cannot be read");
        assertRefused("", "sasl.serverconfig=Clients\n", "section Clients is missing");
        assertRefused(USERS, "security.auth_to_local=default\n", "security.auth_to_local", "is not a valid rule");
    }

    /** Such as that of an installation that is to move. */
    @Test
    void jaasFileOfAnotherProcess_isReadToo() throws IOException {
        Path users = Files.writeString(dir.resolve("other.conf"), USERS);
        Path file = Files.writeString(dir.resolve("zoo.cfg"), "dataDir=" + dir + "\nclientPort=0\n");
        Map<String, String> options = Map.of(JaasFile.OPTION, users.toString());
        assertThat(new ConfigReader(file, options::get).read().clientAccess().sasl())
                .isNotNull();
        Map<String, String> missing =
                Map.of(JaasFile.OPTION, dir.resolve("missing").toString());
        assertThatThrownBy(() -> new ConfigReader(file, missing::get).read())
                .hasMessageContainingAll("missing", "cannot be read");
    }

    @Test
    void providersAddSchemes() throws IOException {
        assertThat(read("", "").znodes().schemes().has("sasl")).isFalse();
        assertThat(read("", SASL).znodes().schemes().has("sasl")).isTrue();
        assertThat(read("", "DigestAuthenticationProvider.enabled=false\n")
                        .znodes()
                        .schemes()
                        .has("digest"))
                .isFalse();
        ServerConfig own = read("", "authProvider.1=" + Tokens.class.getName() + "\n");
        assertThat(own.znodes().schemes().has("token")).isTrue();
        assertThat(own.clientAccess().rules().verifiedByHost()).containsExactly("token");
    }

    @Test
    void classesForApachesServer_areRefusedWithTheWayOut() {
        assertRefused("", "authProvider.1=com.example.Missing\n", "authProvider.1", "class not found");
        assertRefused("", "authProvider.1=java.lang.String\n", "AuthenticationScheme");
        assertRefused(
                "",
                "authProvider.1=" + Tokens.class.getName() + "\nauthProvider.2=" + Tokens.class.getName() + "\n",
                "token is already registered");
    }

    @Test
    void dutyToAuthenticate_needsASchemeThatWorks() throws IOException {
        String enforced = "enforce.auth.enabled=true\n";
        assertThat(read("", "enforce.auth.schemes=digest\n")
                        .clientAccess()
                        .rules()
                        .required())
                .isEmpty();
        assertThat(read("", enforced + "enforce.auth.schemes=digest, ip\n")
                        .clientAccess()
                        .rules()
                        .required())
                .containsExactlyInAnyOrder("digest", "ip");
        assertThat(read(USERS, SASL + "sessionRequireClientSASLAuth=true\n")
                        .clientAccess()
                        .rules()
                        .required())
                .containsExactly("sasl");
        assertRefused("", enforced, "requires enforce.auth.schemes");
        assertRefused("", enforced + "enforce.auth.schemes=digest,kerberos\n", "with kerberos");
        assertRefused(USERS, "sessionRequireClientSASLAuth=true\n", "add authProvider.sasl=");
        assertRefused("", SASL + "sessionRequireClientSASLAuth=true\n", "a Server section");
        assertRefused("", "enforce.auth.enabled=yes\n", "must be true or false");
    }

    @Test
    void digestOfPasswords_mustBeOneThatJavaHas() throws IOException {
        assertThat(read("", "DigestAuthenticationProvider.digestAlg=SHA-512\n")
                        .clientAccess()
                        .rules()
                        .digestAlgorithm())
                .isEqualTo("SHA-512");
        assertRefused("", "DigestAuthenticationProvider.digestAlg=SHA9\n", "does not support that digest");
    }
}
