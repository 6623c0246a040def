package io.matriarch.sim.history;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.OpResult;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Indexes the writes of a history by path: the acknowledged changes in zxid order, and the writes with an unknown outcome. The deletion of
 * an ephemeral znode counts as unknown, because its session can end without any client observing it.
 */
final class Changes {
    private static final int EPHEMERAL_BIT = 1;
    private static final int SEQUENTIAL_BIT = 2;

    /** Returns the highest zxid that any client had seen when a call was sent. */
    private final ToLongFunction<Call> floor;

    private final Map<String, List<Change>> data = new HashMap<>();
    private final Map<String, List<Change>> children = new HashMap<>();
    private final Map<String, List<Call>> unsure = new HashMap<>();

    Changes(List<Call> calls, ToLongFunction<Call> floor) {
        this.floor = floor;
        for (Call call : calls) {
            add(call);
        }
        data.values().forEach(list -> list.sort(Comparator.comparingLong(Change::zxid)));
        children.values().forEach(list -> list.sort(Comparator.comparingLong(Change::zxid)));
    }

    /** Returns the acknowledged changes to a znode or its children, after {@code above} and up to {@code upTo}, in zxid order. */
    List<Change> between(String path, boolean ofChildren, long above, long upTo) {
        List<Change> known = (ofChildren ? children : data).getOrDefault(path, List.of());
        int from = countUpTo(known, above);
        return known.subList(from, Math.max(from, countUpTo(known, upTo)));
    }

    /** Counts the changes up to a zxid. Uses binary search, because histories are long and queried often. */
    private static int countUpTo(List<Change> known, long zxid) {
        int from = 0;
        int to = known.size();
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (known.get(middle).zxid() <= zxid) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Returns whether an unacknowledged write or a session close may have changed this path. */
    boolean mayHave(String path, Predicate<Call> kind) {
        return unsure.getOrDefault(path, List.of()).stream().anyMatch(kind);
    }

    private void add(Call call) {
        Reply reply = call.reply();
        if (reply == null) {
            doubt(call, call.request());
        } else if (reply.err() == 0) {
            done(call, reply.zxid(), call.request(), reply.body());
        }
    }

    private void doubt(Call call, Request request) {
        if (request instanceof Request.Multi multi) {
            multi.ops().forEach(op -> doubt(call, op));
        }
        String path = writtenPath(request);
        if (path != null) {
            unsure.computeIfAbsent(path, key -> new ArrayList<>()).add(call);
        }
    }

    private static @Nullable String writtenPath(Request request) {
        if (request instanceof Request.Create create) {
            return create.path();
        }
        if (request instanceof Request.SetData set) {
            return set.path();
        }
        return request instanceof Request.Delete delete ? delete.path() : null;
    }

    private void done(Call call, long zxid, Request request, @Nullable Response answer) {
        if (request instanceof Request.Multi multi && answer instanceof Response.MultiResults results) {
            boolean failed = results.results().stream().anyMatch(result -> result.err() != 0);
            for (int i = 0; !failed && i < multi.ops().size(); i++) {
                OpResult result = results.results().get(i);
                done(call, zxid, multi.ops().get(i), result.body());
            }
        } else if (request instanceof Request.Create create) {
            created(call, zxid, create, answer);
        } else if (request instanceof Request.SetData set && answer instanceof Response.StatOnly written) {
            Stat stat = written.stat();
            changed(set.path(), stat.mzxid(), WatchEvent.NODE_DATA_CHANGED, set.data(), stat.version(), call);
        } else if (request instanceof Request.Delete delete) {
            Change change = between(call, zxid, WatchEvent.NODE_DELETED, null, Change.DELETED);
            put(data, delete.path(), change);
            put(children, delete.path(), change);
            put(children, parentOf(delete.path()), change);
        }
    }

    private void created(Call call, long zxid, Request.Create create, @Nullable Response answer) {
        String path = create.path();
        Change change = between(call, zxid, WatchEvent.NODE_CREATED, create.data(), 0);
        if (answer instanceof Response.CreatedWithStat created) {
            path = created.path();
            change = Change.at(created.stat().czxid(), WatchEvent.NODE_CREATED, create.data(), 0, call);
        } else if (answer instanceof Response.Created created) {
            path = created.path();
        }
        put(data, path, change);
        put(children, parentOf(path), change);
        if ((create.flags() & EPHEMERAL_BIT) != 0) {
            unsure.computeIfAbsent(path, key -> new ArrayList<>()).add(call);
        }
    }

    private void changed(String path, long zxid, int type, @Nullable Bytes value, int version, Call call) {
        put(data, path, Change.at(zxid, type, value, version, call));
    }

    private Change between(Call call, long zxid, int type, @Nullable Bytes value, int version) {
        return new Change(floor.applyAsLong(call), zxid, type, value, version, call);
    }

    private static void put(Map<String, List<Change>> changes, String path, Change change) {
        changes.computeIfAbsent(path, key -> new ArrayList<>()).add(change);
    }

    /** Returns whether a call may have removed the znode, either by a delete or by creating it as an ephemeral znode. */
    static boolean mayDelete(Call call) {
        return parts(call).stream()
                .anyMatch(part -> part instanceof Request.Delete
                        || (part instanceof Request.Create create && (create.flags() & EPHEMERAL_BIT) != 0));
    }

    /** Returns whether a call would write this data to this path. */
    static boolean mayWrite(Call call, String path, @Nullable Bytes value) {
        return parts(call).stream().anyMatch(part -> writes(part, path, value));
    }

    private static boolean writes(Request part, String path, @Nullable Bytes value) {
        if (part instanceof Request.SetData set) {
            return set.path().equals(path) && Objects.equals(set.data(), value);
        }
        return part instanceof Request.Create create
                && (create.flags() & SEQUENTIAL_BIT) == 0
                && create.path().equals(path)
                && Objects.equals(create.data(), value);
    }

    private static List<Request> parts(Call call) {
        return call.request() instanceof Request.Multi multi ? multi.ops() : List.of(call.request());
    }

    private static String parentOf(String path) {
        int slash = path.lastIndexOf('/');
        return slash <= 0 ? "/" : path.substring(0, slash);
    }
}
