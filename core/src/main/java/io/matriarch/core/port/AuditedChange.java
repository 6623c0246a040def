package io.matriarch.core.port;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An attempted or completed change, for the audit log (SURFACE-7).
 *
 * @param sessionId the session that sent the request, or that ended
 * @param client null if no client requested the change, as when an ephemeral znode is deleted with its session
 * @param opcode the operation, or the sub-operation of a multi; closeSession for such a deletion
 * @param path the znode; null if the operation has no single path
 * @param createMode the flags of a create; {@link #NO_MODE} for other operations
 * @param acl the requested ACL; null for other operations
 */
public record AuditedChange(
        long sessionId,
        @Nullable Client client,
        int opcode,
        @Nullable String path,
        int createMode,
        @Nullable List<Acl> acl,
        boolean isDone) {
    /** The create mode of operations that create no znode. */
    public static final int NO_MODE = -1;

    /**
     * The client connection at the time of the request.
     *
     * @param address the IP address, without the port
     */
    public record Client(String address, List<Id> identities) {}
}
