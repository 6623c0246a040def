package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Schedule;
import java.time.Instant;

/** A schedule that is due at each multiple of a period since 1970. */
public record FixedRate(long periodMillis) implements Schedule {
    @Override
    public Instant next(Instant after) {
        return Instant.ofEpochMilli(Math.floorDiv(after.toEpochMilli(), periodMillis) * periodMillis + periodMillis);
    }
}
