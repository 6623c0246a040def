package io.matriarch.provision.ensemble;

import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.admin.restart.RollingRestart;
import io.matriarch.provision.directory.Inventory;
import io.matriarch.provision.directory.Inventory.Server;
import io.matriarch.provision.directory.PrivateFiles;
import io.matriarch.provision.host.HostAccess;
import io.matriarch.provision.host.HostState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Gives servers new settings or software, one at a time. A host keeps its former state until its server is back, and gets that state again
 * if the server does not return.
 */
final class HostUpdates {
    private static final long POLL_MILLIS = 250;

    private final ManagedEnsemble ensemble;
    private final StepRunner runner;
    private final long returnMillis;

    /** {@code returnMillis} is the time in which a server must be serving again. */
    HostUpdates(ManagedEnsemble ensemble, StepRunner runner, long returnMillis) {
        this.ensemble = ensemble;
        this.runner = runner;
        this.returnMillis = returnMillis;
    }

    /** Ends the updates that an earlier command has left unfinished. Returns whether there were any. */
    boolean finishInterrupted(Map<Server, HostState> states)
            throws OperationException, IOException, InterruptedException {
        boolean hasAny = false;
        for (Map.Entry<Server, HostState> host : states.entrySet()) {
            HostState state = host.getValue();
            Server server = host.getKey();
            if (state.update() != HostState.Update.NONE) {
                hasAny = true;
                runner.report(server.host() + ": an earlier update was interrupted");
                boolean isBack =
                        state.update() == HostState.Update.UNCONFIRMED && state.isRunning() && awaitServing(server);
                ensemble.require(server, isBack ? HostAccess.Action.COMMIT : HostAccess.Action.ROLLBACK);
            }
        }
        return hasAny;
    }

    /** Runs {@code server --check} with each host's new state, before any server is stopped. */
    void check(List<HostPlan> plans) throws OperationException, IOException, InterruptedException {
        for (HostPlan plan : plans) {
            if (!send(plan, HostAccess.Action.CHECK)) {
                throw new OperationException(
                        "the server on " + plan.server().host()
                                + " would not start with the new configuration. No server was restarted. Correct ensemble.json, and run the command again.");
            }
        }
    }

    /** Updates servers that are not serving. They may need each other for a quorum, so all start before any is awaited. */
    void applyToIdle(List<HostPlan> plans) throws OperationException, IOException, InterruptedException {
        for (HostPlan plan : plans) {
            if (!send(plan, HostAccess.Action.UPDATE)) {
                throw undo(plan.server());
            }
        }
        for (HostPlan plan : plans) {
            if (!awaitServing(plan.server())) {
                throw undo(plan.server());
            }
            ensemble.require(plan.server(), HostAccess.Action.COMMIT);
        }
    }

    /** Restarts serving servers: observers, followers, and then whichever server leads. */
    void applyToServing(List<HostPlan> plans) throws OperationException, IOException, InterruptedException {
        List<HostPlan> left = new ArrayList<>(plans);
        while (!left.isEmpty()) {
            ServerReport leader = ensemble.query().leader();
            Long leaderId = leader == null ? null : leader.sid();
            left.sort(Comparator.comparing((HostPlan plan) ->
                            Objects.equals(leaderId, plan.server().id()))
                    .thenComparing(plan -> plan.server().role() == Inventory.Role.VOTER));
            HostPlan plan = left.remove(0);
            Restart restart = new Restart(plan);
            boolean isOutage = plan.server().role() == Inventory.Role.VOTER && !ensemble.survivesARestart();
            boolean isBack = isOutage
                    ? restart.send() && awaitServing(plan.server())
                    : new RollingRestart(restart, runner::report)
                            .restart(plan.server().id());
            if (!isBack) {
                throw restart.isSent
                        ? undo(plan.server())
                        : new OperationException(plan.server().host()
                                + " was not restarted, because the other servers are not a healthy quorum."
                                + " See 'matriarch status', and run the command again.");
            }
            ensemble.require(plan.server(), HostAccess.Action.COMMIT);
        }
    }

    private OperationException undo(Server server) throws IOException, InterruptedException {
        boolean isRestored = ensemble.hosts().run(server, HostAccess.Action.ROLLBACK);
        return new OperationException(
                "server " + server.id() + " on " + server.host() + " did not return with the new state. "
                        + (!isRestored
                                ? "Restoring its former state failed too. Run the command again to retry that."
                                : (awaitServing(server)
                                                ? "It is serving with its former state again"
                                                : "It has its former state, but is not serving yet")
                                        + ", and no further server was changed. See its log, and correct ensemble.json. A large tree may need a longer --restart-wait."));
    }

    private boolean awaitServing(Server server) throws InterruptedException {
        return ManagedEnsemble.isServing(poll(report -> ManagedEnsemble.isServing(report, server)), server);
    }

    private EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException {
        TimeLimit limit = TimeLimit.after(returnMillis);
        EnsembleReport report = ensemble.query();
        while (!isDone.test(report) && limit.pause(POLL_MILLIS)) {
            report = ensemble.query();
        }
        return report;
    }

    private boolean send(HostPlan plan, HostAccess.Action action) throws IOException, InterruptedException {
        Path extras = Files.createTempDirectory("matriarch-update");
        try {
            for (ManagedFile file : ManagedFile.values()) {
                if (file == ManagedFile.SETTINGS || plan.changes().stream().anyMatch(change -> change.file() == file)) {
                    PrivateFiles.write(extras.resolve("next").resolve(file.fileName()), plan.updated(file));
                }
            }
            return ensemble.hosts().run(plan.server(), action, new HostAccess.Extras(extras, plan.upgrade() != null));
        } finally {
            PrivateFiles.deleteTree(extras);
        }
    }

    private final class Restart implements RollingRestart.Operations {
        private final HostPlan plan;
        private boolean isSent;

        Restart(HostPlan plan) {
            this.plan = plan;
        }

        boolean send() throws IOException, InterruptedException {
            isSent = true;
            return HostUpdates.this.send(plan, HostAccess.Action.UPDATE);
        }

        @Override
        public EnsembleReport query() {
            return ensemble.query();
        }

        @Override
        public int restart(ServerReport server) throws IOException, InterruptedException {
            return send() ? 0 : 1;
        }

        @Override
        public String handOver(ServerReport leader, ServerReport next) {
            try {
                return ensemble.transferLeadership(leader, Objects.requireNonNull(next.sid()));
            } catch (IOException e) {
                return "the request failed; the leader will transfer leadership when it shuts down";
            }
        }

        @Override
        public EnsembleReport poll(Predicate<EnsembleReport> isDone) throws InterruptedException {
            return HostUpdates.this.poll(isDone);
        }
    }
}
