package io.matriarch.server.internal.inspection;

import io.matriarch.core.request.WatchList;
import io.matriarch.core.session.Expiry;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the entries of a listing that one caller may see.
 *
 * @param sessions accepts the ids of the visible sessions, and 0 if connections without a session are visible; thread-safe
 * @param paths accepts the visible paths; event loop only
 */
public record VisibleEntries(LongPredicate sessions, Predicate<String> paths) {
    public static final VisibleEntries ALL = new VisibleEntries(session -> true, path -> true);
    public static final VisibleEntries NONE = new VisibleEntries(session -> false, path -> false);

    /** Whether this is {@link #ALL}. The generated equals is linked on first use, which would stall the event loop. */
    @SuppressWarnings("ReferenceEquality")
    boolean isAll() {
        return this == ALL;
    }

    /** Returns the visible connections, and the one on which the caller's request arrived. */
    public List<ConnectionStatus> connections(List<ConnectionStatus> all) {
        return all.stream()
                .filter(line -> line.isOwn() || sessions.test(line.sessionId()))
                .toList();
    }

    /** Returns the expiry times of the visible sessions, or null if {@code all} is null. */
    public @Nullable List<Expiry> expiries(@Nullable List<Expiry> all) {
        if (all == null || isAll()) {
            return all;
        }
        return all.stream()
                .map(expiry -> new Expiry(
                        expiry.atNanos(),
                        expiry.sessions().stream().filter(sessions::test).toList()))
                .filter(expiry -> !expiry.sessions().isEmpty())
                .toList();
    }

    /** Returns the indexes of the visible ones among the first {@code count} watches. Event loop only. */
    public BitSet watches(WatchList list, int count) {
        BitSet shown = new BitSet(count);
        if (isAll()) {
            shown.set(0, count);
            return shown;
        }
        for (int i = 0; i < count; i++) {
            shown.set(i, sessions.test(list.sessionId(i)) && paths.test(list.path(i)));
        }
        return shown;
    }
}
