package io.matriarch.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What zoo.cfg says about TLS and SASL between servers (SURFACE-8.4 and SURFACE-9): nothing of it is ever ignored. */
class QuorumSecurityConfigTest {
    private static final String STANDALONE = "dataDir=%s\nclientPort=2181\n";
    private static final String MEMBERS = "initLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\n"
            + "server.2=127.0.0.2:2888:3888\nserver.3=127.0.0.3:2888:3888\n";
    private static final String DIGEST = "org.apache.zookeeper.server.auth.DigestLoginModule";

    private static final String KERBEROS = "com.sun.security.auth.module.Krb5LoginModule";

    @TempDir
    Path dir;

    private final Map<String, AppConfigurationEntry> sections = new HashMap<>();
    private final Map<String, String> properties = new HashMap<>();

    @BeforeEach
    void installJaas() {
        Configuration.setConfiguration(new Configuration() {
            @Override
            public AppConfigurationEntry @Nullable [] getAppConfigurationEntry(String name) {
                AppConfigurationEntry entry = sections.get(name);
                return entry == null ? null : new AppConfigurationEntry[] {entry};
            }
        });
        section("QuorumServer", DIGEST, Map.of("user_zoe", "secret", "user_ann", "other"));
        section("QuorumLearner", DIGEST, Map.of("username", "zoe", "password", "secret"));
    }

    @AfterEach
    void removeJaas() {
        Configuration.setConfiguration(null);
    }

    @Test
    void linksAreInClearTextUnlessSaidOtherwise() throws IOException {
        ServerConfig config = read("sslQuorum=false\nportUnification=false\nquorum.auth.enableSasl=false\n");
        assertThat(config.quorumTls()).isEmpty();
        assertThat(config.quorumSasl()).isEmpty();
        assertThat(config.warnings()).isEmpty();
    }

    @Test
    void tlsHasTheDefaultsOfTheNewestZooKeeper() throws IOException {
        QuorumTls tls = read("sslQuorum=true\n" + stores()).quorumTls().orElseThrow();
        assertThat(tls)
                .isEqualTo(new QuorumTls(
                        true,
                        false,
                        new KeyStoreFile(dir.resolve("key.jks"), "a", KeyStoreFile.Type.JKS),
                        new KeyStoreFile(dir.resolve("trust.p12"), "b", KeyStoreFile.Type.PKCS12),
                        List.of("TLSv1.3", "TLSv1.2"),
                        List.of(),
                        QuorumTls.ClientAuth.NEED,
                        true,
                        true,
                        false,
                        QuorumTls.Revocation.UNCHECKED,
                        5000,
                        false));
        assertThat(tls.toString()).doesNotContain("password=a");
    }

    @Test
    void everyTlsSettingIsRead() throws IOException {
        Files.writeString(dir.resolve("pass"), "from-file\n");
        QuorumTls tls = read("portUnification=true\nsslQuorumReloadCertFiles=true\n" + stores()
                        + "ssl.quorum.keyStore.passwordPath=" + dir.resolve("pass") + "\nssl.quorum.keyStore.type=pem\n"
                        + "ssl.quorum.protocol=TLSv1.2\nssl.quorum.ciphersuites=A, B\nssl.quorum.clientAuth=want\n"
                        + "ssl.quorum.clientHostnameVerification=false\nssl.quorum.allowReverseDnsLookup=true\n"
                        + "ssl.quorum.handshakeDetectionTimeoutMillis=70\n")
                .quorumTls()
                .orElseThrow();
        assertThat(tls.isSpoken()).isFalse();
        assertThat(tls.isUnified()).isTrue();
        assertThat(tls.isReloaded()).isTrue();
        assertThat(tls.keyStore())
                .isEqualTo(new KeyStoreFile(
                        dir.resolve("key.jks"), "from-file", KeyStoreFile.Type.PEM, dir.resolve("pass")));
        assertThat(tls.protocols()).containsExactly("TLSv1.2");
        assertThat(tls.cipherSuites()).containsExactly("A", "B");
        assertThat(tls.clientAuth()).isEqualTo(QuorumTls.ClientAuth.WANT);
        assertThat(tls.verifiesServers()).isTrue();
        assertThat(tls.verifiesClients()).isFalse();
        assertThat(tls.allowsReverseLookup()).isTrue();
        assertThat(tls.detectionTimeoutMillis()).isEqualTo(70);
        String unverified = "sslQuorum=true\nssl.quorum.hostnameVerification=false\n" + stores();
        assertThat(read(unverified).quorumTls().orElseThrow().verifiesClients()).isFalse();
    }

    /** As createTrustManager of Apache's 3.9.5 sets the options of the JDK's checker. */
    @Test
    void revocationIsCheckedAsAskedFor() throws IOException {
        String on = "sslQuorum=true\n" + stores();
        assertThat(revocation(on)).isEqualTo(QuorumTls.Revocation.UNCHECKED);
        assertThat(revocation(on + "ssl.quorum.crl=true\n")).isEqualTo(QuorumTls.Revocation.CRL);
        assertThat(revocation(on + "ssl.quorum.ocsp=true\n")).isEqualTo(QuorumTls.Revocation.OCSP);
        assertThat(revocation(on + "ssl.quorum.crl=true\nssl.quorum.ocsp=true\n"))
                .isEqualTo(QuorumTls.Revocation.OCSP);
        assertRefused(on + "ssl.quorum.crl=yes\n", "ssl.quorum.crl=yes: must be true or false");
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, '', CRL",
        "true, true, '', OCSP",
        "false, true, '', UNCHECKED",
        "false, true, crl=true, OCSP",
        "true, true, crl=false, UNCHECKED",
        "true, true, ocsp=false, CRL",
        "false, false, ocsp=true, OCSP"
    })
    void revocationDefaultsToThePropertiesOfTheJvm(
            String checkRevocation, String ocspEnable, String setting, QuorumTls.Revocation expected)
            throws IOException {
        properties.put("com.sun.net.ssl.checkRevocation", checkRevocation);
        String before = Security.getProperty("ocsp.enable");
        Security.setProperty("ocsp.enable", ocspEnable);
        try {
            assertThat(revocation("sslQuorum=true\n" + stores() + (setting.isEmpty() ? "" : "ssl.quorum." + setting)))
                    .isEqualTo(expected);
        } finally {
            Security.setProperty("ocsp.enable", before == null ? "false" : before);
        }
    }

    /** ZooKeeper 3.9.7 speaks only TLSv1.2 in this mode. Up to 3.9.5, the mode also disabled host name verification (CVE-2026-59969). */
    @Test
    void fipsModeKeepsTls12AndHostNameVerification() throws IOException {
        QuorumTls tls =
                read("fips-mode=true\nsslQuorum=true\n" + stores()).quorumTls().orElseThrow();
        assertThat(tls.protocols()).contains("TLSv1.2");
        assertThat(tls.verifiesServers()).isTrue();
        assertThat(tls.verifiesClients()).isTrue();
    }

    @Test
    void separateStoreNeverFallsBackByMistake() throws IOException {
        String on = "sslQuorum=true\n" + stores();
        assertRefused(on + "ssl.quorum.server.trustStore.location=/x\n", "cannot be read: /x");
        assertRefused(on + "ssl.quorum.client.keyStore.location=/x\n", "cannot be read: /x");
        assertRefused(on + "ssl.quorum.server.truststore.location=/x\n", "ssl.quorum.server.trustStore.location");
    }

    private QuorumTls.Revocation revocation(String text) throws IOException {
        return read(text).quorumTls().orElseThrow().revocation();
    }

    @Test
    void whatWeDoNotHaveIsRefused() throws IOException {
        String on = "sslQuorum=true\n" + stores();
        assertRefused(on + "ssl.quorum.context.supplier.class=x.Y\n", "is not supported; remove this key");
        assertRefused(on + "ssl.quorum.keyStore.type=DKS\n", "must be JKS, PKCS12 or PEM; others are not supported");
        assertRefused(on + "ssl.quorum.keyStore.type=BCFKS\n", "convert the store with keytool -importkeystore");
        assertRefused(on + "ssl.quorum.clientAuth=maybe\n", "must be need, want or none");
        Path missing = dir.resolve("missing");
        assertRefused(on + "ssl.quorum.keyStore.passwordPath=" + missing + "\n", missing + ": cannot be read");
        assertRefused("sslQuorum=true\n", "ssl.quorum.keyStore.location: is missing; TLS between servers needs");
        assertRefused("sslQuorum=true\n", "ssl.quorum.trustStore.location: is missing; TLS between servers needs");
        assertRefused(on + "ssl.quorum.trustStore.location=/no/such.p12\n", "cannot be read: /no/such.p12");
        Files.writeString(dir.resolve("key.bin"), "");
        assertRefused(
                on + "ssl.quorum.keyStore.location=" + dir.resolve("key.bin") + "\n",
                "ssl.quorum.keyStore.type: is missing, and the file name");
        assertRefused("sslQuorum=yes\n", "sslQuorum=yes: must be true or false");
    }

    @Test
    void passwordsAreNotShownInComplaints() throws IOException {
        ServerConfig config = read("sslQuorum=true\n" + stores() + "ssl.quorum.keyStore.password=geheim\n");
        assertThat(config.warnings())
                .singleElement()
                .asString()
                .contains("overrides line")
                .doesNotContain("geheim");
    }

    @Test
    void saslTakesApachesSectionsOfTheJaasFile() throws IOException {
        QuorumSasl sasl = read("quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\n"
                        + "quorum.auth.serverRequireSasl=true\n")
                .quorumSasl()
                .orElseThrow();
        assertThat(sasl)
                .isEqualTo(QuorumSasl.digest(true, true, "zoe", "secret", Map.of("zoe", "secret", "ann", "other")));
        assertThat(sasl.toString()).doesNotContain("secret");

        section("Mine", DIGEST, Map.of("username", "ann", "password", "other"));
        String named = "quorum.auth.enableSasl=true\nquorum.auth.learner.saslLoginContext=Mine\n";
        assertThat(read(named).quorumSasl().orElseThrow().initiator())
                .isEqualTo(new QuorumSasl.Password("ann", "other"));
    }

    @Test
    void saslThatCannotWorkIsRefused() throws IOException {
        String on = "quorum.auth.enableSasl=true\n";
        assertRefused(on + "fips-mode=true\n", "DIGEST-MD5 is not allowed with fips-mode=true");
        assertRefused(
                "quorum.auth.serverRequireSasl=true\n", "serverRequireSasl=true: requires quorum.auth.enableSasl");
        assertRefused(
                "quorum.auth.learnerRequireSasl=true\n", "learnerRequireSasl=true: requires quorum.auth.enableSasl");
        assertRefused(on + "quorum.auth.serverRequireSasl=true\n", "or the servers reject each other");
        assertRefused(on + "quorum.auth.server.saslLoginContext=No\n", "section No is missing from the JAAS file");
        section("QuorumLearner", DIGEST, Map.of("username", "zoe"));
        assertRefused(on, "the learner section of the JAAS file needs username and password options");
        section("QuorumServer", DIGEST, Map.of("zoe", "secret"));
        assertRefused(on, "has no user_NAME=\"password\"");
    }

    @Test
    void kerberosIsAskedForByTheLoginModuleOfASection() throws IOException {
        Files.writeString(dir.resolve("keys"), "");
        Map<String, String> options =
                Map.of("useKeyTab", "true", "keyTab", dir.resolve("keys").toString(), "storeKey", "true");
        section("QuorumServer", KERBEROS, options);
        String on = "quorum.auth.enableSasl=true\nquorum.auth.learnerRequireSasl=true\n";
        QuorumSasl mixed = read(on).quorumSasl().orElseThrow();
        assertThat(mixed.acceptor()).isEqualTo(new QuorumSasl.Keys("QuorumServer"));
        assertThat(mixed.initiator()).isEqualTo(new QuorumSasl.Password("zoe", "secret"));
        section("QuorumLearner", KERBEROS, options);
        // fips-mode is about DIGEST-MD5 only.
        QuorumSasl usual = read(on + "fips-mode=true\n").quorumSasl().orElseThrow();
        assertThat(usual.initiator()).isEqualTo(new QuorumSasl.Ticket("QuorumLearner", "zkquorum", "localhost"));
        String named = on + "quorum.auth.kerberos.servicePrincipal=zk/_HOST@EXAMPLE.COM\n";
        assertThat(read(named).quorumSasl().orElseThrow().initiator())
                .isEqualTo(new QuorumSasl.Ticket("QuorumLearner", "zk", "_HOST"));
        assertThat(read(named).warnings()).isEmpty();
    }

    @Test
    void kerberosThatCannotWorkIsRefused() {
        String on = "quorum.auth.enableSasl=true\n";
        section("QuorumServer", KERBEROS, Map.of("useKeyTab", "true", "keyTab", "/no/such", "storeKey", "true"));
        assertRefused(on, "keyTab /no/such of section QuorumServer of the JAAS file cannot be read");
        section("QuorumServer", KERBEROS, Map.of());
        assertRefused(on, "section QuorumServer of the JAAS file needs storeKey=true to accept incoming connections");
        section("QuorumLearner", KERBEROS, Map.of());
        for (String bad : List.of("zkquorum", "/host", "zk/", "a/b/c")) {
            assertRefused(on + "quorum.auth.kerberos.servicePrincipal=" + bad + "\n", "must be name/host, such as");
        }
    }

    /** ELECTION-9: whoever can send a datagram has a vote. */
    @Test
    void whatProtectsServersDoesNotGoWithVotesInDatagrams() throws IOException {
        for (int algorithm = 0; algorithm <= 2; algorithm++) {
            String on = "electionAlg=" + algorithm + "\n";
            assertThat(read(on).quorumSasl()).isEmpty();
            assertRefused(on + "quorum.auth.enableSasl=true\n", "UDP votes are not authenticated");
            assertRefused(on + "sslQuorum=true\n" + stores(), "UDP votes are not encrypted");
        }
        assertThat(read("electionAlg=3\nsslQuorum=true\n" + stores()).quorumTls())
                .isPresent();
    }

    @Test
    void standaloneServerOnlyWarnsAboutQuorumSecurity() throws IOException {
        String lines = "sslQuorum=true\nportUnification=yes\nssl.quorum.keyStore.location=not-mounted.jks\n"
                + "quorum.auth.enableSasl=true\nquorum.auth.serverRequireSasl=true\nquorum.auth.learnerRequireSasl=false\n";
        sections.clear();
        for (String members : List.of("", "server.1=127.0.0.1:2888:3888\n")) {
            ServerConfig config = read(members, lines);
            assertThat(config.quorumTls()).isEmpty();
            assertThat(config.quorumSasl()).isEmpty();
            assertThat(config.warnings())
                    .filteredOn(line -> line.contains("no effect on a standalone"))
                    .hasSize(4);
        }
        String single = "initLimit=10\nsyncLimit=5\nserver.1=127.0.0.1:2888:3888\nstandaloneEnabled=false\n";
        assertThatThrownBy(() -> read(single, lines)).hasMessageContaining("not-mounted.jks");
    }

    private void section(String name, String module, Map<String, String> options) {
        sections.put(
                name,
                new AppConfigurationEntry(module, AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, options));
    }

    private String stores() throws IOException {
        Files.writeString(dir.resolve("key.jks"), "");
        Files.writeString(dir.resolve("trust.p12"), "");
        return "ssl.quorum.keyStore.location=" + dir.resolve("key.jks") + "\nssl.quorum.keyStore.password=a\n"
                + "ssl.quorum.trustStore.location=" + dir.resolve("trust.p12") + "\nssl.quorum.trustStore.password=b\n";
    }

    private void assertRefused(String text, String why) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(ConfigException.class).hasMessageContaining(why);
    }

    private ServerConfig read(String text) throws IOException {
        return read(MEMBERS, text);
    }

    private ServerConfig read(String members, String text) throws IOException {
        Files.writeString(dir.resolve("myid"), "1");
        Path file = dir.resolve("zoo.cfg");
        Files.writeString(file, STANDALONE.formatted(dir) + members + text);
        return new ConfigReader(file, properties::get).read();
    }
}
