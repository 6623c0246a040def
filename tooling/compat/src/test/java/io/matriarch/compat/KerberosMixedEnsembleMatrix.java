package io.matriarch.compat;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.kerberos.KerberosRealm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Ours and Apache's servers in one ensemble that lets nobody in without a ticket of Kerberos (ELECTION-1.10, ZAB-2.3). */
@Timeout(300)
class KerberosMixedEnsembleMatrix {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static final Duration BOUND = Duration.ofMinutes(2);

    private static KerberosRealm realm;

    @BeforeAll
    static void startKdc() throws Exception {
        realm = new KerberosRealm(
                Path.of("target", "compat", "KerberosMixedEnsembleMatrix-keys"),
                "zkquorum/127.0.0.1",
                "zkquorum/elsewhere.example");
        String server = realm.section("QuorumServer", "zkquorum/127.0.0.1");
        realm.writeJaas("jaas.conf", server, realm.section("QuorumLearner", "zkquorum/127.0.0.1"));
        realm.writeJaas("elsewhere.conf", server, realm.section("QuorumLearner", "zkquorum/elsewhere.example"));
    }

    @AfterAll
    static void stopKdc() throws Exception {
        realm.close();
    }

    private static EnsembleOptions secured(EnsembleOptions options, String jaas) {
        return realm.knownTo(options, jaas)
                .withSetting("quorum.auth.enableSasl", "true")
                .withSetting("quorum.auth.learnerRequireSasl", "true")
                .withSetting("quorum.auth.serverRequireSasl", "true")
                .withSetting("quorum.auth.kerberos.servicePrincipal", "zkquorum/_HOST");
    }

    static Stream<Arguments> mixtures() {
        return Stream.of(
                Arguments.of("two of ours", List.of(Servers.underTest(), Servers.underTest(), Flavor.APACHE)),
                Arguments.of("two of Apache's", List.of(Flavor.APACHE, Flavor.APACHE, Servers.underTest())));
    }

    /** Each kind leads once: the leader is killed twice, and once it was the largest. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("mixtures")
    void electsReplicatesAndOutlivesItsLeaders(String name, List<Flavor> flavors) throws Exception {
        EnsembleProcess ensemble =
                SERVERS.create(name.replaceAll("[^A-Za-z]+", "-"), flavors, options -> secured(options, "jaas.conf"));
        ensemble.startAll(BOUND);
        try (Writer writer = new Writer(ensemble.connectString(), "/written")) {
            for (int round = 1; round <= 2; round++) {
                ServerProcess leader = ensemble.leader();
                int before = writer.count();
                leader.kill();
                await("writes go on after the loss of %s".formatted(leader))
                        .atMost(BOUND)
                        .until(() -> writer.count() > before + 20);
                leader.start();
                ensemble.awaitServing(BOUND);
            }
            writer.stopWriting();
            assertThat(writer.hasKeptSession()).isTrue();
            assertThat(writer.count()).isGreaterThan(40);
        }
        ensemble.close();
    }

    @Test
    void verifyJoinsAZooKeeperLeaderWithKerberos() throws Exception {
        EnsembleProcess ensemble = SERVERS.create(
                "verified", List.of(Flavor.APACHE, Flavor.APACHE), options -> secured(options, "jaas.conf"));
        ensemble.startAll(BOUND);
        Path settings = Files.writeString(
                realm.krb5Conf().resolveSibling("client.properties"),
                "java.security.auth.login.config=%s\njava.security.krb5.conf=%s\n"
                        .formatted(realm.krb5Conf().resolveSibling("jaas.conf"), realm.krb5Conf()));
        CommandRun run = CommandRun.of(
                "ensemble",
                "verify",
                "--servers",
                ensemble.connectString(),
                "--config",
                ensemble.server(1).directory().resolve("zoo.cfg").toString(),
                "--client-configuration",
                settings.toString());
        assertThat(run.exit()).as(run.text()).isZero();
        assertThat(run.text()).contains("equal at zxid");
        ensemble.close();
    }

    /** Its principal is of a host that is no member's: neither kind lets it in. */
    @Test
    void serverOfAnotherHostStaysOut() throws Exception {
        for (Flavor stranger : List.of(Servers.underTest(), Flavor.APACHE)) {
            Flavor other = stranger == Flavor.APACHE ? Servers.underTest() : Flavor.APACHE;
            EnsembleProcess ensemble = SERVERS.create(
                    "stranger-" + stranger, List.of(other, stranger), options -> secured(options, "elsewhere.conf"));
            ensemble.startAll();
            ServerProcess matriarch = matriarchOf(ensemble);
            await("%s says whom it refuses".formatted(matriarch))
                    .atMost(BOUND)
                    .until(() -> Files.readString(matriarch.log()).contains("whose host is not an ensemble member"));
            await("nobody finds a second server")
                    .during(Duration.ofSeconds(3))
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> ensemble.server(1).status().isEmpty()
                            && ensemble.server(2).status().isEmpty());
            ensemble.close();
        }
    }

    private static ServerProcess matriarchOf(EnsembleProcess ensemble) {
        return ensemble.servers().stream()
                .filter(server -> server.toString().contains(Servers.underTest().label()))
                .findFirst()
                .orElseThrow();
    }
}
