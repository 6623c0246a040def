package io.matriarch.compat.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.guide.LedgerTables.Write;
import java.io.IOException;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;

/**
 * The soak of the nightly job. Each fault hits the run of one night. Between the nights, the instances are stopped and the wall clock is
 * set forward, so the example keeps its schedule.
 */
final class ScheduledSoak extends ExampleSoak {
    private static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

    /** The instances start this long before a run is due. */
    private static final Duration LEAD = Duration.ofSeconds(8);

    private final List<String> times = new ArrayList<>();
    private final boolean retries;
    private ZonedDateTime night = LocalDate.now(ZONE)
            .with(TemporalAdjusters.next(DayOfWeek.SUNDAY))
            .atTime(3, 0)
            .atZone(ZONE);

    ScheduledSoak(SoakedService service) {
        super(service);
        assertThat(service.program.example())
                .as("the schedule that the soak expects")
                .contains("\"0 3 * * mon-fri\"", ZONE.getId());
        retries = service.program.example().contains(".retryAbandoned(");
    }

    /** The job is first deployed on a Sunday. It has no missed times before a leader has stored it. */
    @Override
    void start() {
        service.setClock(night.toInstant());
        service.startMissingInstances();
        service.awaitParticipants();
        service.expect("the job is stored", SoakedService.BOUND, () -> service.ensemble.exists("/jobs/invoices/since"));
    }

    @Override
    void prepare(GuideFault fault) throws IOException {
        service.stopInstances();
        if (fault == GuideFault.RESTORE) {
            service.ensemble.backUp();
        }
        night = night.plusDays(night.getDayOfWeek() == DayOfWeek.FRIDAY ? 3 : 1);
        times.add(night.toInstant().toString());
        service.setClock(night.toInstant().minus(LEAD));
        service.gate.arm(injected.size(), fault, night.toInstant().toString());
        service.startMissingInstances();
    }

    /** The ledger shows a successor only if it retries the run. */
    @Override
    void awaitSuccessor(GuideFault fault, ExampleInstance victim) {
        if (retries && abandonsTheRun(fault)) {
            service.expect(
                    "a successor retries the run after " + fault,
                    SoakedService.BOUND,
                    () -> service.tables.has("entry LIKE '%" + night.toInstant() + "'"));
        } else if (fault != GuideFault.DEPLOYMENT) {
            SoakedService.letPass(FAULT_TIME);
        }
    }

    private static boolean abandonsTheRun(GuideFault fault) {
        return fault == GuideFault.KILL || fault == GuideFault.PAUSE || fault == GuideFault.CUT_FROM_SERVERS;
    }

    /** Only the process that did the run can know of it after the restore. */
    @Override
    void beforeRestore(ExampleInstance victim) {
        expectHeldWrite(GuideFault.RESTORE);
        service.instances.stream()
                .filter(instance -> instance != victim)
                .forEach(instance -> instance.process().terminate().awaitExit());
    }

    @Override
    void awaitRecovery(GuideFault fault) {
        // An outage interrupts a run that has a retry left, because the retry is then due.
        if (fault == GuideFault.DEPLOYMENT || (fault == GuideFault.OUTAGE && !retries)) {
            expectHeldWrite(fault);
        }
        // A second run would start once the old sessions have expired.
        boolean waitsForExpiry = fault == GuideFault.OUTAGE || fault == GuideFault.RESTORE;
        SoakedService.letPass(waitsForExpiry ? FAULT_TIME.plusSeconds(5) : Duration.ofSeconds(3));
    }

    @Override
    void audit() throws SQLException {
        service.stopInstances();
        List<Write> writes = new ArrayList<>(service.tables.writes());
        writes.removeAll(WriteOrder.late(writes)); // the reader's ledger rejects these, and checkOrder limits them
        for (int i = 0; i < times.size(); i++) {
            String time = times.get(i);
            List<Write> runs = writes.stream()
                    .filter(write -> write.entry().endsWith(time))
                    .toList();
            writes.removeAll(runs);
            if (!isPermitted(injected.get(i), runs)) {
                service.violate(injected.get(i) + ": " + runs.size() + " runs for " + time + ": " + runs);
            }
        }
        if (!writes.isEmpty()) {
            service.violate("runs for times that were not scheduled: " + writes);
        }
    }

    private boolean isPermitted(GuideFault fault, List<Write> runs) {
        if (fault == GuideFault.RESTORE) {
            return !runs.isEmpty()
                    && runs.stream().map(Write::instance).distinct().count() == runs.size();
        }
        return runs.size() == 1 || (runs.isEmpty() && !retries && abandonsTheRun(fault));
    }
}
