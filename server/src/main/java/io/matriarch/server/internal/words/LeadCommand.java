package io.matriarch.server.internal.words;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.request.acl.OperatorAccess;
import io.matriarch.core.request.acl.SessionToken;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code lead N}, terminated by a line feed, which transfers leadership to server N. Because it changes the ensemble, it is
 * accepted only from localhost unless the whitelist names it explicitly. {@code *} is not enough. With a
 * {@link SessionToken} after the id, it is accepted from any host if the session belongs to an administrator. With isolation, only
 * an administrator may use it, whatever the host and the whitelist.
 */
final class LeadCommand {
    static final String NAME = "lead";
    /** Long enough for any server id and a token. */
    static final int MAX_BYTES = 96;

    static final String USAGE = "refused: lead needs a server's id behind it, and a line feed: lead 2\n";

    /** Clients recognize the start of this text, and then send a token. */
    private static final String NEEDS_TOKEN =
            "refused: lead is taken from this machine only without matriarch.isolation;"
                    + " this server requires an administrator's certificate or session\n";

    private static final String NEEDS_ADMINISTRATOR = "refused: only an administrator can transfer leadership;"
            + " authenticate as the superuser or as an administrator that " + IsolationPolicy.PATH + " names\n";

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
        // Clients recognize the start of this text, and then send a token.
        return isLocal || whitelist.contains(NAME)
                ? null
                : "refused: lead is taken from this machine only, unless 4lw.commands.whitelist names it\n";
    }

    /** Returns the server id in the line, or null if there is no valid id. */
    static @Nullable ServerId server(Bytes line) {

        try {
            return new ServerId(Long.parseLong(arguments(line)[0]));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Returns the role of the session whose token is in {@code line}, or else {@code connection}. */
    static CallerAccess sender(Bytes line, CallerAccess connection, ServerConfig config, WordSource source) {
        String[] arguments = arguments(line);
        PeerInspection core = source.inspection();
        List<Id> identities = core == null || arguments.length == 1 || connection.isRevoked()
                ? List.of()
                : SessionToken.resolve(arguments[1], core.clients());
        // The core closes the connection of a revoked certificate, which invalidates its token.
        return identities.isEmpty()
                ? connection
                : new CallerAccess(
                        config, source.isolationPolicy(), connection.address(), identities, IsolationPolicy.NOT_ISSUED);
    }

    /** Returns the error response if the {@link #sender} of {@code line} may not use the command, or else null. */
    static @Nullable String refusal(
            Bytes line, SocketAddress remote, ServerConfig config, @Nullable PeerInspection core, CallerAccess sender) {
        String[] arguments = arguments(line);
        if (sender.isRevoked()) {
            return "refused: the caller's credentials are revoked\n";
        } else if (sender.isIsolated()) {
            return sender.mayAdminister() ? null : arguments.length == 1 ? NEEDS_TOKEN : NEEDS_ADMINISTRATOR;
        } else if (arguments.length == 1) {
            return refusal(config.fourLetterWords(), remote);
        }
        List<Id> identities = core == null ? List.of() : SessionToken.resolve(arguments[1], core.clients());
        if (core == null || identities.isEmpty()) {
            return "refused: the text after the server's id is not the token of a session on this server\n";
        }
        List<Acl> rootAcl = Objects.requireNonNull(core.tree().find("/")).acl();
        return new OperatorAccess(config.znodes(), config.clientAccess().rules()).isAdministrator(rootAcl, identities)
                ? null
                : "refused: only an administrator can transfer leadership from another host; authenticate as the superuser or as a user"
                        + " to whom the ACL of / grants all permissions by name, or add lead to the words in"
                        + " 4lw.commands.whitelist (by default srvr,jrnl,peer) to allow every client\n";
    }

    private static String[] arguments(Bytes line) {
        String text = new String(line.array(), line.offset(), line.length(), StandardCharsets.US_ASCII);
        return text.substring(NAME.length()).strip().split(" +", 2);
    }
}
