package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.QuorumTls.ClientAuth;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The self-test, reloads, rotation and expiry of keys, without sockets or timers. */
class TlsContextTest {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final List<String> VERSIONS = List.of("TLSv1.3", "TLSv1.2");

    @TempDir
    Path dir;

    private TestIdentity ca;
    private TestIdentity own;
    private KeyStoreFile keys;
    private KeyStoreFile trust;

    @BeforeEach
    void issue() throws Exception {
        ca = TestIdentity.root("ca");
        own = ca.issue("zk", 100);
        keys = pem("key.pem", own.pem());
        trust = pem("ca.pem", ca.certificatePem());
    }

    private KeyStoreFile pem(String name, String text) throws Exception {
        return new KeyStoreFile(Files.writeString(dir.resolve(name), text), "", KeyStoreFile.Type.PEM);
    }

    private KeyStoreFile jks(String storePassword, String keyPassword, TestIdentity... identities) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (TestIdentity each : identities) {
            Certificate[] chain = {each.certificate()};
            store.setKeyEntry("key" + store.size(), each.keys().getPrivate(), keyPassword.toCharArray(), chain);
        }
        Path file = dir.resolve("store.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, storePassword.toCharArray());
        }
        return new KeyStoreFile(file, storePassword, KeyStoreFile.Type.JKS);
    }

    private QuorumTls config(ClientAuth clientAuth, List<String> protocols, String... suites) {
        return new QuorumTls(
                true,
                false,
                keys,
                trust,
                protocols,
                List.of(suites),
                clientAuth,
                true,
                true,
                false,
                QuorumTls.Revocation.UNCHECKED,
                300,
                true);
    }

    private TlsContext forPeers() {
        return TlsContext.load(config(ClientAuth.NEED, VERSIONS), true);
    }

    private TlsContext forClients(ClientAuth clientAuth) {
        return TlsContext.load(config(clientAuth, VERSIONS), false);
    }

    private static boolean reload(TlsContext context) {
        assertThat(context.reloadIfChanged(Instant.now())).isFalse();
        return context.reloadIfChanged(Instant.now());
    }

    /** Returns the certificate that {@code to} presents. */
    private static Certificate connect(TlsContext from, TlsContext to) throws SSLException {
        SSLEngine client = from.client().newEngine(UnpooledByteBufAllocator.DEFAULT);
        MemoryHandshake.run(client, to.server().newEngine(UnpooledByteBufAllocator.DEFAULT));
        return client.getSession().getPeerCertificates()[0];
    }

    private void assertUnusable(QuorumTls config, String... facts) {
        assertThatThrownBy(() -> new TlsContext(config))
                .isInstanceOf(TlsException.class)
                .hasMessageContainingAll(facts);
    }

    @Test
    void settingsThatAllowNoHandshakeAreNamed() {
        String rsaSuite = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
        assertUnusable(config(ClientAuth.NEED, List.of("TLS1.2")), "'TLS1.2'", "ssl.quorum.enabledProtocols");
        assertUnusable(config(ClientAuth.NEED, List.of("TLSv1.1")), "TLSv1.1", "disabledAlgorithms");
        assertUnusable(config(ClientAuth.NEED, VERSIONS, "AES128-SHA"), "AES128-SHA", "ssl.quorum.ciphersuites");
        assertUnusable(config(ClientAuth.NEED, VERSIONS, rsaSuite), "EC key", rsaSuite);
        QuorumTls onlyTls12 = config(ClientAuth.NEED, VERSIONS, rsaSuite.replace("RSA", "ECDSA"));
        assertThat(TlsContext.load(onlyTls12, true).failure()).isEmpty();
    }

    @Test
    void unusableKeysAreNamed() throws Exception {
        keys = jks("example1", "example2", own);
        assertUnusable(config(ClientAuth.NEED, VERSIONS), "store.jks", "key0", "keypasswd");
        keys = pem("key.pem", ca.keyPem() + own.certificatePem());
        assertUnusable(config(ClientAuth.NEED, VERSIONS), "key.pem", "does not match", "CN=zk");
    }

    @Test
    void unsupportedCurveIsNotMistakenForAnotherKey() throws Exception {
        // Replaces the object identifier of P-384 with that of secp256k1, which has the same length.
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(384);
        String hex = HexFormat.of()
                .formatHex(generator.generateKeyPair().getPrivate().getEncoded());
        byte[] key = HexFormat.of().parseHex(hex.replace("2b81040022", "2b8104000a"));
        pem("key.pem", TestIdentity.block("PRIVATE KEY", "", key) + own.certificatePem());
        assertUnusable(config(ClientAuth.NEED, VERSIONS), "key.pem", "cannot sign", "P-256");
    }

    @Test
    void emptyTrustStoreFailsOnlyWhereCertificatesAreRequired() throws Exception {
        trust = jks("example1", "");
        assertThat(forClients(ClientAuth.NEED).failure().orElseThrow()).contains("store.jks", "no certificate");
        assertThat(forClients(ClientAuth.WANT).failure()).isEmpty();
        assertThat(forClients(ClientAuth.WANT).notices()).hasSize(1);
        assertThat(forClients(ClientAuth.NONE).notices()).isEmpty();
    }

    @Test
    void problemsThatDependOnTheOtherSideAreNotices() throws Exception {
        pem("key.pem", ca.issue("zk", own.keys(), -1, 99, Extension.SERVER_AUTH).pem());
        assertThat(forClients(ClientAuth.NEED).notices()).isEmpty();
        assertThat(forPeers().notices()).singleElement().asString().contains("clientAuth");
        pem("key.pem", ca.issue("zk", own.keys(), -1, 99, Extension.CLIENT_AUTH).pem());
        assertThat(forClients(ClientAuth.NEED).notices())
                .singleElement()
                .asString()
                .contains("serverAuth");
        pem("key.pem", ca.intermediate("missing", 99).issue("zk", 99).pem());
        assertThat(forClients(ClientAuth.NEED).notices()).isEmpty();
        assertThat(forPeers().notices()).singleElement().asString().contains("ca.pem", "intermediate");
        assertThat(forPeers().failure()).isEmpty();
    }

    /** Each decryption yields a new key object. */
    @Test
    void thePrivateKeyIsDecryptedOnce_notForEachHandshake() {
        X509KeyManager manager = (X509KeyManager) forPeers().material().keys().getKeyManagers()[0];

        assertThat(manager.getPrivateKey(manager.chooseServerAlias("EC", null, null)))
                .isNotNull()
                .isSameAs(manager.getPrivateKey(manager.chooseServerAlias("EC", null, null)));
    }

    @Test
    void oneFileCanBeBothStores() throws Exception {
        TlsContext other = forPeers();
        keys = pem("both.pem", ca.issue("zk2", 99).pem() + ca.certificatePem());
        trust = keys;
        assertThat(connect(forPeers(), other)).isEqualTo(own.certificate());
    }

    @Test
    void badRenewalsKeepThePreviousKeys() throws Exception {
        TlsContext context = forPeers();
        String renewed = ca.issue("zk", 200).pem();
        List<List<String>> renewals = List.of(
                List.of("", "no PEM certificate"),
                List.of(renewed.substring(0, renewed.length() - 99), "incomplete"),
                List.of(renewed + ca.certificatePem().substring(0, 99), "incomplete"),
                List.of(ca.keyPem() + own.certificatePem(), "does not match"),
                List.of(ca.issue("zk", -1).pem(), "expired"),
                List.of(ca.issue("zk", own.keys(), 1, 99, Extension.LOOPBACK).pem(), "not valid before"),
                List.of(TestIdentity.root("new").issue("zk", 99).pem(), "would reject"));
        for (List<String> renewal : renewals) {
            pem("key.pem", renewal.get(0));
            assertThat(reload(context)).isFalse();
            assertThat(context.reloadFailure().orElseThrow()).contains("key.pem", renewal.get(1));
            assertThat(connect(context, context)).isEqualTo(own.certificate());
        }
        Files.delete(keys.location());
        assertThat(reload(context)).isFalse();
        assertThat(context.reloadFailure().orElseThrow()).contains("no such file");
        pem("key.pem", own.pem());
        assertThat(reload(context)).isFalse();
        assertThat(context.reloadFailure()).isEmpty();
    }

    @Test
    void certificateThatIsNotYetValidIsLoadedLater() throws Exception {
        TlsContext context = forClients(ClientAuth.NEED);
        pem("key.pem", ca.issue("zk", own.keys(), 1, 99, Extension.LOOPBACK).pem());
        assertThat(reload(context)).isFalse();
        assertThat(context.reloadIfChanged(Instant.now().plus(Duration.ofDays(2))))
                .isTrue();
    }

    @Test
    void reloadRepairsKeysThatWereUnusableAtStartup() throws Exception {
        pem("key.pem", ca.keyPem() + own.certificatePem());
        TlsContext context = forPeers();
        pem("key.pem", own.pem());
        assertThat(reload(context)).isTrue();
        assertThat(context.warnings(Instant.now(), MONTH)).isEmpty();
    }

    @Test
    void fileThatIsStillBeingWrittenIsNotLoaded() throws Exception {
        TlsContext context = forClients(ClientAuth.NEED);
        String first = TestIdentity.root("new").certificatePem();
        pem("ca.pem", first);
        assertThat(context.reloadIfChanged(Instant.now())).isFalse();
        assertThat(connect(context, context)).isNotNull();
        pem("ca.pem", first + ca.certificatePem());
        assertThat(reload(context)).isTrue();
    }

    /** Kubernetes updates a mounted Secret by replacing the link {@code ..data}. */
    @Test
    void separateCertificateFileIsReloaded() throws Exception {
        keys = pem("tls.key", own.keyPem());
        pem("tls.crt", own.certificatePem());
        TlsContext context = forPeers();
        TestIdentity renewed = ca.issue("zk", own.keys(), -1, 200);
        pem("tls.crt", renewed.certificatePem());
        assertThat(reload(context)).isTrue();
        assertThat(connect(context, context)).isEqualTo(renewed.certificate());
    }

    @Test
    void swappedLinkIsNoticedDespiteTheSameSizeAndTime() throws Exception {
        TestIdentity renewed = ca.issue("zk", 200);
        for (TestIdentity each : List.of(own, renewed)) {
            Path version = Files.createDirectory(dir.resolve(each.equals(own) ? "v1" : "v2"));
            String text = each.pem() + "\n".repeat(2000 - each.pem().length());
            Files.setLastModifiedTime(Files.writeString(version.resolve("tls.pem"), text), FileTime.fromMillis(0));
        }
        Files.createSymbolicLink(dir.resolve("..data"), Path.of("v1"));
        Path link = Files.createSymbolicLink(dir.resolve("tls.pem"), Path.of("..data", "tls.pem"));
        keys = new KeyStoreFile(link, "", KeyStoreFile.Type.PEM);
        TlsContext context = forPeers();
        Path next = Files.createSymbolicLink(dir.resolve("..data_tmp"), Path.of("v2"));
        Files.move(next, dir.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
        assertThat(reload(context)).isTrue();
        assertThat(connect(context, context)).isEqualTo(renewed.certificate());
    }

    @Test
    void passwordFileIsReloadedWithItsStore() throws Exception {
        Path password = Files.writeString(dir.resolve("password"), "example1\n");
        keys = new KeyStoreFile(
                jks("example1", "example1", own).location(), "example1", KeyStoreFile.Type.JKS, password);
        TlsContext context = forPeers();
        jks("example2", "example2", ca.issue("zk", 200));
        assertThat(reload(context)).isFalse();
        Files.writeString(password, "example2\n");
        assertThat(reload(context)).isTrue();
        Files.write(keys.location(), Arrays.copyOf(Files.readAllBytes(keys.location()), 99));
        assertThat(reload(context)).isFalse();
        assertThat(context.reloadFailure().orElseThrow()).contains("store.jks", "incomplete");
    }

    /** Follows "Rotating a CA" in docs/reference/security.md, one server at a time. */
    @Test
    @VerifyTier
    void serversCanConnectThroughoutTheRotationOfTheirCa() throws Exception {
        TlsContext outsider = forPeers();
        List<TlsContext> servers = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            keys = pem(i + ".pem", ca.issue("zk" + i, 99).pem());
            trust = pem(i + "-ca.pem", ca.certificatePem());
            servers.add(forPeers());
        }
        TestIdentity next = TestIdentity.root("ca");
        for (int step = 1; step <= 3; step++) {
            for (int i = 0; i < servers.size(); i++) {
                switch (step) {
                    case 1 -> pem(i + "-ca.pem", ca.certificatePem() + next.certificatePem());
                    case 2 -> pem(i + ".pem", next.issue("zk" + i, 99).pem());
                    default -> pem(i + "-ca.pem", next.certificatePem());
                }
                assertThat(reload(servers.get(i))).isTrue();
                for (TlsContext other : servers) {
                    connect(servers.get(i), other);
                    connect(other, servers.get(i));
                }
            }
        }
        pem("ca.pem", ca.certificatePem() + next.certificatePem());
        assertThat(reload(outsider)).isTrue();
        assertThatThrownBy(() -> connect(outsider, servers.get(0))).isInstanceOf(SSLException.class);
    }

    @Test
    void anOpenConnectionIsVerifiedAsOfItsHandshake() {
        TlsMaterial material = forPeers().material();
        List<X509Certificate> chain = List.of(ca.issue("ann", 10).certificate());
        X509Certificate foreign = TestIdentity.root("ca").issue("ann", 10).certificate();
        long nowMillis = System.currentTimeMillis();
        for (boolean isServer : List.of(true, false)) {
            assertThat(material.trusts(chain, isServer, nowMillis)).isTrue();
            assertThat(material.trusts(chain, isServer, nowMillis + MONTH.toMillis()))
                    .isFalse();
            assertThat(material.trusts(List.of(foreign, ca.certificate()), isServer, nowMillis))
                    .isFalse();
        }
    }

    @Test
    void warningStartsThirtyDaysBeforeExpiry() {
        TlsContext context = forPeers();
        Instant expiry = own.certificate().getNotAfter().toInstant();
        assertThat(context.expiry()).isEqualTo(expiry);
        assertThat(context.warnings(expiry.minus(MONTH).minusSeconds(1), MONTH)).isEmpty();
        assertThat(context.warnings(expiry.minus(MONTH).plusSeconds(1), MONTH))
                .singleElement()
                .asString()
                .contains("CN=zk", "key.pem", "29 days", expiry.toString());
    }

    @Test
    void intermediateAndTrustedCertificatesExpireToo() throws Exception {
        TestIdentity middle = ca.intermediate("middle", 9);
        pem("key.pem", middle.issue("zk", 99).pem() + middle.certificatePem());
        TestIdentity clients = TestIdentity.root("clients", TestIdentity.newKeys("EC"), 20);
        pem("ca.pem", ca.certificatePem() + clients.certificatePem());
        assertThat(forClients(ClientAuth.NEED).warnings(Instant.now(), MONTH))
                .satisfiesExactly(
                        line -> assertThat(line).contains("CN=middle", "key.pem"),
                        line -> assertThat(line).contains("CN=clients", "ca.pem"));
        assertThat(forClients(ClientAuth.NONE).warnings(Instant.now(), MONTH)).hasSize(1);
    }

    @Test
    void certificatesThatAreNotInUseCauseNoWarning() throws Exception {
        keys = jks("example1", "example1", ca.issue("zk", -1), own);
        pem("ca.pem", TestIdentity.root("ca", ca.keys(), 5).certificatePem() + ca.certificatePem());
        assertThat(forPeers().warnings(Instant.now(), MONTH)).isEmpty();
        StringBuilder bundle = new StringBuilder(ca.certificatePem());
        for (int i = 0; i < CertificateExpiry.MAX_TRUSTED; i++) {
            bundle.append(TestIdentity.root("public" + i, own.keys(), 5).certificatePem());
        }
        pem("ca.pem", bundle.toString());
        assertThat(forPeers().warnings(Instant.now(), MONTH)).isEmpty();
    }
}
