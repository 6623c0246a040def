package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.keys.internal.KeyStoreLoader;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The settings of a key store or trust store. They are not protective by default, because a port does not open without its stores. */
final class StoreKeys {
    private static final String NO_BCFKS = "BCFKS stores need a library that Matriarch does not include; convert the"
            + " store with keytool -importkeystore -deststoretype PKCS12 and use the new file";

    final Key<String> location;
    private final String content;
    private final Key<String> type;
    private final Key<String> password;
    private final Key<String> passwordPath;

    StoreKeys(Section section, String prefix, String content) {
        this.content = content;
        location = section.key(prefix + "location", TextSyntax.FILE_NAME, "")
                .conditional()
                .doc("The store at this path contains " + content + ".");
        type = section.text(prefix + "type", "")
                .conditional()
                .shownDefault("from the file")
                .doc("The format is `JKS`, `PKCS12` or `PEM`.");
        password = section.text(prefix + "password", "")
                .verbatim()
                .secret()
                .conditional()
                .doc("This is the password of the store.");
        passwordPath = section.key(prefix + "passwordPath", TextSyntax.FILE_NAME, "")
                .conditional()
                .doc("This file contains the password, and takes precedence over `password`.");
    }

    List<Key<String>> keys() {
        return List.of(location, type, password, passwordPath);
    }

    /** Returns this store if it has a location, or else {@code shared}. Compat: the type and the password are not inherited. */
    StoreKeys or(StoreKeys shared, Settings settings) {
        return settings.isGiven(location) ? this : shared;
    }

    /** Returns null after reporting an error. {@code alternative} ends the error for a missing store. */
    @Nullable
    KeyStoreFile file(Settings settings, QuorumTls.Use use, String alternative) {
        String fileName = settings.get(location);
        if (fileName.isEmpty()) {
            settings.add(location, "is missing; " + use + " needs " + content + alternative);
            return null;
        }
        Path path;
        try {
            path = Path.of(fileName);
            FileLimit.KEY_STORE.check(fileName);
        } catch (FileLimit.TooLargeException e) {
            settings.add(location, "cannot be read: " + e.getMessage());
            return null;
        } catch (InvalidPathException e) {
            settings.add(location, "is not a valid path: " + e.getReason());
            return null;
        }
        if (!Files.isReadable(path)) {
            settings.add(location, "cannot be read: " + path);
            return null;
        }
        KeyStoreFile.Type format = type(settings, fileName);
        String secret = password(settings);
        if (format == null || secret == null) {
            return null;
        }
        String secretFile = settings.get(passwordPath);
        return new KeyStoreFile(path, secret, format, secretFile.isEmpty() ? null : Path.of(secretFile));
    }

    private KeyStoreFile.@Nullable Type type(Settings settings, String fileName) {
        String text = settings.get(type);
        if (text.isEmpty()) {
            text = KeyStoreLoader.typeOf(Path.of(fileName));
            if (text == null) {
                settings.add(
                        type,
                        "is missing, and the file name " + fileName
                                + " and the content do not indicate JKS, PKCS12 or PEM");
                return null;
            } else if (text.equals("BCFKS")) {
                settings.add(location, NO_BCFKS);
                return null;
            }
        }
        try {
            return KeyStoreFile.Type.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            settings.add(
                    type,
                    text.equalsIgnoreCase("BCFKS") ? NO_BCFKS : "must be JKS, PKCS12 or PEM; others are not supported");
            return null;
        }
    }

    /** Compat: passwordPath takes precedence over password. */
    private @Nullable String password(Settings settings) {
        String path = settings.get(passwordPath);
        if (path.isEmpty()) {
            return settings.get(password);
        }
        try {
            return KeyStoreFile.readPassword(Path.of(path));
        } catch (IOException | InvalidPathException e) {
            // The value could be the password itself, so the reason omits the path.
            String reason = e instanceof IOException failure ? TextFiles.describeReadError(failure) : "invalid path";
            settings.add(
                    passwordPath,
                    "cannot be read: " + reason + "; must be the path of a file that contains the password");
            return null;
        }
    }
}
