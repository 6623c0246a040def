package io.matriarch.admin.journal;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The part of a server's journal from the start of one election to the start of the next. It consists of the search for a leader and, if
 * that succeeded, the time spent serving. This is not a Raft term.
 *
 * @param sid the server id
 * @param moments the entries of both parts, in order; never empty
 * @param searchLength the number of entries that belong to the search
 * @param epoch the epoch in which the server started serving, or null if the search did not succeed
 * @param isLast whether this is the last term in the journal
 */
record ServerEpisode(
        long sid,
        List<TimedEvent> moments,
        int searchLength,
        @Nullable Long epoch,
        boolean isLast) {

    /** Returns when the server started looking. */
    long fromMicros() {
        return moments.get(0).micros();
    }

    /** Returns when the server started serving, or the time of its last entry if it never did. */
    long servingMicros() {
        return moments.get(searchLength - 1).micros();
    }

    List<TimedEvent> search() {
        return moments.subList(0, searchLength);
    }

    List<TimedEvent> service() {
        return moments.subList(searchLength, moments.size());
    }

    /** Returns whether this is the first term after a process start. */
    boolean isStart() {
        return moments.stream().limit(3).anyMatch(moment -> moment.event() instanceof JournalEntry.Started);
    }

    /** Returns the first event of this kind, or null. */
    <E extends Record> @Nullable TimedEvent first(Class<E> kind) {
        return moments.stream()
                .filter(moment -> kind.isInstance(moment.event()))
                .findFirst()
                .orElse(null);
    }

    /** Returns a copy with all timestamps moved earlier by {@code micros}. */
    ServerEpisode earlierBy(long micros) {
        return new ServerEpisode(
                sid, moments.stream().map(moment -> moment.earlierBy(micros)).toList(), searchLength, epoch, isLast);
    }

    /**
     * Splits a journal into terms. Entries before the first term are dropped, because the start of their term is no longer in the journal.
     */
    static List<ServerEpisode> of(Journal journal) {
        Splitter cutting = new Splitter(journal.sid());
        journal.moments().forEach(cutting::take);
        return cutting.end();
    }

    private ServerEpisode prolonged(List<TimedEvent> more, boolean isNowLast) {
        List<TimedEvent> all = new ArrayList<>(moments);
        all.addAll(more);
        int length = epoch == null ? all.size() : searchLength;
        return new ServerEpisode(sid, List.copyOf(all), length, epoch, isNowLast);
    }

    private static final class Splitter {
        private final long sid;
        private final List<ServerEpisode> terms = new ArrayList<>();
        private List<TimedEvent> current = new ArrayList<>();
        private int searchLength;
        private @Nullable Long epoch;
        private boolean isInTerm;

        Splitter(long sid) {
            this.sid = sid;
        }

        void take(TimedEvent moment) {
            if (begins(moment.event())) {
                close(false);
                isInTerm = true;
            }
            if (!isInTerm) {
                return;
            }
            current.add(moment);
            Long served = servedEpoch(moment.event());
            if (epoch == null && served != null) {
                epoch = served;
                searchLength = current.size();
            }
        }

        /** A term starts with a process start, the loss of the leader or a change to LOOKING, whichever comes first. */
        private boolean begins(Record event) {
            boolean isSearching = isInTerm && epoch == null;
            if (event instanceof JournalEntry.Started) {
                return true;
            }
            boolean isLoss = event instanceof TraceEvent.LeaderLost
                    || (event instanceof TraceEvent.RoleChanged changed && changed.to() == PeerState.LOOKING);
            return isLoss && !isSearching;
        }

        private static @Nullable Long servedEpoch(Record event) {
            if (event instanceof TraceEvent.LeaderEstablished established) {
                return established.epoch();
            }
            return event instanceof TraceEvent.PhaseEntered entered
                            && entered.phase().equals("broadcast")
                    ? entered.epoch()
                    : null;
        }

        private void close(boolean isLast) {
            boolean isSearch = epoch != null
                    || terms.isEmpty()
                    || current.stream().anyMatch(moment -> moment.event() instanceof TraceEvent.ElectionStarted);
            if (!current.isEmpty() && !isSearch) {
                // A server that shuts down also leaves its leader, but does not start an election.
                terms.add(terms.remove(terms.size() - 1).prolonged(current, isLast));
            } else if (!current.isEmpty()) {
                int length = epoch == null ? current.size() : searchLength;
                terms.add(new ServerEpisode(sid, List.copyOf(current), length, epoch, isLast));
            }
            current = new ArrayList<>();
            epoch = null;
        }

        List<ServerEpisode> end() {
            close(true);
            return terms;
        }
    }

    /** Returns the last non-null result of applying {@code extractor} to the events, or null. */
    <T> @Nullable T last(Function<Record, @Nullable T> extractor) {
        T found = null;
        for (TimedEvent moment : moments) {
            T here = extractor.apply(moment.event());
            found = here == null ? found : here;
        }
        return found;
    }
}
