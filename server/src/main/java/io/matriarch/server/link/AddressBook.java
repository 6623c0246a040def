package io.matriarch.server.link;

import io.matriarch.server.config.MemberConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The current members and their addresses. The ports listen for changes, so a reconfiguration is a single call of {@link #replace}: peers
 * are added, removed or moved, and this server's ports are rebound if necessary. Modified only on the core thread, and readable from any
 * thread.
 */
public final class AddressBook {
    private final ServerId self;
    private final List<Runnable> listeners = new ArrayList<>();
    private volatile Members now;

    /** An immutable pair of memberships, replaced atomically. */
    private record Members(Map<ServerId, MemberConfig> committed, Map<ServerId, MemberConfig> proposed) {}

    /** Creates the address book for a committed configuration with no pending change. */
    public AddressBook(ServerId self, Collection<MemberConfig> members) {
        this.self = self;
        this.now = new Members(bySid(members), Map.of());
    }

    /** Returns this server's id. */
    public ServerId self() {
        return self;
    }

    /**
     * Replaces the members.
     *
     * @param proposed the members of an uncommitted configuration, or empty. If a member's addresses differ between the two, both are tried
     *     (ELECTION-1.7).
     */
    public void replace(Collection<MemberConfig> committed, Collection<MemberConfig> proposed) {
        now = new Members(bySid(committed), bySid(proposed));
        listeners.forEach(Runnable::run);
    }

    /** Calls {@code listener} after each change, on the core thread. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns this server's entry, preferring the committed configuration, or null if neither configuration has one. */
    public @Nullable MemberConfig own() {
        return member(self);
    }

    /** Returns a member, preferring the committed configuration, or null if neither configuration has it. */
    public @Nullable MemberConfig member(ServerId sid) {
        Members members = now;
        MemberConfig committed = members.committed.get(sid);
        return committed != null ? committed : members.proposed.get(sid);
    }

    /** The ids in either configuration, in ascending order. */
    public List<ServerId> sids() {
        Members members = now;
        Map<ServerId, MemberConfig> all = new TreeMap<>(members.committed);
        all.putAll(members.proposed);
        return List.copyOf(all.keySet());
    }

    /** The hosts of all members of either configuration, as configured. */
    public Set<String> hosts() {
        Set<String> hosts = new LinkedHashSet<>();
        for (ServerId sid : sids()) {
            quorumAddresses(sid).forEach(address -> hosts.add(address.host()));
            electionAddresses(sid).forEach(address -> hosts.add(address.host()));
        }
        return hosts;
    }

    /** Returns a member's election addresses, the most likely first. Empty for a non-member. */
    public List<HostPort> electionAddresses(ServerId sid) {
        Members members = now;
        Set<HostPort> addresses = new LinkedHashSet<>();
        for (MemberConfig member : both(members, sid)) {
            addresses.addAll(member.electionAddresses());
        }
        return List.copyOf(addresses);
    }

    /** Returns a member's quorum addresses, the most likely first. Empty for a non-member. */
    public List<HostPort> quorumAddresses(ServerId sid) {
        Members members = now;
        Set<HostPort> addresses = new LinkedHashSet<>();
        for (MemberConfig member : both(members, sid)) {
            addresses.addAll(member.quorumAddresses());
        }
        return List.copyOf(addresses);
    }

    private static List<MemberConfig> both(Members all, ServerId sid) {
        List<MemberConfig> both = new ArrayList<>();
        for (Map<ServerId, MemberConfig> members : List.of(all.committed, all.proposed)) {
            MemberConfig member = members.get(sid);
            if (member != null) {
                both.add(member);
            }
        }
        return both;
    }

    private static Map<ServerId, MemberConfig> bySid(Collection<MemberConfig> members) {
        Map<ServerId, MemberConfig> bySid = new TreeMap<>();
        members.forEach(member -> bySid.put(member.sid(), member));
        return bySid;
    }
}
