package io.matriarch.server.config;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names and addresses of machines, as far as one can judge them without asking a name service. */
final class HostName {
    private static final Pattern POSSIBLE = Pattern.compile("[\\p{L}\\p{N}._:%\\[\\]-]+");

    private HostName() {}

    /** Why no machine can be called {@code host}, and what to write; null if one can. A server would wait for its name for ever. */
    static @Nullable String faultOf(String host) {
        if (POSSIBLE.matcher(host).matches()) {
            return null;
        }
        return host.equals("*")
                ? "* is not a valid address; use 0.0.0.0 for all addresses of this machine"
                : host + " is not a valid host name or IP address" + Setting.remedyFor(host);
    }
}
