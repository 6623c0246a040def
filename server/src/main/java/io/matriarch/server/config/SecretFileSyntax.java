package io.matriarch.server.config;

import io.matriarch.core.session.SessionPasswords;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The path of a file with the secrets for session passwords. The value is the file's content, which is read once, at startup. */
enum SecretFileSyntax implements Syntax<Optional<SessionPasswords>> {
    INSTANCE;

    private static final int MIN_SECRET_CHARS = 32;

    /** Each wrong password is tried against every secret. */
    private static final int MAX_SECRETS = 8;

    private static final String REMEDY = "create a secret with 'openssl rand -hex 32'";

    @Override
    public Optional<SessionPasswords> parse(Key<Optional<SessionPasswords>> key, String text, Settings settings) {
        try {
            if (text.isEmpty()) {
                throw new IllegalArgumentException("is empty; name a file, or remove the setting");
            }
            // The secrets are ASCII, and a comment can be in any encoding.
            byte[] content = FileLimit.VALUE.read(Path.of(PathSyntax.asFileName(text)));
            return Optional.of(new SessionPasswords(secretsIn(TextFiles.decodeLeniently(content))));
        } catch (IOException e) {
            settings.add(
                    key, "cannot be read: " + TextFiles.describeReadError(e) + "; copy the file from another server");
        } catch (InvalidPathException e) {
            settings.add(key, "is not a valid path");
        } catch (IllegalArgumentException e) {
            settings.add(key, String.valueOf(e.getMessage()));
        }
        return Optional.empty();
    }

    /** No message repeats a line, because it may be most of a secret. */
    private static List<String> secretsIn(String content) {
        List<String> secrets = new ArrayList<>();
        List<String> lines = content.lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (line.equals(SessionPasswords.ZOOKEEPER)
                    || line.matches("[A-Za-z0-9+/=_-]{" + MIN_SECRET_CHARS + ",}")) {
                secrets.add(line);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalArgumentException("line " + (i + 1) + " of the file is neither the word "
                        + SessionPasswords.ZOOKEEPER + " nor at least " + MIN_SECRET_CHARS
                        + " hexadecimal or Base64 characters; " + REMEDY);
            }
        }
        if (secrets.isEmpty()) {
            throw new IllegalArgumentException("the file has no secret; " + REMEDY);
        } else if (secrets.size() > MAX_SECRETS) {
            throw new IllegalArgumentException("the file has more than " + MAX_SECRETS + " secrets; remove the oldest");
        }
        return secrets;
    }
}
