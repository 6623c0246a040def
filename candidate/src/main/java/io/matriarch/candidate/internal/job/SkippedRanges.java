package io.matriarch.candidate.internal.job;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The pauses that a job has not reached yet, because earlier times must run first. A range excludes its start. Not thread-safe. */
final class SkippedRanges {
    private final NavigableMap<Instant, Instant> endByStart = new TreeMap<>();

    /** Reads the fields after those of a {@link JobPosition}. */
    static SkippedRanges parse(String text) {
        SkippedRanges ranges = new SkippedRanges();
        String[] fields = text.split(" ", -1);
        try {
            for (int i = 2; i + 1 < fields.length; i += 2) {
                ranges.extend(Instant.parse(fields[i]), Instant.parse(fields[i + 1]));
            }
            return ranges;
        } catch (DateTimeParseException e) {
            return new SkippedRanges(); // their times count as missed
        }
    }

    /** Returns the fields to append to the position. Leaves out the ranges that it has passed. */
    String textAfter(JobPosition position) {
        return endByStart.entrySet().stream()
                .filter(range -> range.getValue().isAfter(position.from()))
                .map(range -> " " + range.getKey() + " " + range.getValue())
                .collect(Collectors.joining());
    }

    void extend(Instant start, Instant end) {
        endByStart.put(start, end);
    }

    Instant endOf(Instant start) {
        return endByStart.getOrDefault(start, start);
    }

    /** Returns the end of the range that contains the time. */
    Optional<Instant> endAround(Instant time) {
        return Optional.ofNullable(endByStart.lowerEntry(time))
                .map(Map.Entry::getValue)
                .filter(end -> !time.isAfter(end));
    }
}
