package io.matriarch.core.zab.leader;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.KeeperMembers;
import io.matriarch.wire.quorum.KeeperMembers.Support;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records on the leader which servers support Keeper's operations, and passes the result to the learners (KEEPER-6). */
final class KeeperSurvey {
    private KeeperSurvey() {}

    /**
     * Updates the entries of the connected servers. A member that is down keeps its entry, so that its restart does not turn the flags
     * off. A follower that is not a member yet has an entry, so that adding it does not either.
     */
    static void refresh(ZabContext zab, LearnerLinks links) {
        KeeperService keeper = zab.clientService().keeper();
        if (!keeper.isEnabled() || zab.configurations().rules().isStandalone()) {
            keeper.update(KeeperMembers.NONE);
            return;
        }
        SortedMap<ServerId, Support> servers = new TreeMap<>(keeper.members().servers());
        servers.keySet().removeIf(sid -> !isMember(zab.membership(), sid));
        for (LearnerLink link : links.all()) {
            if (!link.isNew() && (!link.isObserver || isMember(zab.membership(), link.sid))) {
                servers.put(link.sid, Capabilities.keeperSupport(link.capabilities));
            }
        }
        servers.put(zab.self(), keeper.own());
        if (keeper.update(new KeeperMembers(servers))) {
            sendToAll(zab, links);
        }
    }

    /** Sends the entries to the up-to-date learners. */
    static void sendToAll(ZabContext zab, LearnerLinks links) {
        links.active().forEach(learner -> send(zab, learner.link));
    }

    /** Sends the entries to one learner. It must have them before UPTODATE, when its clients start to read the flags. */
    static void send(ZabContext zab, LearnerLink link) {
        KeeperService keeper = zab.clientService().keeper();
        if (keeper.isEnabled() && link.has(Capabilities.KEEPER)) {
            link.send(keeper.members().packet());
        }
    }

    private static boolean isMember(Membership members, ServerId sid) {
        return members.committed().member(sid) != null || members.lastSeen().member(sid) != null;
    }
}
