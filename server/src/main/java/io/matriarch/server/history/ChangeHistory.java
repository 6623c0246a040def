package io.matriarch.server.history;

import io.matriarch.core.port.LogEntry;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.PastLog;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads past znode changes from the transaction log. As with a watch, a reader sees a change only if the znode's ACL at that time allowed
 * it to read the znode. Holds one page of changes in memory, regardless of the size of the log and the database.
 */
public final class ChangeHistory {
    /** The maximum number of changes and ACLs in a page. A transaction is never split across pages. */
    private static final int PAGE = 5_000;

    /** The total length of the paths and ACLs in a page. */
    private static final int PAGE_CHARS = 256 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(ChangeHistory.class);

    private final PastLog log;
    private final AclHistory access;
    private volatile String lastWarning = "";

    /** Creates a reader for the files that {@code options} locate. */
    public ChangeHistory(FileSystem files, StorageOptions options) {
        this.log = new PastLog(files, options);
        this.access = new AclHistory(files, log);
    }

    /**
     * A reader's position in the history.
     *
     * @param seen how many changes of that transaction the reader has received, or {@link #ALL}
     */
    public record Position(Zxid zxid, int seen) {
        /** Means that the reader has received the whole transaction. */
        public static final int ALL = Integer.MAX_VALUE;

        private Zxid after() {
            return seen == ALL ? zxid : new Zxid(zxid.value() - 1);
        }
    }

    /**
     * The changes that follow a position.
     *
     * @param next the position from which to continue
     * @param isWhole whether the page reaches the end of the requested range
     * @param start null on success; otherwise the page is empty, because the history is available only after this zxid
     */
    public record Page(
            List<Change> changes,
            Position next,
            boolean isWhole,
            @Nullable Zxid start) {}

    /** Like {@link Page}, but with the changes of all readers. */
    record Part(
            List<Found> found,
            Position next,
            boolean isWhole,
            @Nullable Zxid start) {
        static Part tooLate(Position from, Zxid start) {
            return new Part(List.of(), from, false, start);
        }
    }

    /**
     * A change and the ACLs that control its visibility. An ACL is null if it is unknown.
     *
     * @param acl the znode's ACL, which for a setAcl is the previous one
     * @param ancestors the znodes from the parent up to the requested path. Empty for an event stream,
     *     which shows what a recursive watch would.
     */
    record Found(ZnodeChange change, @Nullable List<Acl> acl, List<Ancestor> ancestors) {
        Found completedFrom(Map<String, List<Acl>> earlier) {
            return new Found(
                    change,
                    acl == null ? earlier.get(change.path()) : acl,
                    ancestors.stream()
                            .map(each -> each.acl == null ? new Ancestor(each.path, earlier.get(each.path)) : each)
                            .toList());
        }
    }

    /** An ancestor of a changed znode, with its ACL at that time. */
    record Ancestor(String path, @Nullable List<Acl> acl) {}

    /**
     * Returns the changes to {@code path} and its descendants after {@code from}.
     *
     * @param upTo the newest committed transaction
     * @param mayRead whether the reader may see a znode with the given path and ACL
     */
    public Page readFor(String path, Position from, Zxid upTo, BiPredicate<String, List<Acl>> mayRead)
            throws IOException {
        Part part = part(path, from, upTo, false);
        return new Page(visible(part.found, from, mayRead), part.next, part.isWhole, part.start);
    }

    /**
     * Returns the newest changes to {@code path} and its descendants, including those of ACLs. A descendant appears
     * only if the reader could have found it by listing children.
     *
     * @param until the newest transaction to return, which must be committed
     * @param deadlineNanos the {@link System#nanoTime} after which the read fails
     */
    public HistoryPage readBackward(String path, Zxid until, BiPredicate<String, List<Acl>> mayRead, long deadlineNanos)
            throws IOException {
        return new BackwardReader(this, log, path, mayRead, deadlineNanos).read(until);
    }

    /**
     * Returns the data that a committed transaction last wrote to {@code path}. Returns null if the log has no such write, or if the
     * znode's ACL at that time did not allow the reader to read it.
     */
    public @Nullable Bytes dataAt(String path, Zxid zxid, Predicate<List<Acl>> mayRead) throws IOException {
        Position before = new Position(zxid, 0);
        Found last = part(path, before, zxid, false).found.stream()
                .filter(found -> found.change.hasData() && found.change.path().equals(path))
                .reduce((first, second) -> second)
                .orElse(null);
        if (last == null || last.acl == null || !mayRead.test(last.acl)) {
            return null;
        }
        List<Bytes> written = new ArrayList<>();
        log.read(
                before.after(),
                zxid,
                entry -> ZnodeChange.forEach(Txn.decode(entry.payload()), change -> {
                    if (change.hasData() && change.path().equals(path)) {
                        written.add(change.data() == null ? Bytes.EMPTY : change.data());
                    }
                }));
        return written.isEmpty() ? null : written.get(written.size() - 1);
    }

    Part part(String path, Position from, Zxid upTo, boolean isHistoryPage) throws IOException {
        Zxid start = log.start();
        if (start == null || start.isAfter(from.after())) {
            return Part.tooLate(from, start == null ? upTo : start);
        }
        Recorder recorder = new Recorder(path, from.after(), isHistoryPage);
        boolean isWhole = false;
        try {
            isWhole = log.read(from.after(), upTo, recorder::take);
        } catch (PastLog.GapException e) {
            // Changes before the gap come first. The next page reports the gap.
            if (recorder.last.equals(from.after())) {
                warn(String.valueOf(e.getMessage()));
                return Part.tooLate(from, e.resumeAfter());
            }
        }
        if (recorder.untold != null) {
            return Part.tooLate(from, recorder.untold);
        }
        if (!recorder.unknown.isEmpty()) {
            AclHistory.Lists lists = access.at(from.after(), start, upTo, recorder.unknown);
            if (lists.start() != null) {
                return Part.tooLate(from, lists.start());
            }
            recorder.found.replaceAll(each -> each.completedFrom(lists.byPath()));
        }
        // The reader's position may come from a server that is ahead of this one.
        boolean isAhead = from.zxid().isAfter(upTo);
        boolean isStalled = !isWhole && recorder.last.equals(from.after());
        Position next = isAhead || isStalled ? from : new Position(isWhole ? upTo : recorder.last, Position.ALL);
        return new Part(recorder.found, next, isWhole, null);
    }

    private void warn(String problem) {
        if (!problem.equals(lastWarning)) {
            lastWarning = problem;
            LOG.warn(
                    "an event stream or a znode's history has a gap: {}. Inspect the log with 'matriarch log', and check the disk",
                    problem);
        }
    }

    private static List<Change> visible(List<Found> found, Position from, BiPredicate<String, List<Acl>> mayRead) {
        List<Change> visible = new ArrayList<>();
        Zxid zxid = Zxid.NONE;
        int index = 0;
        for (Found each : found) {
            ZnodeChange change = each.change();
            List<Acl> acl = each.acl();
            if (acl == null || !mayRead.test(change.path(), acl)) {
                continue;
            }
            index = change.header().zxid().equals(zxid) ? index + 1 : 0;
            zxid = change.header().zxid();
            if (!zxid.equals(from.zxid()) || index >= from.seen()) {
                Change.Kind kind = switch (change.operation()) {
                    case CREATE -> Change.Kind.CREATED;
                    case DELETE -> Change.Kind.DELETED;
                    default -> Change.Kind.CHANGED;
                };
                visible.add(new Change(zxid, index, kind, change.path()));
            }
        }
        return visible;
    }

    /** Collects changes until a page is full. */
    private static final class Recorder {
        private final String path;
        private final boolean isHistoryPage;
        private final List<Found> found = new ArrayList<>();
        /** The ACLs that transactions in this page set on the requested znodes. */
        private final Map<String, List<Acl>> lists = new HashMap<>();
        /** Znodes whose ACL was set before this page. */
        private final Set<String> unknown = new HashSet<>();

        private long chars;
        private Zxid last;
        private @Nullable Zxid untold;

        Recorder(String path, Zxid after, boolean isHistoryPage) {
            this.path = path;
            this.isHistoryPage = isHistoryPage;
            this.last = after;
        }

        boolean take(LogEntry entry) {
            if (found.size() + lists.size() >= PAGE || chars >= PAGE_CHARS) {
                return false;
            }
            last = entry.zxid();
            if (!ZnodeChange.forEach(Txn.decode(entry.payload()), this::add)) {
                untold = last;
            }
            return untold == null;
        }

        private List<Ancestor> ancestorsOf(String descendant) {
            List<Ancestor> ancestors = new ArrayList<>();
            for (String at = descendant; at.length() > path.length(); ) {
                at = ZnodePath.parentOrRoot(at);
                if (!lists.containsKey(at)) {
                    unknown.add(at);
                }
                chars += at.length();
                ancestors.add(new Ancestor(at, lists.get(at)));
            }
            return ancestors;
        }

        private void add(ZnodeChange change) {
            String at = change.path();
            if (!ZnodeChange.isWithin(at, path)) {
                return;
            }
            List<Acl> acl = change.operation() == ZnodeChange.Operation.CREATE ? change.acl() : lists.get(at);
            if (isHistoryPage || change.operation() != ZnodeChange.Operation.SET_ACL) {
                if (acl == null) {
                    unknown.add(at);
                }
                chars += at.length();
                found.add(new Found(change.withoutData(), acl, isHistoryPage ? ancestorsOf(at) : List.of()));
            }
            if (change.acl() != null) {
                lists.put(at, change.acl());
                chars += at.length()
                        + change.acl().stream()
                                .mapToLong(entry -> entry.toString().length())
                                .sum();
            }
        }
    }
}
