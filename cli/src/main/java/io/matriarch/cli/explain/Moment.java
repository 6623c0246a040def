package io.matriarch.cli.explain;

/**
 * One journal entry.
 *
 * @param sid the server that recorded the entry
 * @param micros the Unix time in microseconds; on that server's clock until {@link Elections} aligns the clocks
 * @param event a {@code TraceEvent} or a {@code JournalEntry}
 */
record Moment(long sid, long micros, Record event) {
    Moment earlierBy(long byMicros) {
        return new Moment(sid, micros - byMicros, event);
    }
}
