package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakRun;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;

/** Changes the leader by transfers and by real elections, and verifies that each change starts a new epoch under another server. */
final class LeaderChanges {
    static final int KILLED_SERVER = 3;

    /** Enough for a kill, freezes and a transfer. */
    static final int MIN_PER_CYCLE = 6;

    /** One in so many leader changes is a transfer. */
    private static final int TRANSFER_INTERVAL = 10;

    private final DeployedEnsemble ensemble;
    private final Administrator administrator;
    private final Events events;
    private final Random random;

    LeaderChanges(DeployedEnsemble ensemble, Administrator administrator, Events events, SoakRun run) {
        this.ensemble = ensemble;
        this.administrator = administrator;
        this.events = events;
        random = run.random("leader changes");
    }

    /** Performs the change with this index in its cycle. The kill comes first, so that its server has the cycle to catch up. */
    void perform(int index) throws IOException {
        if (index == 0) {
            killLeader();
        } else if (isElection(index)) {
            elect(Fault.FREEZE_LEADER, Events.Kind.ELECTIONS_AFTER_FREEZE);
        } else {
            Administrator.Status before = administrator.awaitLeader();
            List<Integer> followers = allBut(before.leader());
            transfer(before, followers.get(random.nextInt(followers.size())));
        }
    }

    static boolean isElection(int index) {
        return index % TRANSFER_INTERVAL != MIN_PER_CYCLE / 2;
    }

    /** Does nothing if the target leads already. */
    void transferTo(int target) {
        Administrator.Status before = administrator.awaitLeader();
        if (before.leader() != target) {
            transfer(before, target);
        }
    }

    private void transfer(Administrator.Status before, int target) {
        AtomicReference<Administrator.Status> current = new AtomicReference<>(before);
        // A leader refuses while the target is catching up.
        Checks.await("server " + target + " has become the leader", () -> {
            int leader = Objects.requireNonNull(current.get()).leader();
            String response = administrator.word(leader, "lead " + target);
            Administrator.Status after = administrator.awaitLeader();
            current.set(after);
            if (after.leader() != target) {
                throw new IOException(response);
            }
            count(Events.Kind.TRANSFERS, before, after);
            return true;
        });
    }

    private void killLeader() throws IOException {
        transferTo(KILLED_SERVER);
        elect(Fault.KILL_LEADER, Events.Kind.ELECTIONS_AFTER_KILL);
        administrator.awaitLeader();
        events.count(Events.Kind.SERVER_RESTARTS);
    }

    /** A frozen leader survives this election, and has to step down and rejoin. */
    private void elect(Fault fault, Events.Kind kind) throws IOException {
        Administrator.Status before = administrator.awaitLeader();
        List<Integer> victims = List.of(before.leader());
        ensemble.inject(fault, victims);
        count(kind, before, administrator.awaitLeader(allBut(before.leader())));
        ensemble.heal(fault, victims);
    }

    private void count(Events.Kind kind, Administrator.Status before, Administrator.Status after) {
        Checks.require(
                after.leader() != before.leader() && after.epoch() > before.epoch(),
                "no new leader from %s to %s",
                before,
                after);
        events.count(kind);
    }

    private static List<Integer> allBut(int server) {
        return DeployedEnsemble.SERVERS.stream()
                .filter(other -> other != server)
                .toList();
    }
}
