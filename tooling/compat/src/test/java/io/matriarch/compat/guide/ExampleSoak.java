package io.matriarch.compat.guide;

import io.matriarch.compat.guide.LedgerTables.Write;
import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.proxy.ClientProxy;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Injects faults into a service, one at a time, and checks that no former leader has written. Subclasses know the kind of work. */
abstract class ExampleSoak {
    /** Longer than the default session timeout of 10 seconds. */
    static final Duration FAULT_TIME = Duration.ofSeconds(15);

    /** A fault lasts this long after the takeover, so that work which was not stopped shows in the ledger. */
    private static final Duration OVERLAP_TIME = Duration.ofSeconds(2);

    final SoakedService service;

    /** The faults so far. The number of a fault is its position, counted from 1. */
    final List<GuideFault> injected = new ArrayList<>();

    /** The time directly before the latest fault. */
    long injectedNanos;

    ExampleSoak(SoakedService service) {
        this.service = service;
    }

    abstract void start() throws Exception;

    /** Arms the gate for the next fault, and starts the instances that are not running. */
    abstract void prepare(GuideFault fault) throws Exception;

    /** Waits until the other instance has taken over. */
    abstract void awaitSuccessor(GuideFault fault, ExampleInstance victim);

    /** Runs between the release of the held write and the restore. */
    abstract void beforeRestore(ExampleInstance victim);

    /** Checks that the work continues after a fault has ended. */
    abstract void awaitRecovery(GuideFault fault);

    /** Ends the work, and checks that nothing was lost or done twice. */
    abstract void audit() throws Exception;

    /** Injects the first fault in any case, and each further one if there is time. */
    final void run(List<GuideFault> faults, BooleanSupplier hasTime) throws Exception {
        service.ensemble.start();
        start();
        for (GuideFault fault : faults) {
            injected.add(fault);
            prepare(fault);
            ExampleInstance victim = service.awaitVictim();
            service.report(fault + " hits " + victim.name());
            injectedNanos = System.nanoTime();
            inject(fault, victim);
            awaitRecovery(fault);
            if (!hasTime.getAsBoolean()) {
                break;
            }
        }
        audit();
        checkOrder();
        service.report(injected.size() + " of " + faults.size() + " faults injected");
    }

    private void inject(GuideFault fault, ExampleInstance victim) throws IOException {
        switch (fault) {
            case KILL, DEPLOYMENT -> {
                if (fault == GuideFault.KILL) {
                    victim.process().kill().awaitExit();
                } else {
                    victim.process().terminate();
                    SoakedService.letPass(
                            Duration.ofSeconds(1)); // the write is still in progress when the shutdown begins
                }
                service.gate.release();
                awaitSuccessor(fault, victim);
                victim.process().awaitExit(SoakedService.BOUND);
            }
            case PAUSE, PAUSE_BEFORE_COMMIT -> {
                ProcessSignal.STOP.sendTo(victim.process().pid());
                service.gate.release();
                awaitSuccessor(fault, victim);
                SoakedService.letPass(OVERLAP_TIME);
                ProcessSignal.CONT.sendTo(victim.process().pid());
            }
            case CUT_FROM_SERVERS -> cut(fault, victim, victim.toServer);
            case CUT_FROM_DATABASE -> cut(fault, victim, victim.toDatabase);
            case OUTAGE -> {
                service.ensemble.kill();
                SoakedService.letPass(FAULT_TIME);
                service.gate.release();
                service.ensemble.start();
            }
            case RESTORE -> {
                service.gate.release();
                beforeRestore(victim);
                service.ensemble.restore();
            }
            case BUSY_POOL -> {
                SoakedService.letPass(FAULT_TIME);
                service.gate.release();
                expectHeldWrite(fault);
            }
        }
    }

    /** A transaction or a job's run stays open while the servers are unreachable. Any other work continues until it is stopped. */
    private void cut(GuideFault fault, ExampleInstance victim, ClientProxy path) throws IOException {
        path.dropTraffic();
        boolean staysOpen = service.scenario.isTransactional() || service.scenario == GuideScenario.JOBS;
        if (fault == GuideFault.CUT_FROM_DATABASE || !staysOpen) {
            service.gate.release();
        } else if (service.scenario == GuideScenario.KAFKA) {
            SoakedService.letPass(FAULT_TIME); // Kafka leaves a blocked listener its partitions for five minutes
            service.gate.release();
        }
        if (fault == GuideFault.CUT_FROM_DATABASE && !service.program.example().contains(".healthy(")) {
            SoakedService.letPass(FAULT_TIME); // only a health check makes such a leader step down
        } else {
            awaitSuccessor(fault, victim);
            SoakedService.letPass(OVERLAP_TIME);
        }
        service.gate.release();
        path.heal();
    }

    /** Checks that the fault has not cut the work short. */
    final void expectHeldWrite(GuideFault fault) {
        service.expect(
                "the write that " + fault + " hit is committed",
                FAULT_TIME,
                () -> service.tables.has("fault = " + injected.size()));
    }

    /** A lease cannot recall a write that is held for longer than a session. The reader's ledger rejects it by its token. */
    private static boolean mayBeLate(GuideFault fault) {
        return fault == GuideFault.PAUSE || fault == GuideFault.CUT_FROM_SERVERS;
    }

    private void checkOrder() throws SQLException {
        List<Write> writes = service.tables.writes();
        List<Write> late = WriteOrder.late(writes).stream()
                .filter(write -> service.scenario.isTransactional()
                        || write.fault() == 0
                        || !mayBeLate(injected.get(write.fault() - 1)))
                .toList();
        if (!late.isEmpty()) {
            service.violate(late.size() + " writes of former leaders were committed, first " + late.get(0));
        }
        service.report(writes.size() + " writes");
    }
}
