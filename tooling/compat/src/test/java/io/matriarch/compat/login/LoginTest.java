package io.matriarch.compat.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.junit.VerifyTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link LoginScript} comes to the same on our server as on Apache's, however they are configured. */
@Timeout(180)
@VerifyTier
class LoginTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Path FILES = Path.of("target", "compat", "LoginTest-files");

    /** How a server is configured. */
    enum Setup {
        NOTHING,
        PASSWORDS,
        FAILED_ONES_STAY,
        SASL_REQUIRED,
        ONE_OF_TWO_REQUIRED,
        DIGEST_REQUIRED,
        WITHOUT_DIGEST;

        EnsembleOptions of(EnsembleOptions options) {
            EnsembleOptions known = this == NOTHING ? options : Passwords.knownTo(options, FILES);
            return switch (this) {
                case NOTHING -> known;
                case PASSWORDS ->
                    known.withSetting("SASLAuthenticationProvider.superPassword", "secret of super")
                            .withSetting("superUser.1", "root")
                            .withSetting("letAnySaslUserDoX", "anybody")
                            .withSetting("kerberos.removeRealmFromPrincipal", "true")
                            .withSetting(
                                    "authProvider.7", "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider")
                            .withSetting("ensembleAuthName", "north, east");
                case FAILED_ONES_STAY ->
                    known.withSetting("allowSaslFailedClients", "true")
                            .withSetting("DigestAuthenticationProvider.digestAlg", "SHA-256");
                case SASL_REQUIRED ->
                    known.withSetting("allowSaslFailedClients", "true")
                            .withSetting("sessionRequireClientSASLAuth", "true");
                case ONE_OF_TWO_REQUIRED -> required(known, "digest, sasl");
                case DIGEST_REQUIRED -> required(known, "digest");
                case WITHOUT_DIGEST ->
                    required(known, "ip").withSetting("DigestAuthenticationProvider.enabled", "false");
            };
        }

        private static EnsembleOptions required(EnsembleOptions options, String schemes) {
            return options.withSetting("enforce.auth.enabled", "true").withSetting("enforce.auth.schemes", schemes);
        }
    }

    @ParameterizedTest
    @EnumSource
    void bothServersAnswerAlike(Setup setup) throws Exception {
        List<String> expected = play(setup.name(), setup, Flavor.APACHE);
        Files.write(Files.createDirectories(FILES).resolve(setup + ".txt"), expected);
        assertThat(LoginScript.differences(expected, play(setup.name(), setup, Servers.underTest())))
                .isEmpty();
    }

    /** Who a client is goes with its writes to the leader, and is judged there, whichever kind leads. */
    @Test
    void mixedEnsemblesAnswerAlike() throws Exception {
        List<String> expected = play("alone", Setup.PASSWORDS, Flavor.APACHE);
        List<Flavor> apacheLeads = List.of(Servers.underTest(), Servers.underTest(), Flavor.APACHE);
        List<Flavor> matriarchLeads = List.of(Flavor.APACHE, Flavor.APACHE, Servers.underTest());
        for (List<Flavor> flavors : List.of(apacheLeads, matriarchLeads)) {
            try (EnsembleProcess mixed = SERVERS.create(flavors.get(2) + "-leads", flavors, Setup.PASSWORDS::of)) {
                mixed.startAll(Clients.SERVING_BOUND);
                ServerProcess follower = mixed.server(1).equals(mixed.leader()) ? mixed.server(2) : mixed.server(1);
                assertThat(LoginScript.differences(
                                expected, LoginScript.ofPasswords().play(follower.clientAddress())))
                        .as("with %s", mixed.leader())
                        .isEmpty();
            }
        }
    }

    /** @param name of the server's directory, which must be new: the script begins with an empty tree */
    private static List<String> play(String name, Setup setup, Flavor flavor) throws Exception {
        EnsembleProcess alone = SERVERS.start(name + "-" + flavor, List.of(flavor), setup::of);
        try {
            return LoginScript.ofPasswords().play(alone.server(1).clientAddress());
        } finally {
            alone.close();
        }
    }
}
