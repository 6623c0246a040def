package io.matriarch.server.tls;

import io.matriarch.keys.internal.KeyStoreLoader;
import io.matriarch.server.config.KeyStoreFile;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import org.jspecify.annotations.Nullable;

/**
 * The content and password of a store at one moment. Changes are detected by comparing these, because a replaced file or a swapped
 * symbolic link can have the same size and modification time.
 *
 * @param readError why the store or its password could not be read, or null
 */
record StoreContent(
        KeyStoreFile file,
        Bytes bytes,
        String password,
        @Nullable String readError) {
    /** Loads a store once, with the password from the configuration. */
    static KeyStore load(KeyStoreFile file, boolean isTrustStore) throws GeneralSecurityException, IOException {
        return KeyStoreLoader.parse(
                file.type().name(), KeyStoreLoader.read(file.location(), isTrustStore), file.password(), isTrustStore);
    }

    static StoreContent read(KeyStoreFile file, boolean isTrustStore) {
        String source = "its password file";
        try {
            String password = file.currentPassword();
            source = "it";
            return new StoreContent(
                    file, Bytes.wrap(KeyStoreLoader.read(file.location(), isTrustStore)), password, null);
        } catch (IOException e) {
            return new StoreContent(
                    file, Bytes.EMPTY, "", source + " cannot be read (" + TextFiles.describeReadError(e) + ")");
        }
    }

    /** Throws a {@link TlsException} if the content is invalid. */
    KeyStore parse(boolean isTrustStore) {
        if (readError != null) {
            throw new TlsException(file + " cannot be used: " + readError, null);
        }
        try {
            return KeyStoreLoader.parse(file.type().name(), bytes.toByteArray(), password, isTrustStore);
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new TlsException(
                    file + " cannot be used: " + e.getMessage() + "; check the file, its type and its password", e);
        }
    }

    /** Describes a PEM block that {@link #parse} skips, or returns null if there is none. */
    @Nullable
    String damage() {
        String damage = file.type() == KeyStoreFile.Type.PEM ? KeyStoreLoader.damageIn(bytes.toByteArray()) : null;
        return damage == null ? null : "in " + file + ", " + damage + "; correct or remove the block";
    }

    /** Omits the content and the password. */
    @Override
    public String toString() {
        return file.toString();
    }
}
