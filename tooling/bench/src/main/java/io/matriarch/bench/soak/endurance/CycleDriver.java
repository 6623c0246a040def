package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.harness.client.RawSession;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Performs the events of one cycle, and brings the ensemble back to the same state for the measurements. */
final class CycleDriver implements AutoCloseable {
    /** The leader during the steady phase and during all measurements. A leader has more threads, descriptors and series. */
    private static final int USUAL_LEADER = 1;

    /** A step has one round of the fleet, at most one leader change, and at most this many sessions. */
    private static final int SESSIONS_PER_STEP = 500;

    private static final int MIN_STEPS = 8;

    /** Servers keep their threads for TLS handshakes, and the series of a deleted znode, for 5 s. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(6);

    private final EnduranceSettings settings;
    private final DeployedEnsemble ensemble;
    private final Administrator administrator;
    private final FleetProcess fleet;
    private final Events events;
    private final SessionChurn churn;
    private final LeaderChanges leaders;
    private final CounterWraps wraps;
    private boolean hasShortEpochs;
    private int cycle;

    CycleDriver(
            EnduranceSettings settings,
            DeployedEnsemble ensemble,
            Administrator administrator,
            FleetProcess fleet,
            Events events) {
        this.settings = settings;
        this.ensemble = ensemble;
        this.administrator = administrator;
        this.fleet = fleet;
        this.events = events;
        churn = new SessionChurn(ensemble, events, settings.run().seed());
        leaders = new LeaderChanges(ensemble, administrator, events, settings.run());
        wraps = new CounterWraps(administrator, events);
    }

    /** Runs the sessions that fill the servers' bounded tables, whatever the scale. */
    void start() throws IOException {
        leaders.transferTo(USUAL_LEADER);
        administer(SessionRequests.create(ChurnSession.PARENT, SessionRequests.PERSISTENT, Acl.OPEN));
        fleet.startRound();
        fleet.awaitRound();
        churn.start();
        for (int done = 0; done < ChurnSession.FILLING_SESSIONS; done += SESSIONS_PER_STEP) {
            churn.add(SESSIONS_PER_STEP);
            churn.awaitBacklog(0);
        }
    }

    void runCycle(Phase phase) throws IOException {
        cycle++;
        // Applications come and go, and the servers have metrics for each top-level znode.
        String application = "/application-" + cycle;
        administer(
                SessionRequests.create(application, SessionRequests.PERSISTENT, Acl.OPEN),
                new Request.GetData(application, false));
        int duringCommands = settings.sessions(phase) / 5;
        runSteps(phase, settings.sessions(phase) - duringCommands);
        fleet.endCycle(cycle);
        churn.add(duringCommands);
        renewCertificates();
        ensemble.backUpOnce();
        events.count(Events.Kind.ONE_SHOT_BACKUPS);
        churn.awaitBacklog(0);
        administer(new Request.Delete(application, -1));
        if (phase == Phase.RESTARTS) {
            wraps.wrapZxid();
        }
        wraps.wrapSeeded(cycle);
        settle();
    }

    private void runSteps(Phase phase, int sessions) throws IOException {
        int changes = settings.leaderChanges(phase);
        int steps = Math.max(Math.max(MIN_STEPS, changes), sessions / SESSIONS_PER_STEP);
        for (int step = 0; step < steps; step++) {
            int batch = sessions / steps + (step < sessions % steps ? 1 : 0);
            churn.add(batch);
            fleet.startRound();
            if (step < changes) {
                leaders.perform(step);
            } else if (phase == Phase.RESTARTS && step == 0) {
                restartAll();
            }
            fleet.awaitRound();
            churn.awaitBacklog(batch / 2);
        }
    }

    /** The first rolling restart is that of a deploy. The others come from the command for this purpose. */
    private void restartAll() throws IOException {
        Map<Integer, Long> before = new TreeMap<>();
        for (int server : DeployedEnsemble.SERVERS) {
            before.put(server, ensemble.pid(server));
        }
        if (hasShortEpochs) {
            ensemble.inject(Fault.ROLLING_RESTART, DeployedEnsemble.SERVERS);
        } else {
            ensemble.deploySetting(CounterWraps.SHORT_EPOCH_SETTING);
            hasShortEpochs = true;
        }
        administrator.awaitLeader();
        for (Map.Entry<Integer, Long> server : before.entrySet()) {
            Checks.require(
                    ensemble.pid(server.getKey()) != server.getValue(), "server %d did not restart", server.getKey());
            events.count(Events.Kind.SERVER_RESTARTS);
        }
        events.count(Events.Kind.ROLLING_RESTARTS);
    }

    private void renewCertificates() throws IOException {
        List<String> before = certificates();
        ensemble.renewCertificates();
        administrator.reloadCertificate();
        Checks.require(Collections.disjoint(before, certificates()), "a server has kept its certificate");
        events.count(Events.Kind.RENEWALS);
    }

    private List<String> certificates() throws IOException {
        List<String> fingerprints = new ArrayList<>();
        for (int server : DeployedEnsemble.SERVERS) {
            fingerprints.add(administrator.status(server).certificate());
        }
        return fingerprints;
    }

    private void settle() throws IOException {
        leaders.transferTo(USUAL_LEADER);
        Checks.await(
                "only the fleet has sessions",
                () -> administrator.status(USUAL_LEADER).sessions() == LibraryFleet.INSTANCES);
        // Only a new write shows that the backup is connected to this leader.
        administer(new Request.SetData(ChurnSession.PARENT, Bytes.utf8(""), -1));
        long committed = administrator.status(USUAL_LEADER).lastCommitted();
        Checks.await("the backup has caught up", () -> ensemble.backedUpZxid() >= committed);
        long endNanos = System.nanoTime() + QUIET_PERIOD.toNanos();
        Checks.await("the servers have been idle", () -> System.nanoTime() - endNanos >= 0);
    }

    /** Returns the current epoch. */
    long epoch() {
        return administrator.awaitLeader().epoch();
    }

    private void administer(Request... requests) throws IOException {
        administrator.awaitLeader();
        try (RawSession session = administrator.openSession(USUAL_LEADER)) {
            SessionRequests.callAll(session, List.of(requests));
            session.call(new Request.CloseSession());
        }
    }

    @Override
    public void close() {
        churn.close();
    }
}
