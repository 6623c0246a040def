package io.matriarch.cli.ensemble;

import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The order in which an ensemble is restarted: observers, then followers, the leader last, so that leadership moves once
 * only, to a server that has been restarted already.
 *
 * @param order server ids
 */
record RestartPlan(List<Long> order) {

    /**
     * Plans it.
     *
     * @throws CannotVerifyException if not everybody is there and serves: a restart would then take more away
     */
    static RestartPlan of(EnsembleReport ensemble) throws CannotVerifyException {
        List<String> absent = new ArrayList<>();
        if (ensemble.isSilent()) {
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
