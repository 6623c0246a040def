package io.matriarch.admin.restart;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.report.Outcome;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking whether a server can be stopped without an outage.
 *
 * @param outcome done if the other servers can keep serving
 * @param reason the explanation for the user
 */
public record SafeToStop(Outcome outcome, String reason) {
    /** The maximum lag, in transactions, of a follower that counts as caught up. It allows for transactions in flight. */
    public static final long MAX_LAG = 1000;

    /** The explanation for an ensemble whose servers are serving, but have not reported their membership. */
    public static final String UNKNOWN_MEMBERS = "no server reported the membership, so there may be further voters:"
            + " use --config, or credentials that may read /zookeeper/config";

    /** Returns whether the stop was shown to be safe. */
    public boolean isSafe() {
        return outcome == Outcome.DONE;
    }

    /** Checks whether {@code server} is safe to stop. */
    public static SafeToStop of(EnsembleReport ensemble, ServerReport server) {
        String doubt = whyUnknown(ensemble);
        ServerReport leader = ensemble.leader();
        if (doubt != null) {
            return new SafeToStop(Outcome.UNKNOWN, doubt);
        } else if (leader == null) {
            return new SafeToStop(
                    Outcome.NOT_DONE, "there is no leader: stopping a server now could prevent an election");
        }
        List<ServerReport> left = ensemble.servingVotersWithout(server);
        // A server that is no voter here can still be one in the files of other servers.
        if (!ensemble.isVoter(server) && left.equals(ensemble.servingVoters())) {
            return new SafeToStop(
                    Outcome.DONE,
                    server.name() + (ensemble.isMember(server) ? " is an observer" : " is not a member")
                            + ": stopping it affects only its own clients");
        }
        Configuration members = ensemble.configuration();
        if (members == null) {
            return new SafeToStop(Outcome.UNKNOWN, UNKNOWN_MEMBERS);
        } else if (members.groups() != null && left.stream().anyMatch(one -> one.sid() == null)) {
            return new SafeToStop(
                    Outcome.UNKNOWN, "the weight of a server that does not report its id is unknown: use --config");
        } else if (!ensemble.isQuorum(left)) {
            boolean isUnknown = ensemble.couldBeQuorumWithout(server, left);
            return new SafeToStop(
                    isUnknown ? Outcome.UNKNOWN : Outcome.NOT_DONE,
                    "without " + server.name() + ", " + left.size() + " of " + ensemble.voterCount()
                            + (isUnknown ? " voters are known to remain" : " voters would remain")
                            + ", which is not a quorum: " + missing(ensemble, server, left));
        }
        return judgeLag(ensemble, server, leader, left);
    }

    /** Returns why the report allows no conclusion about any server, or null. */
    private static @Nullable String whyUnknown(EnsembleReport ensemble) {
        String contested = ensemble.whyLeaderIsContested();
        if (contested != null) {
            return contested;
        } else if (ensemble.isLedByAnother()) {
            return "the leader was not reached, so the lag of the other servers is unknown";
        }
        return ensemble.leader() == null && ensemble.couldBeQuorum(ServerReport::isUnreadable)
                ? "no responding server has a leader, but the other servers may have one"
                : null;
    }

    private static SafeToStop judgeLag(
            EnsembleReport ensemble, ServerReport server, ServerReport leader, List<ServerReport> left) {
        List<ServerReport> close =
                left.stream().filter(one -> lag(leader, one) <= MAX_LAG).toList();
        List<ServerReport> current = close.stream()
                .filter(one -> one.sid() == null || !leader.lagging().contains(one.sid()))
                .toList();
        if (!ensemble.isQuorum(current)) {
            String lag = "too many other voters lag behind the leader by more than "
                    + (ensemble.isQuorum(close) ? "half a tick" : MAX_LAG + " transactions");
            return ensemble.couldBeQuorumWithout(server, current)
                    ? new SafeToStop(Outcome.UNKNOWN, lag + " or were not read: " + missing(ensemble, server, left))
                    : new SafeToStop(Outcome.NOT_DONE, lag);
        }
        if (server.failure() != null) {
            return new SafeToStop(
                    Outcome.DONE,
                    server.name() + " does not respond, and the other servers have a quorum" + " without it");
        }
        String rest = left.size() + " of " + ensemble.voterCount() + " voters remain";
        String advice = server.standing() == null
                ? ": clients may wait for an election; "
                : ": transfer leadership first, or clients will wait for an election; ";
        return new SafeToStop(
                Outcome.DONE, server.equals(leader) ? server.name() + " is the leader" + advice + rest : rest);
    }

    private static String missing(EnsembleReport ensemble, ServerReport server, List<ServerReport> left) {
        List<String> absent = new ArrayList<>(ensemble.servers().stream()
                .filter(one -> !one.equals(server) && ensemble.isVoter(one) && !one.isServing())
                .map(one -> one.name() + " " + stateOf(one))
                .toList());
        ensemble.servers().stream()
                .filter(one -> !one.equals(server) && ensemble.isVoter(one) && !left.contains(one))
                .map(ensemble::disagreement)
                .filter(Objects::nonNull)
                .forEach(absent::add);
        absent.addAll(ensemble.describeUnqueried());
        return absent.isEmpty() ? "the ensemble has too few voters" : String.join(", ", absent);
    }

    private static String stateOf(ServerReport server) {
        if (server.failure() != null) {
            return server.isUnreadable() ? "could not be read (" + server.failure() + ")" : "does not respond";
        } else if (server.warnings().contains(OverloadCount.TOO_SMALL)) {
            return "is too small for the tree";
        }
        boolean isJoining = server.role() == PeerState.FOLLOWING || server.role() == PeerState.LEADING;
        return isJoining ? "is synchronizing" : "is looking for a leader";
    }

    /**
     * Returns the number of transactions that {@code server} is behind {@code leader}, or {@code Long.MAX_VALUE} if it is in an older
     * epoch.
     */
    public static long lag(ServerReport leader, ServerReport server) {
        if (leader.zxid().epoch() > server.zxid().epoch()) {
            // A server that has joined the leader's epoch has all transactions of earlier epochs.
            // ZooKeeper reports no epoch, but a session that it has opened was committed by the leader.
            boolean hasJoined =
                    server.epoch() >= leader.epoch() || server.view().sessionId() != 0;
            return hasJoined ? leader.zxid().counter() : Long.MAX_VALUE;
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
            return new SafeToStop(
                    Outcome.NOT_DONE, "it is a standalone server, so its clients have no other server to use");
        }
        String separate = ensemble.whyNotOneEnsemble();
        if (separate != null) {
            return new SafeToStop(Outcome.UNKNOWN, separate);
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
