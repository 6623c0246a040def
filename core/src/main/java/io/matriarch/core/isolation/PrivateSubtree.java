package io.matriarch.core.isolation;

import io.matriarch.core.isolation.IsolationRule.Grant;
import io.matriarch.wire.Id;
import java.util.List;

/**
 * A subtree that only administrators and the listed identities can reach.
 *
 * @param owners the identities whose entries in the znodes' ACLs apply to every client that can reach them
 * @param permissions the permissions of the owners
 */
public record PrivateSubtree(String root, List<Id> owners, int permissions, List<Grant> grants) {
    /** Copies the lists. */
    public PrivateSubtree {
        owners = List.copyOf(owners);
        grants = List.copyOf(grants);
    }
}
