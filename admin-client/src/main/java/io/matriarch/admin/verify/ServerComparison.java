package io.matriarch.admin.verify;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.ReadingSession;
import io.matriarch.admin.report.Progress;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeView;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.Stat;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.text.Escapes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares every znode on one server with the leader's tree: data, all Stat fields, ACL and children. Writes can continue during the
 * comparison. Each response carries a zxid and is compared with the leader's tree at exactly that zxid. A difference is reported only if a
 * second read confirms it.
 *
 * <p>Two things are not compared: {@code /zookeeper/config}, which each server writes locally, and the usage statistics under {@code
 * /zookeeper/quota}, which servers update without transactions (DISK-8).
 */
public final class ServerComparison {
    /** The maximum number of requests in flight. */
    private static final int WINDOW = 100;

    /** The maximum number of differences that are read again at once, and therefore reported, per server. */
    static final int MAX_DIFFERENCES = 1_000;

    /** A longer list is requested only if the numbers of children differ. Otherwise, reading each expected child proves the same. */
    private static final int MAX_LISTED_BYTES = 256 << 10;

    private static final String USAGE = "/zookeeper_stats";
    private static final String QUOTA = "/zookeeper/quota/";

    private final MemoryObserver observer;
    private final ReadingSession session;
    private final Progress progress;
    private final Deque<Probe> probes = new ArrayDeque<>();
    /** The paths that remain to be probed, for each open parent. They are built on demand, because the tree can fill most of the heap. */
    private final Deque<Iterator<String>> children = new ArrayDeque<>();

    private final Map<String, Difference> differences = new LinkedHashMap<>();
    private final Set<String> unreadable = new LinkedHashSet<>();
    private boolean isDescending = true;
    private long comparedCount;

    ServerComparison(MemoryObserver observer, ReadingSession session, Progress progress) {
        this.observer = observer;
        this.session = session;
        this.progress = progress;
    }

    private enum Kind {
        DATA,
        STAT,
        ACL,
        CHILDREN
    }

    private record Probe(Kind kind, String path) {
        Request request() {
            return switch (kind) {
                case DATA -> new Request.GetData(path, false);
                case STAT -> new Request.Exists(path, false);
                case ACL -> new Request.GetAcl(path);
                case CHILDREN -> new Request.GetChildren(path, false, false);
            };
        }
    }

    /** Reads the whole tree and returns the differences, one per path. */
    Collection<Difference> run() throws CannotVerifyException, InterruptedException {
        catchUp();
        probe("/");
        readAll();
        isDescending = false;
        List<String> suspects = List.copyOf(differences.keySet());
        differences.clear();
        for (int from = 0; from < suspects.size() && differences.isEmpty(); from += MAX_DIFFERENCES) {
            catchUp();
            suspects.subList(from, Math.min(from + MAX_DIFFERENCES, suspects.size()))
                    .forEach(this::probe);
            readAll();
        }
        return differences.values();
    }

    /** Returns the number of znodes compared. */
    public long comparedCount() {
        return comparedCount;
    }

    /** Returns the number of znodes whose data or complete ACL could not be read with the given credentials. Their Stat was compared. */
    public int unreadableCount() {
        return unreadable.size();
    }

    /** Syncs the server, so that it is not behind the observer's copy of the leader's tree (CLIENT-22, CLIENT-R8). */
    private void catchUp() throws CannotVerifyException {
        Reply reply = session.call(new Request.Sync("/"));
        if (reply.err() != ErrorCode.OK) {
            throw new CannotVerifyException(session.server() + " cannot sync: " + ErrorCode.name(reply.err()));
        }
    }

    private void probe(String path) {
        if (!path.equals(DataTree.CONFIG)) {
            probes.addFirst(new Probe(Kind.DATA, path));
        }
    }

    private boolean hasProbe() {
        while (probes.isEmpty() && !children.isEmpty()) {
            if (children.element().hasNext()) {
                probe(children.element().next());
            } else {
                children.pop();
            }
        }
        return !probes.isEmpty();
    }

    private void readAll() throws CannotVerifyException, InterruptedException {
        List<Probe> sent = new ArrayList<>(WINDOW);
        while (hasProbe()) {
            sent.clear();
            while (hasProbe() && sent.size() < WINDOW) {
                Probe probe = probes.removeFirst();
                session.send(probe.request());
                sent.add(probe);
            }
            for (Probe probe : sent) {
                Reply reply = session.receive();
                observer.advanceTo(new Zxid(reply.zxid()));
                compare(probe, reply);
            }
            progress.show(() -> "compared %,d of %,d znodes with %s"
                    .formatted(comparedCount, tree().nodeCount(), session.server()));
        }
    }

    private void compare(Probe probe, Reply reply) throws CannotVerifyException {
        Znode expected = tree().find(probe.path);
        if (reply.err() == ErrorCode.NO_AUTH) {
            notAllowed(probe, expected);
        } else if (reply.err() == ErrorCode.NO_NODE) {
            if (expected != null) {
                differ(probe.path, "missing", ValueFormat.stat(expected.stat()), "no such znode");
            }
        } else if (reply.err() == ErrorCode.BAD_ARGUMENTS && probe.kind == Kind.CHILDREN) {
            // The list exceeds the server's memory limit. The Stat has already shown any additional child.
            descend(probe.path, expected, List.of());
        } else if (reply.err() != ErrorCode.OK) {
            throw new CannotVerifyException(session.server() + " failed a read of " + Escapes.printable(probe.path)
                    + " with " + ErrorCode.name(reply.err()));
        } else if (reply.body() instanceof Response.Data data) {
            compareData(probe.path, expected, data.data(), data.stat());
        } else if (reply.body() instanceof Response.StatOnly exists) {
            compareStat(probe.path, expected, exists.stat());
        } else if (reply.body() instanceof Response.AclList acl) {
            compareAcl(probe.path, expected, acl.acl());
        } else if (reply.body() instanceof Response.Children listed) {
            descend(probe.path, expected, listed.names());
        }
    }

    private void notAllowed(Probe probe, @Nullable Znode expected) {
        unreadable.add(probe.path);
        if (probe.kind == Kind.DATA) {
            probes.addFirst(new Probe(Kind.STAT, probe.path));
        } else if (probe.kind == Kind.CHILDREN) {
            descend(probe.path, expected, List.of());
        }
    }

    private void compareData(String path, @Nullable Znode expected, @Nullable Bytes data, Stat stat) {
        if (expected != null && !isUsage(path) && !Objects.equals(expected.data(), data)) {
            differ(
                    path,
                    "data",
                    ValueFormat.data(expected.data()) + " " + ValueFormat.stat(expected.stat()),
                    ValueFormat.data(data) + " " + ValueFormat.stat(stat));
        }
        compareStat(path, expected, stat);
    }

    private void compareStat(String path, @Nullable Znode expected, Stat stat) {
        if (expected == null) {
            differ(path, "not expected", "no such znode", ValueFormat.stat(stat));
            return;
        }
        comparedCount += isDescending ? 1 : 0;
        if (!isUsage(path) && !expected.stat().equals(stat)) {
            differ(path, "Stat", ValueFormat.stat(expected.stat()), ValueFormat.stat(stat));
        }
        if (isDescending
                && stat.numChildren() == expected.childCount()
                && expected.childNamesBytes() > MAX_LISTED_BYTES) {
            descend(path, expected, List.of());
        } else if (isDescending && (stat.numChildren() > 0 || expected.childCount() > 0)) {
            probes.addFirst(new Probe(Kind.CHILDREN, path));
        }
        probes.addFirst(new Probe(Kind.ACL, path));
    }

    private void compareAcl(String path, @Nullable Znode expected, List<Acl> acl) {
        if (expected == null || expected.acl().equals(acl)) {
            return;
        }
        if (masked(expected.acl()).equals(acl)) {
            unreadable.add(path);
        } else {
            differ(path, "ACL", ValueFormat.acl(expected.acl()), ValueFormat.acl(acl));
        }
    }

    private void descend(String path, @Nullable Znode expected, List<String> names) {
        names.stream()
                .map(name -> ZnodePath.childOf(path, name))
                .filter(child -> tree().find(child) == null)
                .forEach(this::probe);
        if (expected != null) {
            List<Znode> known = new ArrayList<>(expected.childCount());
            try (TreeView view = tree().view()) {
                view.below(expected, false).forEachRemaining(known::add);
            }
            children.push(known.stream()
                    .map(child -> ZnodePath.childOf(path, child.name()))
                    .iterator());
        }
    }

    /** Records a difference. Only the first one per path is kept. */
    private void differ(String path, String what, String atLeader, String atServer) {
        differences.putIfAbsent(path, new Difference(path, what, atLeader, atServer));
    }

    /** Compat: the server masks password digests for clients without the ADMIN permission (CLIENT-6.8). */
    private static List<Acl> masked(List<Acl> acl) {
        return acl.stream().map(ServerComparison::masked).toList();
    }

    private static Acl masked(Acl entry) {
        String id = entry.id().id();
        if (!"digest".equals(entry.id().scheme()) || id == null || id.indexOf(':') < 0) {
            return entry;
        }
        return new Acl(entry.perms(), new Id("digest", id.substring(0, id.indexOf(':')) + ":x"));
    }

    private static boolean isUsage(String path) {
        return path.startsWith(QUOTA) && path.endsWith(USAGE);
    }

    private DataTree tree() {
        return observer.shadow().tree();
    }
}
