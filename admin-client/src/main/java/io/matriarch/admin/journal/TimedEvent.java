package io.matriarch.admin.journal;

/**
 * One journal entry.
 *
 * @param sid the server that recorded the entry
 * @param micros the Unix time in microseconds; on that server's clock until {@link Elections} aligns the clocks
 * @param event a {@code TraceEvent} or a {@code JournalEntry}
 */
record TimedEvent(long sid, long micros, Record event) {
    TimedEvent earlierBy(long byMicros) {
        return new TimedEvent(sid, micros - byMicros, event);
    }
}
