package io.matriarch.admin.discovery;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the servers that contradict the leader of a report, and says what to do about them. */
final class RivalLeaders {
    private RivalLeaders() {}

    /** Names the leader and a server that contradicts it, with advice. Returns null if there is no such pair. */
    static @Nullable String describe(EnsembleReport ensemble) {
        ServerReport leader = ensemble.leader();
        if (leader == null) {
            return null;
        }
        return ensemble.servers().stream()
                .filter(other -> !other.equals(leader))
                .map(other -> objection(other, leader))
                .filter(Objects::nonNull)
                .findFirst()
                .map(objection -> "the servers do not agree that " + leader.name() + " leads (" + objection + ")"
                        + advice(ensemble))
                .orElse(null);
    }

    /** Returns the last clause of a message about a disputed leader. */
    static String advice(EnsembleReport ensemble) {
        String separate = ensemble.whyNotOneEnsemble();
        if (separate != null) {
            return "; " + separate;
        }
        return ensemble.servers().stream()
                .filter(RivalLeaders::leadsAlone)
                .findFirst()
                .map(server -> "; " + server.name()
                        + " lists only itself as a voter: unless you have removed the others," + " stop "
                        + server.name() + " now, because they do not get its writes")
                .orElse("; retry, and if this persists, check the network and each server's server.N lines");
    }

    private static @Nullable String objection(ServerReport other, ServerReport leader) {
        if (other.isLeading()) {
            return other.name() + " leads too";
        }
        // Only peer reports the current epoch. The zxid in srvr can be from an earlier one.
        if (leader.standing() != null && other.leader() != null && other.epoch() > leader.epoch()) {
            return other.name() + " follows a later leader";
        }
        return leadsAlone(leader) && isVoterLeftOut(other, leader)
                ? other.name() + " is a voter that it does not list"
                : null;
    }

    private static boolean leadsAlone(ServerReport server) {
        Configuration own = server.view().members();
        return server.isLeading() && own != null && own.participants().size() == 1;
    }

    /**
     * Returns whether {@code other} counts itself and the leader as voters, but does not follow it. A server that is being added has no
     * epoch yet, and one from before a recovery is no longer a member.
     */
    private static boolean isVoterLeftOut(ServerReport other, ServerReport leader) {
        Configuration own = other.view().members();
        return own != null
                && isVoter(own, other)
                && isVoter(own, leader)
                && !Objects.equals(other.leader(), leader.sid())
                && other.epoch() > 0
                && !other.view().hasOtherEnsembleId(leader.view())
                && !leader.view().ensemble().isFormerEpoch(other.epoch());
    }

    private static boolean isVoter(Configuration members, ServerReport server) {
        Long sid = server.sid();
        return sid != null && members.isParticipant(new ServerId(sid));
    }
}
