package io.matriarch.core.request.acl;

import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets a four-letter word, which cannot authenticate, act with the identities of a session. The client registers {@code SESSION:SECRET} on
 * its connection with an auth request, and sends the same text with the word. The token is valid until that connection closes.
 */
public final class SessionToken {
    /** The scheme of the auth request. No ACL can name it. */
    public static final String SCHEME = "matriarch-token";

    private static final Pattern FORMAT = Pattern.compile("[0-9a-f]{1,16}:[0-9a-f]{32}");

    private SessionToken() {}

    /** Returns the identity that marks the connection, or null if the token is malformed. It has only a hash of the secret. */
    static @Nullable Id identity(String token) {
        return FORMAT.matcher(token).matches()
                ? new Id(SCHEME, Authentication.digest("SHA-256", Bytes.utf8(token)))
                : null;
    }

    /** Returns the identities of the connection that registered {@code token}, or an empty list. */
    public static List<Id> resolve(String token, ClientServiceMetrics clients) {
        Id mark = identity(token);
        if (mark == null) {
            return List.of();
        }
        List<Id> identities = clients.identitiesOf(Long.parseUnsignedLong(token.substring(0, token.indexOf(':')), 16));
        return identities.contains(mark) ? identities : List.of();
    }
}
