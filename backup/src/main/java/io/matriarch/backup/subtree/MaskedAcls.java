package io.matriarch.backup.subtree;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** Recognizes and compares ACLs in which a server has masked the password hashes. */
public final class MaskedAcls {
    private static final String DIGEST = "digest";

    /** Compat: replaces a password hash for a reader without the ADMIN permission. */
    private static final String MASK = ":x";

    private MaskedAcls() {}

    /** Whether a password hash is masked, so that a copy of the ACL would lock its user out. */
    public static boolean isMasked(List<ACL> acl) {
        return acl.stream()
                .map(ACL::getId)
                .anyMatch(id -> id.getScheme().equals(DIGEST) && id.getId().endsWith(MASK));
    }

    /** Whether the ACL that a server returned has the wanted entries, as far as the server reveals them. */
    public static boolean isSame(List<ACL> live, List<ACL> wanted) {
        return comparable(live, false).equals(comparable(wanted, isMasked(live)));
    }

    private static Set<ACL> comparable(List<ACL> acl, boolean masksHashes) {
        Set<ACL> entries = new HashSet<>();
        for (ACL entry : acl) {
            String scheme = entry.getId().getScheme();
            String id = Objects.toString(entry.getId().getId(), "");
            entries.add(new ACL(
                    entry.getPerms(),
                    new Id(scheme, masksHashes && scheme.equals(DIGEST) ? id.replaceFirst(":.*", MASK) : id)));
        }
        return entries;
    }
}
