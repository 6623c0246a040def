package io.matriarch.admin.discovery;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.wire.EnsembleId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One server's own account of the ensemble that it belongs to. It can differ from that of the other servers.
 *
 * @param ensemble the ensemble ID, which ZooKeeper servers do not have
 * @param members the membership, or null if it could not be read
 * @param sessionId the ID of the session that read the membership, or 0 if none was opened
 */
public record OwnView(EnsembleId ensemble, @Nullable Configuration members, long sessionId) {
    /** The view of a server that has reported nothing. */
    public static final OwnView UNKNOWN = new OwnView(EnsembleId.NONE, null, 0);

    /** Returns whether both memberships have the same voters and the same quorum rule. Addresses and observers may differ. */
    static boolean haveSameVoters(Configuration one, Configuration other) {
        return one.participants().equals(other.participants()) && Objects.equals(one.groups(), other.groups());
    }

    /** Returns whether both ensemble IDs are known and unrelated. */
    boolean hasOtherEnsembleId(OwnView other) {
        return ensemble.conflictsWith(other.ensemble) && !ensemble.isRelatedTo(other.ensemble);
    }

    /** Returns whether both memberships are known, and no member is at the same address in both. */
    boolean sharesNoMember(OwnView other) {
        Configuration own = members;
        Configuration theirs = other.members;
        if (own == null || theirs == null) {
            return false;
        }
        boolean isComparable = false;
        for (Member member : own.members().values()) {
            Member same = theirs.member(member.sid());
            // A server may list itself as 0.0.0.0, which says nothing.
            if (same == null || !(member.hasWildcard() || same.hasWildcard())) {
                if (same != null && !Collections.disjoint(quorumAddresses(member), quorumAddresses(same))) {
                    return false;
                }
                isComparable = true;
            }
        }
        return isComparable;
    }

    private static List<String> quorumAddresses(Member member) {
        return member.addresses().stream()
                .map(address -> address.host().toLowerCase(Locale.ROOT) + ":" + address.quorumPort())
                .toList();
    }
}
