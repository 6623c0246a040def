package io.matriarch.core.request.keeper;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.quorum.KeeperMembers;
import io.matriarch.wire.quorum.KeeperMembers.Support;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;
import java.util.StringJoiner;

/**
 * The feature flags of a server that has the Keeper setting (KEEPER-6). A client reads them once per session, so they include only what
 * every voter can serve as the leader.
 *
 * @param reason why flags are missing; empty if none is
 */
record KeeperAnnouncement(Set<KeeperFlag> flags, String reason) {
    static KeeperAnnouncement off(String reason) {
        return new KeeperAnnouncement(Set.of(), reason);
    }

    /** Returns the announcement of the server {@code self}, whose own support is {@code own}. */
    static KeeperAnnouncement of(ServerId self, Support own, Collection<ServerId> voters, KeeperMembers members) {
        StringJoiner unable = new StringJoiner("; ");
        StringJoiner unseen = new StringJoiner("; ");
        StringJoiner withoutTtl = new StringJoiner("; ");
        for (ServerId voter : voters) {
            Support support = voter.equals(self) ? own : members.servers().get(voter);
            if (support == null) {
                unseen.add("server " + voter + " has not connected since the setting was turned on");
            } else if (support == Support.ZOOKEEPER) {
                unable.add("server " + voter + " runs ZooKeeper");
            } else if (support == Support.DISABLED) {
                unable.add("server " + voter + " lacks matriarch.keeper.enabled=true or runs an older release");
            } else if (support == Support.ENABLED && own == Support.TTL) {
                withoutTtl.add("server " + voter + " lacks extendedTypesEnabled=true");
            }
        }
        // A leader without the extensions reports nothing about the other voters, so their absence would mislead.
        if (unable.length() > 0 || unseen.length() > 0) {
            return off((unable.length() > 0 ? unable : unseen).toString());
        }
        Set<KeeperFlag> flags = EnumSet.allOf(KeeperFlag.class);
        if (own != Support.TTL || withoutTtl.length() > 0) {
            flags.remove(KeeperFlag.CREATE_TTL);
        }
        return new KeeperAnnouncement(flags, withoutTtl.toString());
    }
}
