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

    /** The servers that keep the state which this command has given them. */
    private final List<Server> committed = new ArrayList<>();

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
                throw new OperationException("the new configuration has not passed the check on "
                        + plan.server().host()
                        + ". No server was restarted. Correct the cause, and run the command again.");
            }
        }
    }

    /** Updates servers that are not serving. They may need each other for a quorum, so all start before any is awaited. */
    void applyToIdle(List<HostPlan> plans) throws OperationException, IOException, InterruptedException {
        if (plans.isEmpty()) {
            return;
        }
        List<Server> started = new ArrayList<>();
        for (HostPlan plan : plans) {
            if (send(plan, HostAccess.Action.UPDATE)) {
                started.add(plan.server());
            }
        }
        EnsembleReport report = awaitServing(started);
        List<Server> back = started.stream()
                .filter(server -> ManagedEnsemble.isServing(report, server))
                .toList();
        for (Server server : back) {
            commit(server);
        }
        List<Server> failed = plans.stream()
                .map(HostPlan::server)
                .filter(server -> !back.contains(server))
                .toList();
        if (!failed.isEmpty()) {
            throw undo(failed);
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
                        ? undo(List.of(plan.server()))
                        : new OperationException(plan.server().host()
                                + " was not restarted, because the other servers are not a healthy quorum. "
                                + describeCommitted() + " See 'matriarch status', and run the command again.");
            }
            commit(plan.server());
        }
    }

    /** Updates the record of the deployed values on a host that needs no restart. */
    void recordDeployed(HostPlan plan) throws OperationException, IOException, InterruptedException {
        ensemble.requireNone(send(plan, HostAccess.Action.COMMIT) ? List.of() : List.of(plan.server()));
    }

    private void commit(Server server) throws OperationException, IOException, InterruptedException {
        ensemble.require(server, HostAccess.Action.COMMIT);
        committed.add(server);
    }

    /** The servers may need each other for a quorum, so all are rolled back before any is awaited. */
    private OperationException undo(List<Server> servers) throws IOException, InterruptedException {
        List<Server> restored = new ArrayList<>();
        for (Server server : servers) {
            if (ensemble.hosts().run(server, HostAccess.Action.ROLLBACK)) {
                restored.add(server);
            }
        }
        EnsembleReport report = awaitServing(restored);
        StringBuilder message =
                new StringBuilder(ManagedEnsemble.hostsOf(servers) + " did not return with the new state.");
        for (Server server : servers) {
            message.append("\n  ")
                    .append(server.host())
                    .append(
                            !restored.contains(server)
                                    ? ": restoring its former state failed too. Run the command again to retry that."
                                    : ManagedEnsemble.isServing(report, server)
                                            ? " is serving with its former state again."
                                            : " has its former state, but is not serving yet.");
        }
        return new OperationException(message + "\n  " + describeCommitted()
                + " See the server's log, and correct ensemble.json. A large tree may need a longer --restart-wait.");
    }

    private String describeCommitted() {
        return committed.isEmpty()
                ? "No other server was updated."
                : "The new state stays on " + ManagedEnsemble.hostsOf(committed) + ".";
    }

    private boolean awaitServing(Server server) throws InterruptedException {
        return ManagedEnsemble.isServing(awaitServing(List.of(server)), server);
    }

    private EnsembleReport awaitServing(List<Server> servers) throws InterruptedException {
        return poll(report -> servers.stream().allMatch(server -> ManagedEnsemble.isServing(report, server)));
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
                    write(extras.resolve("next"), file, plan.updated(file));
                }
            }
            for (Map.Entry<ManagedFile, String> record : plan.records().entrySet()) {
                write(extras.resolve("record"), record.getKey(), record.getValue());
            }
            return ensemble.hosts().run(plan.server(), action, new HostAccess.Extras(extras, plan.upgrade() != null));
        } finally {
            PrivateFiles.deleteTree(extras);
        }
    }

    /** The parent of {@code directory} is private. */
    private static void write(Path directory, ManagedFile file, String text) throws IOException {
        Files.createDirectories(directory);
        Files.write(directory.resolve(file.fileName()), text.getBytes(HostState.charsetOf(file.fileName())));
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
