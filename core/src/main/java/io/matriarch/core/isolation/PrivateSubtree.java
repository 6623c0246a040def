package io.matriarch.core.isolation;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import java.util.List;

/**
 * A subtree that only administrators and the listed identities can reach.
 *
 * @param owners the identities whose entries in the znodes' ACLs apply to every client that can reach them
 * @param accesses the permissions of the owners and of the grants
 */
public record PrivateSubtree(String root, List<Id> owners, List<Access> accesses) {
    /** Permissions at and below {@code path}. */
    public record Access(String path, Acl entry) {
        public boolean covers(String other) {
            return isAtOrBelow(other, path);
        }
    }

    /** Copies the lists. */
    public PrivateSubtree {
        owners = List.copyOf(owners);
        accesses = List.copyOf(accesses);
    }

    /** {@code top} must not be the root of the tree. */
    static boolean isAtOrBelow(String path, String top) {
        return path.startsWith(top) && (path.length() == top.length() || path.charAt(top.length()) == '/');
    }
}
