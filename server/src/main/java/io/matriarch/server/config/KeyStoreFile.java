package io.matriarch.server.config;

import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A key store or trust store file.
 *
 * @param password the password of the store; "" if it has none
 */
public record KeyStoreFile(Path location, String password, Type type) {

    /** The file format. */
    public enum Type {
        /** The Java KeyStore format. */
        JKS,
        /** The PKCS #12 binary format. */
        PKCS12,
        /** PEM text: either a PKCS #8 private key, optionally encrypted, with its certificates, or certificates only. */
        PEM;

        /** Returns the format that the file extension indicates, or null if the extension is unknown. */
        static @Nullable Type ofFile(String name) {
            String lower = name.toLowerCase(Locale.ROOT);
            if (lower.endsWith(".jks")) {
                return JKS;
            }
            if (lower.endsWith(".p12") || lower.endsWith(".pfx")) {
                return PKCS12;
            }
            return lower.endsWith(".pem") ? PEM : null;
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return type + " file " + location;
    }
}
