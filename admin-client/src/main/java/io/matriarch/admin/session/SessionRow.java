package io.matriarch.admin.session;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One session.
 *
 * @param ephemerals the number of its ephemeral znodes; null if it is unknown
 * @param client null if none of the servers that were read has its connection
 */
public record SessionRow(
        long id, @Nullable Long ephemerals, @Nullable Client client) {
    /**
     * The connection of a session.
     *
     * @param server the client address of its server
     * @param identities such as {@code x509:CN=billing}; null if they are unknown
     * @param watches the number of watched paths; null if it is unknown
     */
    public record Client(
            String address,
            String server,
            long establishedMillis,
            @Nullable List<String> identities,
            @Nullable Long watches) {}
}
