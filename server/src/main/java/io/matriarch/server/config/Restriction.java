package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import java.util.Locale;

/**
 * The limits and refusals that ZooKeeper lacks. Each has one row in docs/reference/compatibility.md and one result in {@code server
 * --check}. Scripts read the IDs, so do not rename a constant.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public enum Restriction {
    DATA_PATH,
    MEMBERSHIP,
    RECONFIG_DIRECTORY,
    PLUGIN,
    IGNORED_SECURITY,
    SECURITY_SETUP,
    CERTIFICATE_HOST,
    MISPLACED_DATA,
    REPLACED_FILES,
    DAMAGED_HISTORY,
    VOLUME,
    DIRECTORY_LOCK,
    HEAP_SIZE,
    TREE_SIZE,
    LISTING_SIZE,
    SESSIONS,
    CONNECTIONS,
    WATCHES,
    CLIENT_BUFFERS,
    REPLICATION_BUFFERS,
    SEQUENCE_COUNTER,
    TRANSACTION_SIZE,
    INVALID_REQUESTS,
    ADMIN_ACCESS,
    ADMIN_REQUESTS,
    RESTORE_SPACE,
    PEER_RELEASE,
    PEER_CONNECTIONS,
    LEADER_TIMEOUT,
    EMPTY_VOTER,
    DIFFERENT_DATA;

    /** Returns the name in reports and in the manual, such as {@code tree-size}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
