package io.matriarch.core.request;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The settings for client authentication (CLIENT-11.4 to 11.7).
 *
 * @param digestAlgorithm the Java name of the password hash algorithm; null if digest authentication is disabled
 * @param superDigest the {@code user:hash} of the super user; null if there is none
 * @param ensembles the ensemble names that clients may request; empty accepts any name, null disables the scheme
 * @param verifiedByHost the schemes whose credentials the host verifies; includes {@link #SASL} if SASL is enabled
 * @param required a client needs an identity of one of these schemes to be served; empty if authentication is optional
 * @param allowsFailedSasl whether a client that fails SASL is served as unauthenticated; ignored if SASL is required
 */
public record AuthenticationRules(
        @Nullable String digestAlgorithm,
        @Nullable String superDigest,
        @Nullable Set<String> ensembles,
        Set<String> verifiedByHost,
        Set<String> required,
        boolean allowsFailedSasl) {
    /** The scheme of clients that authenticated with SASL. */
    public static final String SASL = "sasl";

    /** SHA-1 password digests, no super user, and optional authentication. */
    public static final AuthenticationRules DEFAULT =
            new AuthenticationRules("SHA1", null, null, Set.of(), Set.of(), false);

    /** Copies the sets. */
    public AuthenticationRules {
        ensembles = ensembles == null ? null : copyOf(ensembles);
        verifiedByHost = copyOf(verifiedByHost);
        required = copyOf(required);
    }

    private static Set<String> copyOf(Set<String> words) {
        return Collections.unmodifiableSet(new TreeSet<>(words));
    }

    /** Returns a copy with the given super user digest. */
    public AuthenticationRules withSuperDigest(@Nullable String digest) {
        return new AuthenticationRules(digestAlgorithm, digest, ensembles, verifiedByHost, required, allowsFailedSasl);
    }

    /** Returns a copy with the given password hash algorithm; null disables digest authentication. */
    public AuthenticationRules withDigest(@Nullable String algorithm) {
        return new AuthenticationRules(algorithm, superDigest, ensembles, verifiedByHost, required, allowsFailedSasl);
    }

    /** Returns a copy with the ensemble names that clients may request. */
    public AuthenticationRules withEnsembles(@Nullable Set<String> names) {
        return new AuthenticationRules(digestAlgorithm, superDigest, names, verifiedByHost, required, allowsFailedSasl);
    }

    /** Returns a copy in which the host verifies the credentials of these schemes. */
    public AuthenticationRules withVerifiedByHost(Set<String> schemes) {
        return new AuthenticationRules(digestAlgorithm, superDigest, ensembles, schemes, required, allowsFailedSasl);
    }

    /** Returns a copy that requires an identity of one of these schemes. */
    public AuthenticationRules withRequired(Set<String> schemes) {
        return new AuthenticationRules(
                digestAlgorithm, superDigest, ensembles, verifiedByHost, schemes, allowsFailedSasl);
    }

    /** Returns a copy that sets whether clients are served after SASL fails. */
    public AuthenticationRules withFailedSaslAllowed(boolean keeps) {
        return new AuthenticationRules(digestAlgorithm, superDigest, ensembles, verifiedByHost, required, keeps);
    }
}
