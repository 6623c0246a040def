package io.matriarch.core.peer;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.port.LogLimiter;
import io.matriarch.core.zab.role.ZabContext;

/** Keeps the heap's ledger current, and reports suppressed log lines. Neither is urgent enough for a deadline. */
record Housekeeping(ZabContext zab) implements Component {
    @Override
    public void timePassed(Role role) {
        LogLimiter limiter = zab.history().memory().overload().limiter();
        if (limiter.hasSuppressed()) {
            limiter.tick(zab.now().wallMillis(), zab.out()::trace);
        }
    }

    @Override
    public void endStep(Role role) {
        MemoryLimits memory = zab.history().memory();
        memory.ledger().tick(zab.now());
        memory.check(zab.history().tree().heapBytes(), zab.out());
    }
}
