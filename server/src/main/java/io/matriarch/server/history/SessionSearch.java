package io.matriarch.server.history;

import io.matriarch.server.history.SessionHistory.Ephemeral;
import io.matriarch.server.history.SessionHistory.Mark;
import io.matriarch.server.history.SessionHistory.State;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.PastLog;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StorageOptions;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Searches a data directory for one session, backward from snapshot to snapshot. The server may be running. Each instance runs once. */
public final class SessionSearch {
    private static final int MAX_LISTED = 1_000;

    /** The time after which a server stops looking for a session's end. It is within the timeout of the admin port. */
    private static final long END_BUDGET_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The same for its start, which matters less. */
    private static final long START_BUDGET_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final FileSystem files = new RealFileSystem();
    private final PastLog log;
    private final long session;

    private @Nullable Mark opened;
    private @Nullable Mark lastWrite;
    private @Nullable Txn close;
    private Zxid searchedFrom = Zxid.ZERO;
    private Zxid searchedTo = Zxid.ZERO;
    private String limitation = "";

    public SessionSearch(Path dataDir, Path logDir, long session) {
        this.log = new PastLog(files, StorageOptions.in(dataDir.toString()).withLogDir(logDir.toString()));
        this.session = session;
    }

    /** Searches without a time limit, for a reader who has access to the files. */
    public SessionHistory inFiles() throws IOException {
        search(new Zxid(Long.MAX_VALUE), () -> false);
        return result(null);
    }

    /**
     * Searches for a limited time.
     *
     * @param upTo the newest committed transaction
     * @param isAlive whether the server has the session
     * @param mayRead whether the reader may see a znode with the given path and ACL; null for an administrator
     */
    public SessionHistory onServer(Zxid upTo, boolean isAlive, @Nullable BiPredicate<String, List<Acl>> mayRead)
            throws IOException {
        long beginNanos = System.nanoTime();
        search(
                upTo,
                () -> System.nanoTime() - beginNanos
                        > (isAlive || close != null ? START_BUDGET_NANOS : END_BUDGET_NANOS));
        return result(mayRead);
    }

    private void search(Zxid upTo, BooleanSupplier isLate) throws IOException {
        Zxid end = upTo;
        for (StoredFile snapshot : log.snapshots()) {
            Zxid start = snapshot.zxidOrZero();
            if (start.isAfter(end)) {
                continue;
            } else if (isLate.getAsBoolean()) {
                limitation = "the server limits the time of a search, and --data-dir does not";
                return;
            }
            reach(start);
            // The newest transactions may not be written yet.
            if (!replay(start, end, this::take) && !end.equals(upTo) && limitation.isEmpty()) {
                limitation = "transactions between " + start + " and " + end + " are missing";
            }
            searchedFrom = start;
            end = start;
            if (opened != null) {
                return;
            }
        }
    }

    private void reach(Zxid zxid) {
        searchedTo = zxid.isAfter(searchedTo) ? zxid : searchedTo;
    }

    private void take(Txn txn) {
        TxnHeader header = txn.header();
        reach(header.zxid());
        if (header.clientId() != session) {
            return;
        }
        if (txn.body() instanceof CreateSessionTxn) {
            opened = markOf(txn);
        } else if (txn.body() instanceof CloseSessionTxn) {
            // A client's close can race with the expiry. The first one deletes the znodes.
            close = close == null || close.header().zxid().isAfter(header.zxid()) ? txn : close;
        } else if (header.type() != OpCode.ERROR
                && (lastWrite == null || header.zxid().isAfter(lastWrite.zxid()))) {
            lastWrite = markOf(txn);
        }
    }

    private static Mark markOf(Txn txn) {
        return new Mark(txn.header().zxid(), txn.header().timeMillis());
    }

    /** Returns whether the log has all transactions of the range. */
    private boolean replay(Zxid after, Zxid upTo, Consumer<Txn> consumer) throws IOException {
        Zxid[] first = {Zxid.NONE};
        try {
            boolean isAtEnd = log.read(after, upTo, entry -> {
                first[0] = first[0].equals(Zxid.NONE) ? entry.zxid() : first[0];
                consumer.accept(Txn.decode(entry.payload()));
                return true;
            });
            return isAtEnd && (first[0].equals(Zxid.NONE) || first[0].directlyFollows(after));
        } catch (PastLog.GapException e) {
            limitation = String.valueOf(e.getMessage());
            return false;
        }
    }

    private SessionHistory result(@Nullable BiPredicate<String, List<Acl>> mayRead) throws IOException {
        Zxid at = close == null ? searchedTo : new Zxid(close.header().zxid().value() - 1);
        List<String> deleted = close != null && close.body() instanceof CloseSessionTxn body ? body.paths() : null;
        Set<String> queues = SessionEphemerals.queuesOf(deleted == null ? List.of() : deleted);
        SessionEphemerals owned = stateAt(at, queues);
        if (owned != null && !queues.containsAll(SessionEphemerals.queuesOf(owned.paths()))) {
            owned = stateAt(at, SessionEphemerals.queuesOf(owned.paths()));
        }
        State state = stateOf(owned);
        List<Ephemeral> all = null;
        if (owned != null && state != State.ABSENT) {
            all = owned.ranked();
        } else if (deleted != null) {
            all = deleted.stream().map(path -> new Ephemeral(path, 0, 0)).toList();
        }
        List<Ephemeral> shown = all == null ? List.of() : visible(all, at, mayRead);
        return new SessionHistory(
                state,
                opened,
                lastWrite,
                close == null ? null : markOf(close),
                owned == null ? 0 : owned.timeoutMillis(),
                all == null ? null : shown,
                all == null ? 0 : all.size() - shown.size(),
                searchedFrom,
                searchedTo,
                limitation);
    }

    private State stateOf(@Nullable SessionEphemerals owned) {
        if (close != null) {
            // Compat: a closeSession that no client sent has cxid 0.
            return close.header().cxid() == 0 ? State.EXPIRED : State.CLOSED;
        }
        return owned == null ? State.UNKNOWN : owned.timeoutMillis() > 0 ? State.ALIVE : State.ABSENT;
    }

    /** Returns the state after {@code at}; null if the files do not have it. */
    private @Nullable SessionEphemerals stateAt(Zxid at, Set<String> queues) throws IOException {
        for (StoredFile snapshot : log.snapshots()) {
            Zxid named = snapshot.zxidOrZero();
            if (named.isAfter(at)) {
                continue;
            }
            SessionEphemerals state = new SessionEphemerals(session, queues);
            SnapshotScan scan = SnapshotScan.read(files, snapshot, state::take);
            if (scan.damage() == null && !scan.endOf(named).isAfter(at)) {
                return replay(named, at, state::apply) ? state : null;
            }
        }
        return null;
    }

    /** As in a znode's history, a reader sees a path only if the ACLs of that time let it read the znode and its ancestors. */
    private List<Ephemeral> visible(List<Ephemeral> all, Zxid at, @Nullable BiPredicate<String, List<Acl>> mayRead)
            throws IOException {
        List<Ephemeral> listed = all.stream()
                .sorted(Comparator.comparing((Ephemeral each) -> each.position() != 1)
                        .thenComparing(Ephemeral::path))
                .limit(MAX_LISTED)
                .toList();
        if (mayRead == null || listed.isEmpty()) {
            return listed;
        }
        Zxid start = log.start();
        Set<String> paths = listed.stream().flatMap(SessionSearch::upToRoot).collect(Collectors.toSet());
        Map<String, List<Acl>> acls = start == null
                ? Map.of()
                : new AclHistory(files, log).at(at, start, searchedTo, paths).byPath();
        return listed.stream()
                .filter(each ->
                        upToRoot(each).allMatch(path -> acls.containsKey(path) && mayRead.test(path, acls.get(path))))
                .toList();
    }

    private static Stream<String> upToRoot(Ephemeral znode) {
        return Stream.concat(
                Stream.iterate(znode.path(), path -> !path.equals("/"), ZnodePath::parentOrRoot), Stream.of("/"));
    }
}
