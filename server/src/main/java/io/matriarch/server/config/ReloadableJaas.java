package io.matriarch.server.config;

import io.matriarch.keys.internal.FileLimit;
import io.matriarch.server.internal.Internal;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.security.auth.login.Configuration;
import org.jspecify.annotations.Nullable;

/**
 * Holds credentials from a JAAS file and replaces them when the file changes. It compares contents, not timestamps, so it also detects
 * a swapped symbolic link. A change counts once two consecutive polls see it, which skips files that are being written. Thread-safe.
 *
 * @param <T> the credentials
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class ReloadableJaas<T> {
    private final Path file;
    private final String sectionNames;
    private final Configuration atStartup;
    private final Function<byte[], Loaded<T>> loader;
    private volatile T current;
    private volatile List<String> failure = List.of();

    /** The content at the last poll; null if the file could not be read. */
    private byte @Nullable [] seen;
    /** The content that was last applied or rejected. */
    private byte @Nullable [] handled;

    /**
     * The result of loading a file.
     *
     * @param credentials ignored if there are errors
     */
    public record Loaded<T>(@Nullable T credentials, List<String> errors, List<String> warnings) {}

    /**
     * Creates the holder.
     *
     * @param sectionNames describes the sections in use, for log messages
     * @param content the bytes from which {@code atStartup} and {@code initial} were read
     */
    public ReloadableJaas(
            Path file,
            String sectionNames,
            byte[] content,
            Configuration atStartup,
            T initial,
            Function<byte[], Loaded<T>> loader) {
        this.file = file;
        this.sectionNames = sectionNames;
        this.seen = content;
        this.handled = content;
        this.atStartup = atStartup;
        this.current = initial;
        this.loader = loader;
    }

    /** Returns the credentials from the last valid content of the file. Does not block. */
    public T current() {
        return current;
    }

    /** Returns the sections as they were at startup, for Kerberos logins. */
    public Configuration atStartup() {
        return atStartup;
    }

    /** Returns a warning while the file's content is rejected, and an empty list otherwise. Does not block. */
    public List<String> failure() {
        return failure;
    }

    /** Reads the file, and reports each change once. Blocks on file I/O. */
    public synchronized void poll(Consumer<String> notices, Consumer<String> warnings) {
        List<String> errors = new ArrayList<>();
        byte[] content = read(errors);
        boolean isStable = Arrays.equals(content, seen);
        seen = content;
        if (!isStable || Arrays.equals(content, handled)) {
            return;
        }
        Loaded<T> loaded = content == null ? null : loader.apply(content);
        if (!Arrays.equals(content, read(new ArrayList<>()))) {
            return; // the loader reads the file itself, and may have seen a part of the next change
        }
        handled = content;
        if (loaded != null) {
            if (loaded.errors().isEmpty() && loaded.credentials() != null) {
                current = loaded.credentials();
                failure = List.of();
                notices.accept("reloaded " + sectionNames + " of the JAAS file " + file);
                loaded.warnings().forEach(warnings);
                return;
            }
            errors.addAll(loaded.errors());
        }
        String text = "cannot reload " + sectionNames + " of the JAAS file " + file
                + " and keeps the previous credentials: " + String.join("; ", errors);
        failure = List.of(text);
        warnings.accept(text);
    }

    private byte @Nullable [] read(List<String> errors) {
        try {
            return FileLimit.SETTINGS.read(file);
        } catch (IOException e) {
            errors.add(TextFiles.describeReadError(e));
            return null;
        }
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return sectionNames + " of " + file;
    }
}
