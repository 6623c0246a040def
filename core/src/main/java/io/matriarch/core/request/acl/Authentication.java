package io.matriarch.core.request.acl;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AuthenticationRules;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.Request;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives identities from auth packets of the schemes that the core handles without the host (CLIENT-11.4). */
public final class Authentication {
    private static final String ENSEMBLE = "ensemble";

    private final AuthenticationRules rules;

    public Authentication(AuthenticationRules rules) {
        this.rules = rules;
    }

    /** Returns the new identities, or null if the packet is rejected. A wrong password yields a different identity, not an error. */
    public @Nullable List<Id> identities(Request.Auth packet, String address) {
        if (AccessControl.IP.equals(packet.scheme())) {
            return List.of(new Id(AccessControl.IP, address));
        }
        if (ENSEMBLE.equals(packet.scheme()) && rules.ensembles() != null) {
            return List.of();
        }
        Bytes auth = packet.auth();
        if (SessionToken.SCHEME.equals(packet.scheme()) && auth != null) {
            Id mark = SessionToken.identity(auth.asUtf8());
            return mark == null ? null : List.of(mark);
        }
        String algorithm = rules.digestAlgorithm();
        if (!AccessControl.DIGEST.equals(packet.scheme()) || auth == null || algorithm == null) {
            return null;
        }
        String digest = digest(algorithm, auth);
        Id id = new Id(AccessControl.DIGEST, digest);
        return digest.equals(rules.superDigest()) ? List.of(id, new Id(AccessControl.SUPER, "")) : List.of(id);
    }

    /** Checks the ensemble name that a client requests. Returns null if the packet has another scheme or this scheme is disabled. */
    public TraceEvent.@Nullable EnsembleAuth checkEnsemble(Request.Auth packet) {
        if (!ENSEMBLE.equals(packet.scheme()) || rules.ensembles() == null) {
            return null;
        }
        Bytes name = packet.auth();
        if (rules.ensembles().isEmpty() || name == null || name.length() == 0) {
            return TraceEvent.EnsembleAuth.SKIPPED;
        }
        return rules.ensembles().contains(name.asUtf8())
                ? TraceEvent.EnsembleAuth.MATCHED
                : TraceEvent.EnsembleAuth.MISMATCHED;
    }

    /** Returns {@code user:} followed by the Base64-encoded digest of {@code user:password}. */
    static String digest(String algorithm, Bytes userAndPassword) {
        String text = userAndPassword.asUtf8();
        int colon = text.indexOf(':');
        String user = colon < 0 ? text : text.substring(0, colon);
        byte[] hash = digestOf(algorithm).digest(Bytes.utf8(text).toByteArray());
        return user + ":" + Base64.getEncoder().encodeToString(hash);
    }

    private static MessageDigest digestOf(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JVM does not support the digest algorithm " + algorithm, e);
        }
    }
}
