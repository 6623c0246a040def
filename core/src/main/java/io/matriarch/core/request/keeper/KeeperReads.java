package io.matriarch.core.request.keeper;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.read.MultiReadSize;
import io.matriarch.core.request.read.ReadHandler;
import io.matriarch.core.request.read.ReadLimit;
import io.matriarch.core.request.read.ReadWork;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.KeeperRequest.Filter;
import io.matriarch.wire.client.KeeperResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Answers one read that is or contains a Keeper operation, or addresses a virtual path (KEEPER-2, KEEPER-3, KEEPER-5). */
public final class KeeperReads {

    /** The version that makes clients older than the flags use filtered lists and multi-reads. */
    private static final Bytes API_VERSION = Bytes.utf8("2");

    private static final ReadLimit MAX_LIST = ReadLimit.ofBytes(64L << 20);

    private final KeeperService keeper;
    private final DataTree tree;
    private final WatchTable watches;
    private final KeeperClientDetector client;
    private final int xid;
    private final ReadHandler standard;
    private final ReadWork work;
    private @Nullable KeeperListings listings;

    /** The results of a multi-read so far, or null for a single read. */
    private @Nullable List<OpResult> results;

    /** The paths on which this request set a new child watch, with the number of its lists that asked for it. */
    private final Map<String, Integer> newChildWatches = new HashMap<>();

    public KeeperReads(
            KeeperService keeper,
            Database database,
            WatchTable watches,
            KeeperClientDetector client,
            int xid,
            ReadHandler standard,
            ReadWork work) {
        this.work = work;
        this.keeper = keeper;
        this.tree = database.tree();
        this.watches = watches;
        this.client = client;
        this.xid = xid;
        this.standard = standard;
    }

    /** Whether this class answers {@code read} on a server that has the setting. */
    public static boolean handles(Request read, KeeperClientDetector client) {
        return virtualPath(read) != null
                || read instanceof Request.Check
                || (read instanceof Request.MultiRead && client.isKeeperClient())
                || KeeperRequest.isExtension(read);
    }

    private static @Nullable String virtualPath(Request read) {
        String path = read instanceof Request.GetData get ? get.path() : null;
        path = read instanceof Request.Exists exists ? exists.path() : path;
        return path != null && KeeperFlag.isVirtualPath(path) ? path : null;
    }

    public Reply answer(Request read) {
        if (read instanceof Request.MultiRead multi) {
            return multiRead(multi.ops());
        }
        Reply reply = evaluate(read);
        if (virtualPath(read) != null) {
            client.observe(read, reply.err());
        }
        watch(read, reply.err());
        work.limitRest(MAX_LIST, 0);
        return reply;
    }

    private Reply multiRead(List<Request> ops) {
        MultiReadSize size = work.multiRead();
        ReadLimit exceeded = size.exceededBy(ops.size());
        if (exceeded != null) {
            return failed(work.tooLarge(exceeded));
        }
        results = new ArrayList<>(ops.size());
        for (Request op : ops) {
            Reply part = evaluate(op);
            exceeded = size.add(part.body());
            if (exceeded != null) {
                return failed(work.tooLarge(exceeded));
            }
            results.add(resultOf(op.opcode() == OpCode.FILTERED_LIST ? OpCode.GET_CHILDREN2 : op.opcode(), part));
        }
        for (int i = 0; i < ops.size(); i++) {
            watch(ops.get(i), results.get(i).err());
        }
        work.spend(ops.size());
        size.limitRest();
        return done(new Response.MultiResults(results));
    }

    private OpResult resultOf(int type, Reply part) {
        return part.err() == ErrorCode.OK || client.isKeeperClient()
                ? new OpResult(type, part.err(), part.body())
                : OpResult.failed(part.err());
    }

    /** Sets a watch. A new one is removed again if the sliced part of the request fails. */
    private void addWatch(String path, WatchKind kind) {
        LinkId link = work.link();
        if (work.isSliced() && !watches.has(link, path, kind)) {
            work.sliced().ifTooLarge(() -> work.revokeWatch(watches, path, kind));
            if (kind == WatchKind.CHILD) {
                newChildWatches.put(path, 0);
            }
        }
        if (kind == WatchKind.CHILD) {
            newChildWatches.computeIfPresent(path, (same, lists) -> lists + 1);
        }
        watches.add(link, path, kind);
    }

    /** Fails a list that has met a child without READ permission. {@code index} is its position in a multi-read. */
    private void deny(KeeperRequest.ListWithData list, int index) {
        if (results == null) {
            work.sliced().finishWith(started -> Reply.failed(started.xid(), started.zxid(), ErrorCode.NO_AUTH));
        } else {
            results.set(index, resultOf(results.get(index).type(), failed(ErrorCode.NO_AUTH)));
        }
        if (list.watch()
                && newChildWatches.containsKey(list.path())
                && newChildWatches.merge(list.path(), -1, Integer::sum) == 0) {
            work.revokeWatch(watches, list.path(), WatchKind.CHILD);
        }
    }

    private KeeperListings listings() {
        listings = listings == null ? new KeeperListings(work.sliced(), standard::isReadable) : listings;
        return listings;
    }

    /** Evaluates one read without setting its watch. */
    private Reply evaluate(Request read) {
        String virtual = virtualPath(read);
        if (virtual != null) {
            return virtual(virtual, read instanceof Request.GetData);
        } else if (read instanceof Request.GetData r) {
            return standard.to(xid, new Request.GetData(r.path(), false));
        } else if (read instanceof Request.Exists r) {
            return standard.to(xid, new Request.Exists(r.path(), false));
        } else if (read instanceof Request.GetChildren r) {
            return standard.to(xid, new Request.GetChildren(r.path(), false, r.withStat()));
        } else if (read instanceof KeeperRequest.FilteredList r) {
            return filteredList(r);
        } else if (read instanceof KeeperRequest.ListWithData r) {
            return listWithData(r);
        } else if (read instanceof KeeperRequest.ListRecursive r) {
            return listRecursive(r);
        } else if (read instanceof Request.Check r) {
            return check(new KeeperRequest.CheckStat(r.path(), r.version(), KeeperChecks.ANY_STAT));
        }
        return check((KeeperRequest) read);
    }

    /** Sets the watch of a read whose outcome is {@code err}. A virtual path takes none. */
    private void watch(Request read, int err) {
        boolean isOk = err == ErrorCode.OK;
        if (virtualPath(read) != null) {
            return;
        } else if (read instanceof Request.GetData r && r.watch() && isOk) {
            addWatch(r.path(), WatchKind.DATA);
        } else if (read instanceof Request.Exists r && r.watch() && (isOk || err == ErrorCode.NO_NODE)) {
            addWatch(r.path(), WatchKind.DATA);
        } else if (read instanceof Request.GetChildren r && r.watch() && isOk) {
            addWatch(r.path(), WatchKind.CHILD);
        } else if (read instanceof KeeperRequest.FilteredList r && r.watch() && isOk) {
            addWatch(r.path(), WatchKind.CHILD);
        } else if (read instanceof KeeperRequest.ListWithData r && r.watch() && isOk) {
            addWatch(r.path(), WatchKind.CHILD);
        }
    }

    private Reply virtual(String path, boolean withData) {
        Set<KeeperFlag> flags = keeper.flags();
        if (flags.isEmpty()) {
            return failed(ErrorCode.NO_NODE);
        }
        Bytes data = path.equals(KeeperFlag.FLAGS_PATH) ? KeeperFlag.encode(flags) : API_VERSION;
        Stat stat = new Stat(0, 0, 0, 0, 0, 0, 0, 0, data.length(), 0, 0);
        return done(withData ? new Response.Data(data, stat) : new Response.StatOnly(stat));
    }

    private Reply check(KeeperRequest check) {
        Znode node = tree.find(check.path());
        if (standard.whyNotReadable(check.path(), node) == ErrorCode.NO_AUTH) {
            return failed(ErrorCode.NO_AUTH);
        }
        return failed(KeeperChecks.evaluate(check, node == null ? null : node.stat()));
    }

    private Reply filteredList(KeeperRequest.FilteredList list) {
        if (list.filter() == Filter.ALL) {
            return standard.to(xid, new Request.GetChildren(list.path(), false, true));
        }
        Reply reply =
                listWithData(new KeeperRequest.ListWithData(list.path(), list.watch(), list.filter(), false, false));
        return reply.body() instanceof KeeperResponse.ChildrenWithData children
                ? done(new Response.ChildrenWithStat(children.names(), children.stat()))
                : reply;
    }

    private Reply listWithData(KeeperRequest.ListWithData list) {
        Znode parent = tree.find(list.path());
        int refused = standard.whyNotReadable(list.path(), parent);
        if (parent == null || refused != ErrorCode.OK) {
            return failed(refused);
        }
        int index = results == null ? 0 : results.size();
        KeeperListings.Children children = listings().children(parent, list, () -> deny(list, index));
        return done(new KeeperResponse.ChildrenWithData(children.names, parent.stat(), children.stats, children.data));
    }

    private Reply listRecursive(KeeperRequest.ListRecursive list) {
        Znode root = tree.find(list.path());
        int refused = standard.whyNotReadable(list.path(), root);
        if (root == null || refused != ErrorCode.OK) {
            return failed(refused);
        }
        return done(new KeeperResponse.Descendants(listings().descendants(root, list.limit())));
    }

    private Reply done(Response body) {
        return new Reply(xid, tree.lastApplied().value(), ErrorCode.OK, body);
    }

    private Reply failed(int err) {
        return Reply.failed(xid, tree.lastApplied().value(), err);
    }
}
