package io.matriarch.admin.restart;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of checking whether a server can be stopped without an outage.
 *
 * @param isSafe whether the other servers can keep serving
 * @param reason the explanation for the user
 */
public record SafeToStop(boolean isSafe, String reason) {
    /** The maximum lag, in transactions, of a follower that counts as caught up. It allows for transactions in flight. */
    public static final long MAX_LAG = 1000;

    /** Checks whether {@code server} is safe to stop. */
    public static SafeToStop of(EnsembleReport ensemble, ServerReport server) {
        ServerReport leader = ensemble.leader();
        if (leader != null && !ensemble.isMember(server)) {
            return new SafeToStop(true, server.name() + " is not a member: stopping it affects only its own clients");
        } else if (leader == null && ensemble.isLedByAnother()) {
            return new SafeToStop(false, "the leader was not reached, so the lag of the other servers is unknown");
        } else if (leader == null) {
            return new SafeToStop(false, "there is no leader: stopping a server now could prevent an election");
        } else if (!ensemble.isVoter(server)) {
            return new SafeToStop(true, server.name() + " is an observer: stopping it affects only its own clients");
        }
        List<ServerReport> left = ensemble.servingVotersWithout(server);
        if (!ensemble.isQuorum(left)) {
            return new SafeToStop(
                    false,
                    "without " + server.name() + ", " + left.size() + " of " + ensemble.voterCount()
                            + " voters would remain, which is not a quorum: " + missing(ensemble, server));
        }
        return judgeLag(ensemble, server, leader, left);
    }

    private static SafeToStop judgeLag(
            EnsembleReport ensemble, ServerReport server, ServerReport leader, List<ServerReport> left) {
        List<ServerReport> close =
                left.stream().filter(one -> lag(leader, one) <= MAX_LAG).toList();
        if (!ensemble.isQuorum(close)) {
            return new SafeToStop(
                    false, "too many other voters lag behind the leader by more than " + MAX_LAG + " transactions");
        }
        if (!ensemble.isQuorum(close.stream()
                .filter(one -> one.sid() == null || !leader.lagging().contains(one.sid()))
                .toList())) {
            return new SafeToStop(false, "too many other voters lag behind the leader by more than half a tick");
        }
        if (server.failure() != null) {
            return new SafeToStop(
                    true, server.name() + " does not respond, and the other servers have a quorum" + " without it");
        }
        String rest = left.size() + " of " + ensemble.voterCount() + " voters remain";
        String advice = server.standing() == null
                ? ": clients may wait for an election; "
                : ": transfer leadership first, or clients will wait for an election; ";
        return new SafeToStop(true, server.equals(leader) ? server.name() + " is the leader" + advice + rest : rest);
    }

    private static String missing(EnsembleReport ensemble, ServerReport server) {
        List<String> absent = new ArrayList<>(ensemble.servers().stream()
                .filter(one -> !one.equals(server) && ensemble.isVoter(one) && !one.isServing())
                .map(one -> one.name() + (one.failure() == null ? " is " + activityOf(one) : " does not respond"))
                .toList());
        absent.addAll(ensemble.describeUnqueried());
        return absent.isEmpty() ? "the ensemble has too few voters" : String.join(", ", absent);
    }

    private static String activityOf(ServerReport server) {
        if (server.warnings().contains(OverloadCount.TOO_SMALL)) {
            return "too small for the tree";
        }
        boolean isJoining = server.role() == PeerState.FOLLOWING || server.role() == PeerState.LEADING;
        return isJoining ? "synchronizing" : "looking for a leader";
    }

    /**
     * Returns the number of transactions that {@code server} is behind {@code leader}, or {@code Long.MAX_VALUE} if it is in an older
     * epoch.
     */
    public static long lag(ServerReport leader, ServerReport server) {
        if (leader.zxid().epoch() > server.zxid().epoch()) {
            // A server that has joined the leader's epoch has all transactions of earlier epochs.
            return server.epoch() >= leader.epoch() ? leader.zxid().counter() : Long.MAX_VALUE;
        }
        return Math.max(0, leader.zxid().value() - server.zxid().value());
    }

    /**
     * Decides for the server with the id {@code sid}.
     *
     * @throws CannotVerifyException if that server has not responded
     */
    public static SafeToStop of(EnsembleReport ensemble, long sid) throws CannotVerifyException {
        if (ensemble.isUnreachable()) {
            throw new CannotVerifyException("no server responded: " + ensemble.describeFailures());
        } else if (ensemble.isStandalone()) {
            return new SafeToStop(false, "it is a standalone server, so its clients have no other server to use");
        }
        ServerReport server = ensemble.server(sid);
        if (server == null) {
            throw new CannotVerifyException(whyNotFound(ensemble, sid));
        }
        return of(ensemble, server);
    }

    private static String whyNotFound(EnsembleReport ensemble, long sid) {
        Configuration members = ensemble.configuration();
        String problem = "server " + sid + " is not among the queried servers: ";
        if (members != null && members.member(new ServerId(sid)) == null) {
            return problem + "it is not a member of the ensemble";
        } else if (ensemble.lacksAddresses()) {
            return problem + "add its client address to --servers, or use --config";
        }
        return "server " + sid + " does not respond, or does not report its id: see 'matriarch ensemble status'";
    }
}
