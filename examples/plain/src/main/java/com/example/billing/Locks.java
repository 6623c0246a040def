package com.example.billing;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.HeldLocks;
import io.matriarch.candidate.ReadWriteLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Mutual exclusion and counting across instances. */
final class Locks {
    private Locks() {}

    static void closeMonth(ElectionSession session, Ledger ledger) throws InterruptedException {
        // snippet: lock
        try (HeldLock lock = session.lock("/locks/ledger").acquire()) {
            ledger.write("ledger", "month closed", lock.fencingToken());
        }
        // end snippet
    }

    static void updatePrices(ElectionSession session, Ledger ledger) throws InterruptedException {
        // snippet: read-write-lock
        ReadWriteLock prices = session.readWriteLock("/locks/prices");
        try (HeldLock lock = prices.writeLock().acquire()) {
            ledger.write("prices", "updated", lock.fencingToken());
        }
        // end snippet
    }

    static void transfer(ElectionSession session, Runnable transfer) throws InterruptedException {
        // snippet: multi-lock
        List<String> accounts = List.of("/locks/account-1", "/locks/account-2");
        try (HeldLocks locks =
                session.multiLock(accounts).tryAcquire(Duration.ofSeconds(10)).orElseThrow()) {
            transfer.run();
        }
        // end snippet
    }

    static void export(ElectionSession session, Runnable export) throws InterruptedException {
        // snippet: semaphore
        Optional<HeldLock> permit = session.semaphore("/permits/exports", 3).tryAcquire(Duration.ofSeconds(10));
        if (permit.isPresent()) {
            try (HeldLock held = permit.get()) {
                export.run(); // at most three exports run at a time
            }
        }
        // end snippet
    }

    static long nextInvoiceNumber(ElectionSession session) throws InterruptedException {
        // snippet: counter
        long invoiceNumber = session.counter("/counters/invoices").add(1);
        // end snippet
        return invoiceNumber;
    }
}
