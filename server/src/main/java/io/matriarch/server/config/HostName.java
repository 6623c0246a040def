package io.matriarch.server.config;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the syntax of host names and IP addresses without a DNS lookup. */
final class HostName {
    /** The wildcard address. */
    static final String ANY = "0.0.0.0";

    private static final Pattern POSSIBLE = Pattern.compile("[\\p{L}\\p{N}._:%\\[\\]-]+");

    private HostName() {}

    /**
     * Returns an error message if {@code host} cannot be a host name or address, or null if it can. Without this check, the server would
     * wait forever for the name to resolve.
     */
    static @Nullable String syntaxErrorOf(String host) {
        if (POSSIBLE.matcher(host).matches()) {
            return null;
        }
        return host.equals("*")
                ? "* is not a valid address; use 0.0.0.0 for all addresses of this machine"
                : host + " is not a valid host name or IP address" + Syntax.remedyFor(host);
    }
}
