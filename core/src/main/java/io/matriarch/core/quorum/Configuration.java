package io.matriarch.core.quorum;

import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable ensemble configuration: the members, their roles and addresses, and the quorum rule (ELECTION-5, ZAB-14).
 *
 * @param version the zxid of the transaction that created it; 0 if no leader has established it yet
 * @param members the members by server id; at least one is a participant
 * @param groups the groups and weights of the participants; null for majority quorums
 */
public record Configuration(
        long version,
        SortedMap<ServerId, Member> members,
        @Nullable QuorumGroups groups) {
    /** Throws IllegalArgumentException if no quorum is possible. */
    public Configuration(long version, SortedMap<ServerId, Member> members, @Nullable QuorumGroups groups) {
        this.version = version;
        this.members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        this.groups = groups;
        verifier(MajorityVerifier::new);
    }

    /** Creates a configuration from a collection of members. */
    public static Configuration of(long version, Collection<Member> members, @Nullable QuorumGroups groups) {
        SortedMap<ServerId, Member> bySid = new TreeMap<>();
        members.forEach(member -> bySid.put(member.sid(), member));
        return new Configuration(version, bySid, groups);
    }

    /** The configuration of a standalone server: one member without addresses, and an empty text. */
    public static Configuration standalone(ServerId self) {
        return of(0, List.of(new Member(self, true, List.of(), null, null)), null);
    }

    /**
     * Parses the format of ELECTION-5.2. Lines may be in any order, and the version defaults to 0.
     *
     * @throws MalformedException if the text is invalid or no quorum is possible
     */
    public static Configuration parse(String text) {
        return ConfigurationText.parse(text);
    }

    /** Extracts the version from {@code text} without parsing the rest; 0 if it has none. */
    public static long versionIn(String text) {
        return ConfigurationText.versionIn(text);
    }

    /** Formats as in ELECTION-5.2: servers, groups, weights and version, without a trailing newline. Empty if standalone. */
    public String text() {
        return isStandalone() ? "" : ConfigurationText.text(this);
    }

    public Configuration withVersion(long newVersion) {
        return new Configuration(newVersion, members, groups);
    }

    /** Returns a copy in which wildcard addresses are replaced by the concrete addresses in {@code known}. */
    public Configuration withoutWildcards(Configuration known) {
        if (members.values().stream().noneMatch(Member::hasWildcard)) {
            return this;
        }
        List<Member> named = members.values().stream()
                .map(member -> member.withoutWildcards(known.member(member.sid())))
                .toList();
        return of(version, named, groups);
    }

    /** Whether the two configurations are equal apart from their version (ELECTION-5.3). */
    public boolean equalsIgnoringVersion(Configuration other) {
        return withVersion(other.version).equals(other);
    }

    /** The member with this id; null if there is none. */
    public @Nullable Member member(ServerId sid) {
        return members.get(sid);
    }

    /** Whether {@code sid} is a voting member. */
    public boolean isParticipant(ServerId sid) {
        Member member = members.get(sid);
        return member != null && member.isParticipant();
    }

    /** Whether {@code sid} is a non-voting member. */
    public boolean isObserver(ServerId sid) {
        Member member = members.get(sid);
        return member != null && !member.isParticipant();
    }

    /** The participants, in ascending order. */
    public List<ServerId> participants() {
        return members.values().stream()
                .filter(Member::isParticipant)
                .map(Member::sid)
                .toList();
    }

    /** Whether the member {@code sid} is a participant in {@code next}, with unchanged addresses. */
    public boolean keepsAsVoter(ServerId sid, Configuration next) {
        Member now = members.get(sid);
        Member then = next.members.get(sid);
        return now != null && then != null && then.isParticipant() && now.hasSameAddresses(then);
    }

    /**
     * Creates the quorum verifier.
     *
     * @param majority creates the verifier if there are no groups; only tests replace it
     */
    QuorumVerifier verifier(Function<List<ServerId>, QuorumVerifier> majority) {
        return groups == null ? majority.apply(participants()) : new HierarchicalVerifier(participants(), groups);
    }

    private boolean isStandalone() {
        return members.size() == 1
                && members.get(members.firstKey()).addresses().isEmpty();
    }
}
