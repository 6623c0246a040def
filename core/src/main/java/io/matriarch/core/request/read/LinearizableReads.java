package io.matriarch.core.request.read;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpType;
import io.matriarch.wire.client.Request;

/**
 * Implements linearizable reads on any server (CLIENT-16). Each read waits for an internal sync whose reply is not sent to the client. A
 * client enables them per connection by authenticating with a pseudo-scheme, which every client library supports. A server can also enable
 * them for all connections.
 */
public final class LinearizableReads {
    /** The pseudo-scheme of the auth request that enables linearizable reads. */
    private static final String SCHEME = "matriarch";

    private static final Bytes OPTION = Bytes.utf8("reads=linearizable");

    /** The sync that is forwarded to the leader. */
    public static final Request.Sync SYNC = new Request.Sync("/");

    public static final Bytes SYNC_BODY = SYNC.encode();

    private boolean isEnabled;

    /** Creates the state of one connection. */
    public LinearizableReads(boolean isEnabledForAll) {
        this.isEnabled = isEnabledForAll;
    }

    /** Enables linearizable reads if {@code auth} requests them, and returns whether it does. */
    public boolean enableIfRequested(Request.Auth auth) {
        boolean isRequested = SCHEME.equals(auth.scheme()) && OPTION.equals(auth.auth());
        isEnabled |= isRequested;
        return isRequested;
    }

    /** Whether a sync must precede a read with this opcode. {@code isUnconfirmed} means that the server requires one for all clients. */
    public boolean needsSync(int opcode, boolean isUnconfirmed) {
        return (isEnabled || isUnconfirmed) && isLookup(opcode);
    }

    /** Whether a request with this opcode is a read that the local tree alone can answer. */
    public boolean isPlainRead(int opcode) {
        return !isEnabled && isLookup(opcode);
    }

    private static boolean isLookup(int opcode) {
        return OpType.of(opcode).kind() == OpType.Kind.READ;
    }
}
