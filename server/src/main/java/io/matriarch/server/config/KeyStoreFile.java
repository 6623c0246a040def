package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A key store or trust store file.
 *
 * @param password the password of the store; "" if it has none
 * @param passwordFile the file that {@code password} came from, which is read again when the store is reloaded; null if there is none
 */
public record KeyStoreFile(
        Path location, String password, Type type, @Nullable Path passwordFile) {

    /** Creates a store whose password never changes. */
    public KeyStoreFile(Path location, String password, Type type) {
        this(location, password, type, null);
    }

    /**
     * Returns the current content of the password file, or {@link #password} if there is no such file.
     *
     * @throws IOException if the password file cannot be read
     */
    public String currentPassword() throws IOException {
        return passwordFile == null ? password : readPassword(passwordFile);
    }

    /** Reads a password, without the final line break. */
    static String readPassword(Path file) throws IOException {
        String text = TextFiles.decode(FileLimit.VALUE.read(file), StandardCharsets.UTF_8);
        return text.endsWith("\n") ? text.substring(0, text.length() - 1).replaceAll("\r$", "") : text;
    }

    /** The file format. */
    public enum Type {
        /** The Java KeyStore format. */
        JKS,
        /** The PKCS #12 binary format. */
        PKCS12,
        /** PEM text: either a private key, optionally encrypted, with its certificates, or certificates only. */
        PEM
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return type + " file " + location;
    }
}
