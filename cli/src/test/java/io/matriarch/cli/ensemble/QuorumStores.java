package io.matriarch.cli.ensemble;

import io.matriarch.harness.tls.Extension;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import java.nio.file.Path;

/** A self-signed key for tests. Its store is also the trust store. */
public record QuorumStores(Path file) {
    private static final String PASSWORD = KeyStores.PASSWORD;

    /** Creates the store. {@code alternativeNames} has the form dns:zk1,ip:127.0.0.1. */
    public static QuorumStores create(Path directory, String alternativeNames) {
        TestIdentity identity = TestIdentity.selfSigned("test", Extension.alternativeNames(alternativeNames));
        return new QuorumStores(KeyStores.writeKeyStore(directory.resolve("keys.p12"), identity));
    }

    /** Returns the lines of zoo.cfg for both stores. */
    public String settings() {
        return settings("keyStore") + settings("trustStore");
    }

    /** Returns the lines of zoo.cfg for {@code keyStore} or {@code trustStore}. */
    String settings(String store) {
        return "ssl.quorum." + store + ".location=" + file + "\nssl.quorum." + store + ".password=" + PASSWORD + "\n";
    }
}
