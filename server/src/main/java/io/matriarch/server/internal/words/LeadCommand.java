package io.matriarch.server.internal.words;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code lead N}, terminated by a line feed, which transfers leadership to server N. Because it changes the ensemble, it is
 * accepted only from localhost unless the whitelist names it explicitly. {@code *} is not enough.
 */
final class LeadCommand {
    static final String NAME = "lead";
    /** Long enough for any server id. */
    static final int MAX_BYTES = 32;

    static final String USAGE = "refused: lead needs a server's id behind it, and a line feed: lead 2\n";

    private LeadCommand() {}

    /** Returns whether the line is terminated or has reached the maximum length. */
    static boolean isComplete(Bytes received) {
        int last = received.length() - 1;
        return received.length() >= MAX_BYTES || (last >= 0 && received.array()[received.offset() + last] == '\n');
    }

    /** Returns the error response if {@code remote} may not use the command, or else null. */
    static @Nullable String refusal(Set<String> whitelist, SocketAddress remote) {
        boolean isLocal = remote instanceof InetSocketAddress internet
                && internet.getAddress().isLoopbackAddress();
        return isLocal || whitelist.contains(NAME)
                ? null
                : "refused: lead is taken from this machine only, unless 4lw.commands.whitelist names it\n";
    }

    /** Returns the server id in the line, or null if there is no valid id. */
    static @Nullable ServerId server(Bytes line) {
        String text = new String(line.array(), line.offset(), line.length(), StandardCharsets.US_ASCII);
        try {
            return new ServerId(Long.parseLong(text.substring(NAME.length()).strip()));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
