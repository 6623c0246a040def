package com.example.billing;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.Shares;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/** Work that is divided among instances by time or by partition. */
final class Jobs {
    private Jobs() {}

    static ScheduledJob invoices(ElectionSession session, Ledger ledger) {
        // snippet: job
        Schedule weekdays = Schedule.cron("0 3 * * mon-fri", ZoneId.of("Europe/Berlin"));
        ScheduledJob job = session.job("/jobs/invoices", weekdays)
                .start((due, leadership) -> ledger.write("invoices", "sent for " + due, leadership.fencingToken()));
        // end snippet
        return job;
    }

    static ScheduledJob exchangeRates(ElectionSession session, Ledger ledger) {
        // snippet: job-interval
        ScheduledJob job = session.job("/jobs/rates", Schedule.every(Duration.ofSeconds(2)))
                .missedRuns(ScheduledJob.MissedRuns.NONE)
                .start((due, leadership) -> ledger.write("rates", "fetched", leadership.fencingToken()));
        // end snippet
        return job;
    }

    static Shares payments(ElectionSession session, Ledger ledger) {
        // snippet: shares
        Shares shares = session.share("/shares/payments", List.of("0", "1", "2", "3"))
                .overrun((partition, leadership) -> System.err.println("Partition " + partition + " did not stop"))
                .start((partition, leadership) -> {
                    while (leadership.isCurrent()) {
                        ledger.write("payments-" + partition, "settled", leadership.fencingToken());
                        Thread.sleep(5000); // interrupted when the partition moves to another instance
                    }
                });
        // end snippet
        return shares;
    }
}
