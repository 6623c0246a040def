package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.nio.charset.StandardCharsets;
import java.security.Key;
import java.security.KeyStore;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The key manager reads its key for every handshake, and each decryption from PKCS #12 would create another key object. */
class KeyLoadingCostTest {
    @Test
    void pemKeyIsDecodedOnceForAllReads() throws Exception {
        TestIdentity root = TestIdentity.root("root");
        TestIdentity leaf = root.issue("leaf", 365);
        for (String pem : List.of(leaf.pem(), leaf.pem() + root.certificatePem())) {
            KeyStore store = KeyStoreLoader.parse(KeyStoreLoader.PEM, pem.getBytes(StandardCharsets.UTF_8), "", false);
            Set<Key> decoded = Collections.newSetFromMap(new IdentityHashMap<>());
            for (int i = 0; i < 3; i++) {
                decoded.add(store.getKey(store.aliases().nextElement(), new char[0]));
            }
            assertThat(decoded).hasSize(1).doesNotContainNull();
        }
    }
}
