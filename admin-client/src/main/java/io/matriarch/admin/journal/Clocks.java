package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.election.PeerState;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the clock offsets between servers from the timestamps of the votes that they exchanged.
 *
 * <p>If A sends a vote at time {@code a} on its clock and B receives it at time {@code b} on its own clock, then {@code b - a} is the
 * network delay plus the offset. The minimum in each direction bounds the offset from one side. If the bounds include zero, the clocks are
 * not adjusted. Otherwise the offset is the midpoint, with an error of at most half the round-trip time, as in NTP.
 */
final class Clocks {
    /** The clock resolution: a process reads its start time from a clock with millisecond precision. */
    private static final long GRAIN_MICROS = 1000;

    private final Map<Direction, Long> least = new HashMap<>();

    private record Direction(long from, long to) {}

    private record SentVote(long from, long to, PeerState state, TraceEvent.Vote vote) {}

    /**
     * The estimated offset of one server's clock.
     *
     * @param aheadMicros how far the clock is ahead of the reference clock
     * @param errorMicros the maximum error, or -1 if the offset is unknown and the clock is not adjusted
     */
    record Offset(long aheadMicros, long errorMicros) {
        static final Offset UNKNOWN = new Offset(0, -1);
    }

    private Clocks() {}

    /**
     * Estimates the clock offsets of the servers in {@code terms}.
     *
     * @param terms the terms of one election, and any others in which the same votes may have been sent
     * @param known offsets from an earlier estimate, used for the reference server if available
     * @return the offset of each server, all relative to the same reference
     */
    static Map<Long, Offset> compare(Collection<ServerEpisode> terms, Map<Long, Offset> known) {
        Clocks clocks = new Clocks();
        clocks.read(terms);
        Set<Long> servers = new TreeSet<>();
        terms.forEach(term -> servers.add(term.sid()));
        Map<Long, Offset> found = new TreeMap<>();
        while (found.size() < servers.size()) {
            Long next = clocks.nearest(servers, found);
            if (next == null) {
                // No remaining server exchanged votes with an aligned server. Use the first remaining one as a new
                // reference.
                next = servers.stream()
                        .filter(sid -> !found.containsKey(sid))
                        .findFirst()
                        .orElseThrow();
                found.put(next, known.getOrDefault(next, found.isEmpty() ? new Offset(0, 0) : Offset.UNKNOWN));
            } else {
                found.put(next, clocks.best(next, found));
            }
        }
        return found;
    }

    private void read(Collection<ServerEpisode> terms) {
        Map<SentVote, Long> sentAt = new HashMap<>();
        for (ServerEpisode term : terms) {
            for (TimedEvent moment : term.moments()) {
                if (moment.event() instanceof JournalEntry.Told word) {
                    SentVote key = new SentVote(moment.sid(), word.to().value(), word.state(), word.vote());
                    // A vote may be sent several times. Use the first send time, because no copy was received before
                    // it.
                    sentAt.merge(key, moment.micros(), Math::min);
                }
            }
        }
        for (ServerEpisode term : terms) {
            for (TimedEvent moment : term.moments()) {
                if (moment.event() instanceof TraceEvent.VoteReceived word) {
                    SentVote key = new SentVote(word.from().value(), moment.sid(), word.state(), word.vote());
                    Long at = sentAt.get(key);
                    if (at != null) {
                        least.merge(new Direction(key.from(), key.to()), moment.micros() - at, Math::min);
                    }
                }
            }
        }
    }

    /** Returns the server whose clock can be aligned with the smallest error to a server in {@code found}, or null. */
    private @Nullable Long nearest(Set<Long> servers, Map<Long, Offset> found) {
        Long nearest = null;
        long error = Long.MAX_VALUE;
        for (long sid : servers) {
            Offset offset = found.containsKey(sid) ? null : best(sid, found);
            if (offset != null && offset.errorMicros() < error) {
                nearest = sid;
                error = offset.errorMicros();
            }
        }
        return nearest;
    }

    private @Nullable Offset best(long sid, Map<Long, Offset> found) {
        Offset best = null;
        for (Map.Entry<Long, Offset> other : found.entrySet()) {
            Offset offset = between(other.getKey(), other.getValue(), sid);
            if (offset != null && (best == null || offset.errorMicros() < best.errorMicros())) {
                best = offset;
            }
        }
        return best;
    }

    private @Nullable Offset between(long a, Offset ofA, long b) {
        Long there = least.get(new Direction(a, b));
        Long back = least.get(new Direction(b, a));
        if (there == null || back == null) {
            return null;
        }
        long errorOfA = Math.max(0, ofA.errorMicros());
        long low = ofA.aheadMicros() - back - errorOfA - GRAIN_MICROS;
        long high = ofA.aheadMicros() + there + errorOfA + GRAIN_MICROS;
        if (low <= 0 && 0 <= high) {
            return new Offset(0, Math.max(-low, high));
        }
        return new Offset((low + high) / 2, Math.abs(high - low) / 2);
    }
}
