package io.matriarch.core.tree;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Summarizes what the ACLs of a tree deny to an anonymous client. The summary is updated when an ACL gains its first znode or loses its
 * last one, so queries do not depend on the size of the tree. Each count is a number of distinct ACLs.
 */
public final class AclRestrictions {
    /** The index of addresses is not part of the tree's size, so it must stay small. */
    private static final int MAX_ADDRESSES = 512;

    private final Supplier<Stream<List<Acl>>> all;
    private final Map<Id, Integer> addresses = new LinkedHashMap<>();
    /** The {@code ip} entries for which the index had no room. */
    private long unindexed;

    private int unreadable;
    private int confidential;
    private int limited;
    private long confidentialAdded;

    AclRestrictions(Supplier<Stream<List<Acl>>> all) {
        this.all = all;
    }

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
            if (isAddress(id)) {
                countAddress(id, change);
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

    private void countAddress(Id id, int change) {
        if (addresses.containsKey(id) || (change > 0 && addresses.size() < MAX_ADDRESSES)) {
            addresses.merge(id, change, (count, added) -> count + added == 0 ? null : count + added);
        } else {
            unindexed += change;
        }
    }

    private static boolean isAddress(Id id) {
        return "ip".equals(id.scheme());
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

    /** Returns each distinct ACL of the tree. */
    public Stream<List<Acl>> acls() {
        return all.get();
    }

    /** Returns the ids of the {@code ip} scheme that occur in any ACL. If there are many, this reads all ACLs and may repeat an id. */
    public Stream<Id> addresses() {
        return unindexed == 0
                ? addresses.keySet().stream()
                : all.get().flatMap(List::stream).map(Acl::id).filter(AclRestrictions::isAddress);
    }
}
