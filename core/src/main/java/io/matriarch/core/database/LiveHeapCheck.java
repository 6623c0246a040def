package io.matriarch.core.database;

/**
 * Corrects a {@link HeapLedger} that is lower than the measured live heap. Only two full collections in a row can raise the correction,
 * because other measurements include garbage, and one alone may have met a short peak. Any measurement can lower it.
 */
public final class LiveHeapCheck {
    /** A correction that no full collection confirms for this long is halved, because its cause may be garbage by now. */
    private static final long HALF_LIFE_MILLIS = 30_000;

    private final HeapLedger ledger;
    private final MemoryBudget budget;
    private long lastExplainedBytes;
    private long lastExcessBytes;
    private long confirmedMillis;

    public LiveHeapCheck(MemoryLimits limits) {
        this.ledger = limits.ledger();
        this.budget = limits.budget();
    }

    /** Records the heap use after a full collection that ran since the last {@link #sampled}. */
    public void collected(long liveBytes, long nowMillis) {
        // Even a full collection leaves some garbage in dense parts of the heap.
        long excessBytes = liveBytes - liveBytes / 32 - Math.max(lastExplainedBytes, ledger.explainedBytes());
        correct(Math.min(excessBytes, lastExcessBytes));
        lastExcessBytes = excessBytes;
        confirmedMillis = nowMillis;
    }

    /** Records the current heap use, including garbage. */
    public void sampled(long usedBytes, long nowMillis) {
        lastExplainedBytes = ledger.explainedBytes();
        ledger.agePeak();
        lastExcessBytes = Math.min(lastExcessBytes, usedBytes - lastExplainedBytes);
        correct(Math.min(ledger.correctionBytes(), lastExcessBytes));
        if (nowMillis - confirmedMillis >= HALF_LIFE_MILLIS) {
            confirmedMillis = nowMillis;
            correct(ledger.correctionBytes() / 2);
        }
    }

    private void correct(long bytes) {
        ledger.setCorrectionBytes(bytes < budget.marginBytes() ? 0 : Math.min(bytes, budget.heapBytes() / 2));
    }
}
