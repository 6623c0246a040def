package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.Schedule;
import java.time.ZoneId;

/** A schedule of local times. Its times never change. A job stores its zone; see {@link JobZone}. */
public interface ZonedSchedule extends Schedule {
    ZoneId zone();

    /** Returns the same local times in another zone. */
    Schedule withZone(ZoneId other);
}
