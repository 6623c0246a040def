package io.matriarch.server.history;

import io.matriarch.server.history.ChangeHistory.Found;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.storage.PastLog;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of the newest changes to a subtree. The log can only be read forward, so this reads growing windows of it, each before the
 * previous one. The windows do not depend on the changes, so a page reveals nothing about those that the reader may not see.
 */
final class BackwardReader {
    /** The number of changes in a page, unless its oldest transaction has more. */
    static final int PAGE = 100;

    private static final long FIRST_WINDOW = 1_024;
    private static final int WINDOW_GROWTH = 8;
    private static final long MAX_WINDOW = 262_144;

    /** A page ends early after this time, so that a quiet znode in a long log does not occupy the server. */
    private static final long BUDGET_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ChangeHistory history;
    private final PastLog log;
    private final String path;
    private final BiPredicate<String, List<Acl>> mayRead;
    private final long deadlineNanos;
    private final List<ZnodeChange> changes = new ArrayList<>();
    private final List<Zxid> gaps = new ArrayList<>();

    BackwardReader(
            ChangeHistory history,
            PastLog log,
            String path,
            BiPredicate<String, List<Acl>> mayRead,
            long deadlineNanos) {
        this.history = history;
        this.log = log;
        this.path = path;
        this.mayRead = mayRead;
        this.deadlineNanos = deadlineNanos;
    }

    HistoryPage read(Zxid until) throws IOException {
        long beginNanos = System.nanoTime();
        Zxid start = log.start();
        Zxid end = until;
        long window = FIRST_WINDOW;
        while (start != null && end.isAfter(start)) {
            if (changes.size() >= PAGE || (!end.equals(until) && System.nanoTime() - beginNanos > BUDGET_NANOS)) {
                return page(end);
            }
            Zxid after = windowStart(end, window);
            end = readWindow(start.isAfter(after) ? start : after, end);
            window = Math.min(MAX_WINDOW, window * WINDOW_GROWTH);
        }
        return page(null);
    }

    private HistoryPage page(@Nullable Zxid older) {
        List<Zxid> relevant = gaps.stream()
                .filter(gap -> older == null || gap.isAfter(older))
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
        return new HistoryPage(changes, older, relevant, null);
    }

    /** The last zxid of an earlier epoch is unknown, so a window that ends at the start of an epoch begins at a snapshot. */
    private Zxid windowStart(Zxid end, long window) throws IOException {
        if (end.counter() > 0 && !end.isOfRestored()) {
            return new Zxid(end.value() - Math.min(window, end.counter()));
        }
        return log.snapshots().stream()
                .map(StoredFile::zxidOrZero)
                .filter(end::isAfter)
                .findFirst()
                .orElse(Zxid.ZERO);
    }

    /** Adds the newest changes of a window that fit the page. Returns the zxid after which the page is complete. */
    private Zxid readWindow(Zxid after, Zxid end) throws IOException {
        ArrayDeque<List<ZnodeChange>> transactions = new ArrayDeque<>();
        int size = changes.size();
        Zxid complete = after;
        for (Zxid from = after; end.isAfter(from); ) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new InterruptedIOException("reading the history of " + path + " timed out");
            }
            ChangeHistory.Part part = history.part(path, new Position(from, Position.ALL), end, true);
            for (Found found : part.found()) {
                ZnodeChange change = visible(found);
                if (change == null) {
                    continue;
                } else if (transactions.isEmpty()
                        || !zxidOf(transactions.getLast())
                                .equals(change.header().zxid())) {
                    transactions.add(new ArrayList<>(1));
                }
                transactions.getLast().add(change);
                size++;
                while (size - transactions.getFirst().size() >= PAGE) {
                    complete = zxidOf(transactions.getFirst());
                    size -= transactions.removeFirst().size();
                }
            }
            Zxid resume = part.start();
            if (resume != null) {
                gaps.add(resume.isAfter(from) && end.isAfter(resume) ? resume : end);
            }
            Zxid next = resume == null ? part.next().zxid() : resume;
            // Without progress, the rest of the window is not in the log yet.
            from = next.isAfter(from) ? next : end;
        }
        while (!transactions.isEmpty()) {
            List<ZnodeChange> transaction = transactions.removeLast();
            for (int i = transaction.size() - 1; i >= 0; i--) {
                changes.add(transaction.get(i));
            }
        }
        return complete;
    }

    /** A reader who loses access sees that the ACL was set, but not the new ACL. */
    private @Nullable ZnodeChange visible(Found found) {
        if (!found.ancestors().stream().allMatch(each -> each.acl() != null && mayRead.test(each.path(), each.acl()))) {
            return null;
        }
        ZnodeChange change = found.change();
        if (change.acl() != null && mayRead.test(change.path(), change.acl())) {
            return change;
        }
        return found.acl() != null && mayRead.test(change.path(), found.acl()) ? change.withoutAcl() : null;
    }

    private static Zxid zxidOf(List<ZnodeChange> transaction) {
        return transaction.get(0).header().zxid();
    }
}
