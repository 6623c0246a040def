package io.matriarch.compat.login;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.kerberos.KerberosRealm;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.Request;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Clients with tickets of Kerberos come in to our server as to Apache's, and are called the same (SURFACE-8.2). */
@Timeout(180)
@VerifyTier
class KerberosLoginTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Path FILES = Path.of("target", "compat", "KerberosLoginTest-files");

    private static KerberosRealm realm;

    @BeforeAll
    static void startKdc() throws Exception {
        realm = new KerberosRealm(FILES, "zookeeper/127.0.0.1", "other/127.0.0.1", "ann", "svc/host.example");
        realm.writeJaas("jaas.conf", realm.section("Server", "zookeeper/127.0.0.1"));
        realm.makeDefault();
    }

    @AfterAll
    static void stopKdc() throws Exception {
        realm.close();
    }

    /** Goes through a whole login with the ticket of {@code subject} for {@code service}. */
    private static String login(LoginConnection client, Subject subject, String service) throws Exception {
        return Subject.callAs(subject, () -> {
            SaslClient mechanism =
                    Sasl.createSaslClient(new String[] {"GSSAPI"}, null, service, "127.0.0.1", Map.of(), null);
            return client.login(mechanism);
        });
    }

    private static LoginScript script() throws Exception {
        Subject ann = realm.login("ann");
        Subject service = realm.login("svc/host.example");
        return LoginScript.empty()
                .step("ann", c -> login(c, ann, "zookeeper") + LoginScript.whoIs(c))
                .step("a service", c -> login(c, service, "zookeeper") + LoginScript.whoIs(c))
                .step("a ticket for another service", c -> login(c, ann, "other") + LoginScript.whoIs(c))
                .step("nonsense for a ticket", c -> c.token("hello") + LoginScript.whoIs(c))
                .step(
                        "a znode of ann",
                        c -> login(c, ann, "zookeeper")
                                + c.ask(LoginScript.create("/ann", List.of(new Acl(31, new Id("auth", "")))))
                                + c.ask(new Request.GetAcl("/ann")))
                .step(
                        "what the service may read",
                        c -> login(c, service, "zookeeper") + c.ask(new Request.GetChildren("/ann", false, false)));
    }

    private static void assertAlike(String name, UnaryOperator<EnsembleOptions> settings) throws Exception {
        List<String> expected = play(name + "-apache", Flavor.APACHE, settings);
        Files.write(FILES.resolve(name + ".txt"), expected);
        assertThat(expected.get(0)).contains("scheme=sasl");
        assertThat(LoginScript.differences(expected, play(name + "-ours", Servers.underTest(), settings)))
                .isEmpty();
    }

    private static List<String> play(String name, Flavor flavor, UnaryOperator<EnsembleOptions> settings)
            throws Exception {
        try (EnsembleProcess alone = start(name, flavor, settings)) {
            return script().play(alone.server(1).clientAddress());
        }
    }

    private static EnsembleProcess start(String name, Flavor flavor, UnaryOperator<EnsembleOptions> settings) {
        EnsembleProcess alone = SERVERS.start(
                name,
                List.of(flavor),
                options -> settings.apply(
                        realm.knownTo(options, "jaas.conf").withSetting("authProvider.sasl", Passwords.SASL)));
        return alone;
    }

    /** One line says who, what and what to do; the next such line comes a minute later. */
    @Test
    void refusalsAreNamed() throws Exception {
        Subject ann = realm.login("ann");
        LoginScript wrong = LoginScript.empty().step("another service", c -> login(c, ann, "other"));
        try (EnsembleProcess matriarch = start("refusals", Servers.underTest(), options -> options)) {
            wrong.play(matriarch.server(1).clientAddress());
            wrong.play(matriarch.server(1).clientAddress());
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() -> assertThat(
                                    Files.readString(matriarch.server(1).log()))
                            .containsOnlyOnce("a client at 127.0.0.1 did not prove who it is: ")
                            .contains("the ticket is for a principal that is not in this server's keytab"));
        }
    }

    @Test
    void principalsAreKnownByTheirWholeName() throws Exception {
        assertAlike("plain", options -> options.withSetting("superUser", "svc/host.example@EXAMPLE.COM"));
    }

    @Test
    void principalsAreKnownByWhatTheRulesLeave() throws Exception {
        assertAlike(
                "short",
                options -> options.withSetting("kerberos.removeHostFromPrincipal", "true")
                        .withSetting("kerberos.removeRealmFromPrincipal", "true")
                        .withSetting("security.auth_to_local", "RULE:[2:$1](svc)s/svc/robot/ DEFAULT"));
    }

    /** Deviation: Apache's server asks the KDC when it starts, and again before its ticket ends. */
    @Test
    void ourServerNeedsNoKdc_forClientsThatHaveTickets() throws Exception {
        KerberosRealm lost = new KerberosRealm(FILES.resolve("lost"), "zookeeper/127.0.0.1", "ann");
        lost.writeJaas("jaas.conf", lost.section("Server", "zookeeper/127.0.0.1"));
        lost.makeDefault();
        Subject ann = lost.login("ann");
        LoginScript first = LoginScript.empty().step("ann", c -> login(c, ann, "zookeeper"));
        try (EnsembleProcess matriarch =
                start("lost", Servers.underTest(), options -> lost.knownTo(options, "jaas.conf"))) {
            List<String> before = first.play(matriarch.server(1).clientAddress());
            assertThat(before).first().asString().endsWith("complete");
            lost.stopKdc();
            matriarch.server(1).kill();
            matriarch.startAll(Clients.SERVING_BOUND);
            assertThat(first.play(matriarch.server(1).clientAddress())).isEqualTo(before);
        } finally {
            realm.makeDefault();
        }
    }
}
