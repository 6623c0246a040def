package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Summarizes what the ACLs of a tree deny to an anonymous client. The summary is updated when an ACL gains its first znode or loses its
 * last one, so queries do not depend on the size of the tree. Each count is a number of distinct ACLs.
 */
public final class AclRestrictions {
    private final Map<Id, Integer> addresses = new LinkedHashMap<>();
    private int unreadable;
    private int confidential;
    private int limited;
    private long confidentialAdded;

    AclRestrictions() {}

    void add(List<Acl> acl) {
        count(acl, 1);
    }

    void remove(List<Acl> acl) {
        count(acl, -1);
    }

    private void count(List<Acl> acl, int change) {
        int anonymous = acl.isEmpty() ? Permission.ALL : 0;
        boolean hasHash = false;
        for (Acl entry : acl) {
            Id id = entry.id();
            anonymous |= id.equals(Id.ANYONE) ? entry.perms() : 0;
            hasHash |= "digest".equals(id.scheme());
            if ("ip".equals(id.scheme()) && addresses.merge(id, change, Integer::sum) == 0) {
                addresses.remove(id);
            }
        }
        boolean isUnreadable = (anonymous & Permission.READ) == 0;
        unreadable += isUnreadable ? change : 0;
        limited += (anonymous & Permission.ALL) != Permission.ALL ? change : 0;
        if (isUnreadable || (hasHash && (anonymous & Permission.ADMIN) == 0)) {
            confidential += change;
            confidentialAdded += Math.max(0, change);
        }
    }

    /** Whether an anonymous client is denied READ on some znode. */
    public boolean hasUnreadable() {
        return unreadable > 0;
    }

    /** Whether some znode hides its data, or the password hashes in its ACL (CLIENT-6.4), from an anonymous client. */
    public boolean hasConfidential() {
        return confidential > 0;
    }

    /** Returns how many ACLs have ever made {@link #hasConfidential} true. A change reveals an ACL that has come and gone. */
    public long confidentialAdded() {
        return confidentialAdded;
    }

    /** Returns the number of ACLs that deny an anonymous client at least one permission. */
    public int limitedCount() {
        return limited;
    }

    /** Returns a view of the ids of the {@code ip} scheme that occur in any ACL. */
    public Set<Id> addresses() {
        return Collections.unmodifiableSet(addresses.keySet());
    }
}
