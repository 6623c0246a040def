package com.example.billing;

import io.matriarch.spring.CurrentLeadership;
import io.matriarch.spring.LeaderOnly;
import io.matriarch.spring.ScheduledOnce;
import java.time.Instant;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Work that must not run on two instances. */
@Component
class BillingTasks {
    private final Ledger ledger;

    BillingTasks(Ledger ledger) {
        this.ledger = ledger;
    }

    // snippet: spring-leader-only
    @LeaderOnly
    @Scheduled(fixedDelayString = "1s")
    void relayOutbox() {
        ledger.write("outbox", "relayed", CurrentLeadership.get().fencingToken());
    }
    // end snippet

    // snippet: spring-named-election
    @LeaderOnly("reports")
    @Scheduled(fixedDelayString = "2s")
    void refreshReports() {
        ledger.write("reports", "refreshed", CurrentLeadership.get().fencingToken());
    }
    // end snippet

    // snippet: spring-scheduled-once
    @ScheduledOnce(name = "invoices", cron = "${billing.invoices.cron:0 0 3 * * MON-FRI}", zone = "Europe/Berlin")
    void sendInvoices(Instant due) {
        ledger.write("invoices", "sent for " + due, CurrentLeadership.get().fencingToken());
    }
    // end snippet
}
