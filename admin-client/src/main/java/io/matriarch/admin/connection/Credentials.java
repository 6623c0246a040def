package io.matriarch.admin.connection;

import io.matriarch.candidate.internal.client.SecretText;
import io.matriarch.keys.internal.FileLimit;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client's authentication credentials.
 *
 * @param scheme the authentication scheme, usually {@code digest}
 * @param secret the scheme's secret; {@code user:password} for {@code digest}
 */
public record Credentials(String scheme, Bytes secret) {
    /** The character that the JVM substitutes for bytes that it cannot decode. */
    private static final char REPLACEMENT = 0xfffd;

    /**
     * Parses {@code SCHEME:SOURCE}, where the source is an environment variable or a file that contains the secret. A literal secret is
     * rejected because other users can see command lines.
     *
     * @throws IllegalArgumentException if the text is invalid; the message never contains the secret
     */
    public static Credentials parse(String text, Map<String, String> environment) {
        int colon = text.indexOf(':');
        if (colon <= 0 || colon == text.length() - 1) {
            throw new IllegalArgumentException(
                    "expected SCHEME:FILE or SCHEME:VARIABLE, such as digest:/run/secrets/zk");
        }
        String scheme = text.substring(0, colon);
        if (scheme.equals("sasl") || scheme.equals("x509")) {
            throw new IllegalArgumentException(scheme
                    + " is not supported by this option: set the JAAS file or the certificate with"
                    + " --client-configuration");
        }
        String source = text.substring(colon + 1);
        String secret = secretIn(source, environment, scheme.equals("digest"));
        if (secret == null) {
            throw new IllegalArgumentException(
                    source.indexOf(':') >= 0
                            ? "do not put a password on the command line, where other users can see it: store it in a"
                                    + " file or an environment variable, and use " + scheme + ":FILE or " + scheme
                                    + ":VARIABLE"
                            : "there is no environment variable or file named " + source);
        }
        if (scheme.equals("digest") && secret.indexOf(':') <= 0) {
            throw new IllegalArgumentException(source + " must contain USER:PASSWORD");
        }
        return of(scheme, secret);
    }

    /** Creates credentials from a literal secret. */
    public static Credentials of(String scheme, String secret) {
        return new Credentials(scheme, Bytes.utf8(secret));
    }

    /**
     * Returns the content of the environment variable or file named {@code source}; null if neither exists.
     *
     * @throws IllegalArgumentException if the file is unreadable or has text that looks accidental, or the variable cannot be decoded
     */
    public static @Nullable String secretIn(String source, Map<String, String> environment) {
        return secretIn(source, environment, false);
    }

    private static @Nullable String secretIn(String source, Map<String, String> environment, boolean isPassword) {
        String variable = environment.get(source);
        if (variable != null) {
            if (variable.indexOf(REPLACEMENT) >= 0) {
                throw new IllegalArgumentException("the variable " + source
                        + " has bytes that are invalid in this locale: store the secret in a UTF-8 file");
            }
            return variable;
        }
        try {
            Path file = Path.of(source);
            if (!Files.exists(file)) {
                return null;
            }
            // Remove the trailing newline that editors add.
            String secret = TextFiles.decode(FileLimit.VALUE.read(file), StandardCharsets.UTF_8)
                    .replaceFirst("\\R\\z", "");
            SecretText.Doubt doubt = isPassword ? SecretText.inPassword(secret) : SecretText.inAny(secret);
            if (doubt != null) {
                throw new IllegalArgumentException(
                        source + ", line " + doubt.line() + ": the password " + doubt.problem()
                                + ", which would make it another password. Correct the file. If the text is meant as it is, or ACLs were"
                                + " created with it, pass it in an environment variable, which is used unchanged");
            }
            return secret;
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + source + ": " + TextFiles.describeReadError(e), e);
        } catch (InvalidPathException e) {
            return null; // not a valid file name either
        }
    }

    /** Masks the secret. */
    @Override
    public String toString() {
        return scheme + ":***";
    }

    /** Resolves the source of {@code SCHEME:SOURCE} against {@code directory}, unless it is an environment variable. */
    public static String withAbsoluteFile(String text, Path directory) {
        int start = text.indexOf(':') + 1;
        String source = text.substring(start);
        Path path = directory.resolve(source).toAbsolutePath();
        boolean isVariable =
                System.getenv(source) != null || (source.matches("[A-Z0-9_]*") && !Files.isRegularFile(path));
        return start == 0 || isVariable ? text : text.substring(0, start) + path;
    }
}
