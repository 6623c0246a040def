package io.matriarch.server.tls;

import static io.matriarch.harness.tls.TestIdentity.block;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.keys.internal.Der;
import io.matriarch.server.config.KeyStoreFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** PEM key stores as tools and people write them. */
class PemKeyStoreTest {
    @TempDir
    Path dir;

    private TestIdentity root;
    private TestIdentity middle;
    private TestIdentity leaf;

    @BeforeEach
    void issue() throws Exception {
        root = TestIdentity.root("root");
        middle = root.intermediate("middle", 365);
        leaf = middle.issue("leaf", 365);
    }

    private KeyStore load(String text, String password) throws Exception {
        Path file = Files.writeString(dir.resolve("keys.pem"), text);
        return StoreContent.load(new KeyStoreFile(file, password, KeyStoreFile.Type.PEM), false);
    }

    private void assertChain(String text, String password, TestIdentity... chain) throws Exception {
        KeyStore store = load(text, password);
        String alias = store.aliases().nextElement();
        assertThat(store.getCertificateChain(alias))
                .containsExactlyElementsOf(
                        Arrays.stream(chain).map(TestIdentity::certificate).toList());
        assertThat(store.getKey(alias, password.toCharArray()).getAlgorithm())
                .isEqualTo(chain[0].keys().getPrivate().getAlgorithm());
    }

    @Test
    void chainIsBuiltFromTheKeyInAnyOrder() throws Exception {
        List<String> blocks =
                List.of(leaf.keyPem(), leaf.certificatePem(), middle.certificatePem(), root.certificatePem());
        for (String order : List.of("0123", "0132", "3210", "2301", "1320", "01223")) {
            StringBuilder text = new StringBuilder();
            order.chars().forEach(digit -> text.append(blocks.get(digit - '0')));
            assertChain(text.toString(), "", leaf, middle, root);
        }
    }

    @Test
    void unrelatedCertificatesAndKeysAreLeftOut() throws Exception {
        TestIdentity sameName = root.intermediate("middle", 999);
        TestIdentity other = TestIdentity.root("other");
        assertChain(
                other.certificatePem()
                        + sameName.certificatePem()
                        + leaf.pem()
                        + middle.certificatePem()
                        + root.keyPem(),
                "",
                leaf,
                middle);
    }

    @Test
    void validCertificateIsPreferredIfSeveralHaveTheKey() throws Exception {
        TestIdentity expired = middle.issue("leaf", leaf.keys(), -9, -1, Extension.LOOPBACK);
        TestIdentity future = middle.issue("leaf", leaf.keys(), 9, 999, Extension.LOOPBACK);
        TestIdentity oldMiddle = root.issue("middle", middle.keys(), -9, -1, Extension.CA);
        assertChain(
                expired.pem()
                        + future.certificatePem()
                        + leaf.certificatePem()
                        + oldMiddle.certificatePem()
                        + middle.certificatePem(),
                "",
                leaf,
                middle);
    }

    @Test
    void crossSignedAuthoritiesDoNotLoop() throws Exception {
        TestIdentity crossed = middle.issue("root", root.keys(), -9, 365, Extension.CA);
        assertChain(leaf.pem() + crossed.certificatePem() + middle.certificatePem(), "", leaf, middle, crossed);
    }

    @Test
    void pkcs1AndSec1KeysAreAccepted() throws Exception {
        TestIdentity rsa = root.issue("rsa", TestIdentity.newKeys("RSA"), -1, 365, Extension.LOOPBACK);
        String certificates = rsa.certificatePem() + leaf.certificatePem();
        assertChain(certificates + block("RSA PRIVATE KEY", "", traditionalKey(rsa)), "", rsa);
        assertChain(certificates + block("EC PRIVATE KEY", "", traditionalKey(leaf)), "", leaf);
    }

    @Test
    void traditionalEncryptionNeedsTheRightPassword() throws Exception {
        byte[] iv = new byte[16];
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        md5.update("example1".getBytes(StandardCharsets.UTF_8));
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(md5.digest(new byte[8]), "AES"), new IvParameterSpec(iv));
        String headers = "Proc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC," + "00".repeat(16) + "\n\n";
        String text = block("EC PRIVATE KEY", headers, cipher.doFinal(traditionalKey(leaf))) + leaf.certificatePem();
        assertChain(text, "example1", leaf);
        assertChain(text.replace("\n", "\r\n"), "example1", leaf);
        assertThatThrownBy(() -> load(text, "wrong")).hasMessageContainingAll("line 1", "password");
        assertThatThrownBy(() -> load(text, "")).hasMessageContainingAll("encrypted", "no password");
        assertThatThrownBy(() -> load(text.replace("AES-128", "CAMELLIA-128"), "example1"))
                .hasMessageContainingAll("CAMELLIA-128-CBC", "openssl pkcs8");
    }

    @Test
    void editorsAndTemplatesDoNotMatter() throws Exception {
        String text = middle.certificatePem() + leaf.pem();
        for (String variant : List.of(
                "\uFEFF" + text.replace("\n", "\r\n"),
                text.replace("-----BEGIN", "\uFEFF-----BEGIN"),
                text.replace("-----\n-----", "----------"),
                text.replace("\n", " "),
                text.indent(4),
                text.replace("-----BEGIN", "Bag Attributes\n  friendlyName: zk\n-----BEGIN"))) {
            assertChain(variant, "", leaf, middle);
        }
    }

    @Test
    void damagedBlocksAreReportedWithTheirLine() throws Exception {
        String certificate = leaf.certificatePem();
        assertThatThrownBy(() -> load("\n\n" + block("EC PRIVATE KEY", "", new byte[] {0x30, 9}) + certificate, ""))
                .hasMessageContainingAll("EC PRIVATE KEY", "line 3");
        assertThatThrownBy(() -> load(block("CERTIFICATE", "", new byte[9]) + leaf.pem(), ""))
                .hasMessageContainingAll("CERTIFICATE", "line 1");
        assertThatThrownBy(() -> load(certificate.substring(0, 99), ""))
                .hasMessageContainingAll("incomplete", "line 1");
        assertThatThrownBy(() -> load(block("OPENSSH PRIVATE KEY", "", new byte[9]) + certificate, ""))
                .hasMessageContainingAll("OPENSSH", "PKCS #8");
    }

    /** Returns the key in PKCS #1 format for RSA, or in SEC 1 format for P-256. */
    private static byte[] traditionalKey(TestIdentity identity) throws Exception {
        byte[] inner =
                Der.elementsOf(identity.keys().getPrivate().getEncoded()).get(2).content();
        if (identity.keys().getPrivate().getAlgorithm().equals("RSA")) {
            return inner;
        }
        return Der.encode(
                Der.SEQUENCE,
                Der.encode(Der.INTEGER, new byte[] {1}),
                Der.encode(Der.OCTET_STRING, Der.elementsOf(inner).get(1).content()),
                HexFormat.of().parseHex("a00a06082a8648ce3d030107"));
    }
}
