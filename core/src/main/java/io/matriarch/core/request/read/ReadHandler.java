package io.matriarch.core.request.read;

import io.matriarch.core.database.Database;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.flow.SharedBuffers;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeView;
import io.matriarch.core.tree.Znode;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.PartialListing;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Answers a read from the current tree and sets its watch in the same step (CLIENT-6.4, CLIENT-13). Paths are not validated: an invalid
 * path is treated as a missing znode. A read that visits more znodes than the {@link WorkBudget} allows leaves the rest to a {@link SlicedRead}.
 */
public final class ReadHandler {
    private static final int PERSISTENT_MODE = 0;
    private static final int RECURSIVE_MODE = 1;
    /** A partial list ends after this size, well below the limit of clients. */
    static final int PARTIAL_LISTING_BYTES = 128 << 10;

    private static final int LAST_WATCH_TYPE = 5;
    private static final int ANY_WATCH_TYPE = 3;

    private final DataTree tree;
    private final WatchTable watches;
    private final LinkId link;
    private final long sessionId;
    private final List<Id> identities;
    private final AccessControl access;
    private final IsolationPolicy policy;
    private final ReadWork work;

    /** Creates a handler that checks permissions against the identities that the client had when its request arrived. */
    public ReadHandler(
            Database database,
            WatchTable watches,
            AccessControl access,
            long sessionId,
            List<Id> identities,
            ReadWork work) {
        this.work = work;
        this.tree = database.tree();
        this.watches = watches;
        this.link = work.link();
        this.sessionId = sessionId;
        this.identities = identities;
        this.access = access;
        this.policy = access.policyOf(tree);
    }

    /** An error code or a response body. Both are absent for a successful operation without a body. */
    private record Outcome(int err, @Nullable Response body) {}

    private static final Outcome DONE = new Outcome(ErrorCode.OK, null);

    private static Outcome failed(int err) {
        return new Outcome(err, null);
    }

    private static Outcome done(Response body) {
        return new Outcome(ErrorCode.OK, body);
    }

    public Reply to(int xid, Request request) {
        // The zxid is taken before the read is evaluated (CLIENT-4).
        long zxid = tree.lastApplied().value();
        Outcome outcome = outcome(request);
        return new Reply(xid, zxid, outcome.err, outcome.body);
    }

    /** Returns the visitor that appends a string for each znode. */
    private static SlicedRead.Visitor addingTo(EncodedStrings strings, Function<Znode, @Nullable String> stringOf) {
        return node -> {
            long before = strings.sizeBytes();
            String string = stringOf.apply(node);
            if (string != null) {
                strings.add(string);
            }
            return strings.sizeBytes() - before;
        };
    }

    private Outcome outcome(Request request) {
        if (request instanceof Request.GetData r) {
            return getData(r.path(), r.watch());
        } else if (request instanceof Request.Exists r) {
            return exists(r);
        } else if (request instanceof Request.GetChildren r) {
            Znode parent = partiallyListed(r.path(), tree);
            return parent == null || !reaches(r.path(), Permission.READ)
                    ? getChildren(r, r.watch())
                    : firstChildren(parent, r.withStat());
        } else if (request instanceof Request.GetAcl r) {
            return getAcl(r.path());
        } else if (request instanceof Request.AddWatch r) {
            return addWatch(r);
        } else if (request instanceof Request.CheckWatches r) {
            return watch(r.path(), r.type(), false);
        } else if (request instanceof Request.RemoveWatches r) {
            return watch(r.path(), r.type(), true);
        } else if (request instanceof Request.GetEphemerals r) {
            return done(new Response.Ephemerals(ephemerals(r.prefix())));
        } else if (request instanceof Request.GetAllChildrenNumber r) {
            return getAllChildrenNumber(r.path());
        } else if (request instanceof Request.MultiRead r) {
            return multiRead(r);
        } else if (request instanceof Request.WhoAmI) {
            return done(new Response.WhoAmI(access.shown(identities)));
        } else if (request instanceof Request.Ping) {
            return DONE;
        }
        throw new IllegalStateException(OpCode.name(request.opcode()) + " is not a read operation");
    }

    // --- znodes --------------------------------------------------------------------------------------------------

    public boolean isReadable(Znode node) {
        // Only a policy needs the path, which takes time to build.
        return whyNotReadable(policy.isOn() ? node.path() : "", node) == ErrorCode.OK;
    }

    /** Returns the error code for reading {@code node}, which is what the tree has at {@code path}, or 0 if the read is allowed. */
    public int whyNotReadable(String path, @Nullable Znode node) {
        return whyNot(Permission.READ, path, node);
    }

    private int whyNot(int permission, String path, @Nullable Znode node) {
        return access.check(policy, path, node == null ? null : node.acl(), permission, identities);
    }

    private boolean reaches(String path, int permissions) {
        return access.reaches(policy, path, permissions, identities);
    }

    @SuppressWarnings("NullAway") // predates the check
    private Outcome exists(Request.Exists request) {
        String path = request.path();
        if (path.indexOf('\0') >= 0) {
            return failed(ErrorCode.BAD_ARGUMENTS);
        }
        Znode node = tree.find(path);
        int refused = whyNotReadable(path, node);
        if (request.watch() && refused != ErrorCode.NO_AUTH) {
            watches.add(link, path, WatchKind.DATA);
        }
        return refused == ErrorCode.OK ? done(new Response.StatOnly(node.stat())) : failed(refused);
    }

    @SuppressWarnings("NullAway") // predates the check
    private Outcome getData(String path, boolean watch) {
        Znode node = tree.find(path);
        int refused = whyNotReadable(path, node);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        if (watch) {
            watches.add(link, path, WatchKind.DATA);
        }
        return done(new Response.Data(node.data(), node.stat()));
    }

    @SuppressWarnings("NullAway") // predates the check
    private Outcome getChildren(Request.GetChildren request, boolean watch) {
        Znode node = tree.find(request.path());
        int refused = whyNotReadable(request.path(), node);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        List<String> names = work.shared().listing(request.path(), node);
        if (names == null) {
            long bytes = tree.childNamesBytes(node);
            if (bytes > work.maxBytes()) {
                // Deviation: ZooKeeper builds a response of any size.
                return failed(work.tooLarge(work.heapLimit()));
            }
            names = list(request.path(), node, bytes, watch);
        }
        if (watch) {
            watches.add(link, request.path(), WatchKind.CHILD);
        }
        return children(names, node, request.withStat());
    }

    private List<String> list(String path, Znode node, long bytes, boolean watch) {
        EncodedStrings names = new EncodedStrings();
        if (bytes < SharedBuffers.MIN_LISTING_BYTES && work.allows(node.childCount())) {
            work.spend(node.childCount());
            node.forEachChild(child -> names.add(child.name()));
            return names;
        }
        work.sliced().visitBelow(node, false, addingTo(names, Znode::name));
        if (bytes >= SharedBuffers.MIN_LISTING_BYTES) {
            work.sliced().share(SharedBuffers.ListingKey.of(path, node), names);
        }
        if (watch && !watches.has(link, path, WatchKind.CHILD)) {
            work.sliced().ifTooLarge(() -> work.revokeWatch(watches, path, WatchKind.CHILD));
        }
        return names;
    }

    private static Outcome children(List<String> names, Znode node, boolean withStat) {
        return done(withStat ? new Response.ChildrenWithStat(names, node.stat()) : new Response.Children(names));
    }

    /** Returns the parent whose {@link PartialListing} has this path, or null if the path is an ordinary one. */
    static @Nullable Znode partiallyListed(String path, DataTree tree) {
        return path.endsWith("/" + PartialListing.NAME) && tree.find(path) == null
                ? tree.find(path.substring(0, path.lastIndexOf('/')))
                : null;
    }

    private Outcome firstChildren(Znode parent, boolean withStat) {
        int refused = whyNotReadable(parent.path(), parent);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        EncodedStrings names = new EncodedStrings();
        try (TreeView view = tree.view()) {
            Iterator<Znode> children = view.below(parent, false);
            while (children.hasNext()) {
                String name = children.next().name();
                if (!names.isEmpty() && names.sizeBytes() + JuteWriter.sizeOf(name) > PARTIAL_LISTING_BYTES) {
                    break;
                }
                names.add(name);
            }
        }
        work.spend(names.size());
        return children(names, parent, withStat);
    }

    /** Requires READ or ADMIN permission. Password hashes are hidden without ADMIN. */
    private Outcome getAcl(String path) {
        Znode node = tree.find(path);
        if (node == null) {
            return failed(whyNot(Permission.READ | Permission.ADMIN, path, null));
        }
        if (whyNot(Permission.ADMIN, path, node) == ErrorCode.OK) {
            return done(new Response.AclList(node.acl(), node.stat()));
        }
        return whyNotReadable(path, node) == ErrorCode.OK
                ? done(new Response.AclList(AccessControl.redacted(node.acl()), node.stat()))
                : failed(ErrorCode.NO_AUTH);
    }

    @SuppressWarnings("NullAway") // predates the check
    private Outcome getAllChildrenNumber(String path) {
        Znode node = tree.find(path);
        int refused = whyNotReadable(path, node);
        if (refused != ErrorCode.OK) {
            return failed(refused);
        }
        int[] count = {0};
        countBelow(node, path, count);
        work.sliced()
                .finishWith(started ->
                        new Reply(started.xid(), started.zxid(), ErrorCode.OK, new Response.ChildCount(count[0])));
        return DONE;
    }

    /** Counts the descendants of a znode, except those in private subtrees that the client cannot read. */
    private void countBelow(Znode parent, String path, int[] count) {
        boolean isUniform = !policy.hasPrivateBelow(path);
        work.sliced().visitBelow(parent, isUniform, node -> {
            count[0]++;
            if (!isUniform && reaches(node.path(), Permission.READ)) {
                countBelow(node, node.path(), count);
            }
            return 0;
        });
    }

    private Outcome multiRead(Request.MultiRead request) {
        MultiReadSize size = work.multiRead();
        ReadLimit exceeded = size.exceededBy(request.ops().size());
        if (exceeded != null) {
            return failed(work.tooLarge(exceeded));
        }
        List<OpResult> results = new ArrayList<>(request.ops().size());
        for (Request op : request.ops()) {
            Outcome outcome = op instanceof Request.GetData get
                    ? getData(get.path(), false)
                    : getChildren((Request.GetChildren) op, false);
            results.add(
                    outcome.err == ErrorCode.OK
                            ? new OpResult(op.opcode(), 0, outcome.body)
                            : OpResult.failed(outcome.err));
            exceeded = size.add(outcome.body);
            if (exceeded != null) {
                return failed(work.tooLarge(exceeded));
            }
        }
        work.spend(results.size());
        size.limitRest();
        return done(new Response.MultiResults(results));
    }

    // --- session -------------------------------------------------------------------------------------------------

    /**
     * Returns the session's ephemeral znodes. The prefix is matched as a string, not by path components. The policy applies, because a
     * witness resumes the sessions of others.
     */
    private List<String> ephemerals(@Nullable String prefix) {
        EncodedStrings paths = new EncodedStrings();
        work.sliced().visit(tree.ephemeralNodes(sessionId).iterator(), addingTo(paths, node -> {
            String path = node.path();
            return (prefix == null || path.startsWith(prefix)) && reaches(path, Permission.ALL) ? path : null;
        }));
        return paths;
    }

    // --- watches -------------------------------------------------------------------------------------------------

    private Outcome addWatch(Request.AddWatch request) {
        if (request.mode() != PERSISTENT_MODE && request.mode() != RECURSIVE_MODE) {
            return failed(ErrorCode.MARSHALLING_ERROR);
        }
        watches.add(
                link, request.path(), request.mode() == PERSISTENT_MODE ? WatchKind.PERSISTENT : WatchKind.RECURSIVE);
        return done(new Response.ErrorBody(ErrorCode.OK));
    }

    /** checkWatches and removeWatches (CLIENT-13.6). */
    private Outcome watch(String path, int type, boolean removes) {
        if (type < 1 || type > LAST_WATCH_TYPE) {
            return failed(ErrorCode.MARSHALLING_ERROR);
        }
        WatchKind kind = type == ANY_WATCH_TYPE ? null : kindOf(type);
        boolean isFound = removes ? watches.remove(link, path, kind) : watches.has(link, path, kind);
        return isFound ? DONE : failed(ErrorCode.NO_WATCHER);
    }

    private static WatchKind kindOf(int type) {
        return switch (type) {
            case 1 -> WatchKind.CHILD;
            case 2 -> WatchKind.DATA;
            case 4 -> WatchKind.PERSISTENT;
            default -> WatchKind.RECURSIVE;
        };
    }
}
