package io.matriarch.bench.soak;

import io.matriarch.bench.soak.CandidateHost.Size;
import java.time.Duration;

/** The resource usage of a candidate process at the start and at the end of a soak test. */
record CandidateGrowth(Size before, Size after) {
    private static final long MORE_HEAP_BYTES = 16L << 20;
    private static final int MAX_SAMPLES = 30;

    /** Measures the process. */
    interface Sampler {
        Size sample() throws InterruptedException;
    }

    /**
     * Measures the growth that remains after the faults. A leak stays, while the threads of replaced clients and idle pool threads
     * end some seconds after an outage.
     */
    static CandidateGrowth measure(Size before, Sampler sampler, Duration interval) throws InterruptedException {
        CandidateGrowth growth = new CandidateGrowth(before, sampler.sample());
        for (int samples = 1; samples < MAX_SAMPLES && growth.isExcessive(); samples++) {
            Thread.sleep(interval.toMillis());
            growth = new CandidateGrowth(before, sampler.sample());
        }
        return growth;
    }

    boolean isExcessive() {
        return after.threads() > before.threads() + SoakReport.MORE_THREADS
                || after.heapBytes() > before.heapBytes() + MORE_HEAP_BYTES;
    }
}
