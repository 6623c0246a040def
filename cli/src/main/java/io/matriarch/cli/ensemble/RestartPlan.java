package io.matriarch.cli.ensemble;

import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The order of a rolling restart: observers, then followers, then the leader. Leadership therefore moves only once, to a server that has
 * already been restarted.
 *
 * @param order the server ids
 */
record RestartPlan(List<Long> order) {

    /**
     * Creates the plan.
     *
     * @throws CannotVerifyException if any member is not serving, because a restart would reduce availability further
     */
    static RestartPlan of(EnsembleReport ensemble) throws CannotVerifyException {
        List<String> absent = new ArrayList<>();
        if (ensemble.isUnreachable()) {
            throw new CannotVerifyException("restart not started: no server responded: "
                    + ensemble.servers().stream()
                            .map(server -> server.address() + ": " + server.failure())
                            .collect(Collectors.joining(", ")));
        } else if (ensemble.isStandalone()) {
            throw new CannotVerifyException(
                    "restart not started: the server is standalone, so its clients have no other server to use");
        }
        for (ServerReport server : ensemble.servers()) {
            if (!server.isServing() || server.sid() == null) {
                absent.add(
                        server.sid() == null
                                ? server.name() + " does not report its id"
                                : server.name() + " is not serving");
            }
        }
        absent.addAll(ensemble.unaskedInWords());
        if (ensemble.leader() == null) {
            absent.add(ensemble.isLedByAnother() ? "the leader was not reached" : "there is no leader");
        }
        if (!absent.isEmpty()) {
            throw new CannotVerifyException("restart not started: " + String.join(", ", absent)
                    + "; list all servers with --servers or --config, and see 'matriarch ensemble status'");
        }
        return new RestartPlan(ensemble.servers().stream()
                .sorted(Comparator.comparingInt(RestartPlan::rank)
                        .thenComparing(server -> Objects.requireNonNull(server.sid())))
                .map(server -> Objects.requireNonNull(server.sid()))
                .toList());
    }

    private static int rank(ServerReport server) {
        if (server.role() == PeerState.OBSERVING) {
            return 0;
        }
        return server.isLeading() ? 2 : 1;
    }
}
