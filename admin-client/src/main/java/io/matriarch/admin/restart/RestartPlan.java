package io.matriarch.admin.restart;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The order of a rolling restart: observers, then followers, then the leader. Leadership therefore moves only once, to a server that has
 * already been restarted.
 *
 * @param order the server ids
 */
public record RestartPlan(List<Long> order) {

    /**
     * Creates the plan.
     *
     * @throws CannotVerifyException if any member is not serving, because a restart would reduce availability further
     */
    public static RestartPlan of(EnsembleReport ensemble) throws CannotVerifyException {
        if (ensemble.isUnreachable()) {
            throw new CannotVerifyException("restart not started: no server responded: " + ensemble.describeFailures());
        } else if (ensemble.isStandalone()) {
            throw new CannotVerifyException(
                    "restart not started: the server is standalone, so its clients have no other server to use");
        }
        List<String> absent = obstacles(ensemble);
        if (!absent.isEmpty()) {
            throw new CannotVerifyException("restart not started: " + String.join(", ", absent)
                    + (ensemble.lacksAddresses() ? "; list all servers with --servers or --config, and" : ";")
                    + " see 'matriarch ensemble status'");
        }
        return new RestartPlan(members(ensemble).stream()
                .sorted(Comparator.comparingInt(RestartPlan::rank)
                        .thenComparing(server -> Objects.requireNonNull(server.sid())))
                .map(server -> Objects.requireNonNull(server.sid()))
                .toList());
    }

    /** Returns the conditions that prevent a rolling restart from starting. */
    public static List<String> obstacles(EnsembleReport ensemble) {
        String contested = ensemble.whyLeaderIsContested();
        if (contested != null) {
            return List.of(contested);
        }
        List<String> absent = new ArrayList<>();
        for (ServerReport server : members(ensemble)) {
            if (server.failure() != null) {
                absent.add(server.name() + " does not respond");
            } else if (!server.isServing()) {
                absent.add(server.name() + " is not serving");
            } else if (server.sid() == null) {
                absent.add(server.name() + " does not report its id");
            }
        }
        absent.addAll(ensemble.describeUnqueried());
        if (ensemble.leader() == null) {
            absent.add(ensemble.isLedByAnother() ? "the leader was not reached" : "there is no leader");
        } else if (ensemble.configuration() == null) {
            absent.add(SafeToStop.UNKNOWN_MEMBERS);
        }
        return List.copyOf(absent);
    }

    private static List<ServerReport> members(EnsembleReport ensemble) {
        return ensemble.servers().stream().filter(ensemble::isMember).toList();
    }

    private static int rank(ServerReport server) {
        if (server.role() == PeerState.OBSERVING) {
            return 0;
        }
        return server.isLeading() ? 2 : 1;
    }
}
