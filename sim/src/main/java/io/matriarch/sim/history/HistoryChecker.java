package io.matriarch.sim.history;

import static java.util.Objects.requireNonNull;

import io.matriarch.sim.history.HistoryReport.Violation;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks a client history using only what the clients sent and received. It checks the order of zxids in replies, the results of reads and
 * the timing of watch events. Independently of zxids, it checks that each key is linearizable.
 * <p>Zxids are interpreted as loosely as CLIENT-4 allows. The reply to a write has the write's zxid or a later one. The reply to a read has
 * a zxid no later than the state that it returns.
 */
public final class HistoryChecker {
    private final ClientHistory history;
    private final List<Call> calls;
    private final IdentityHashMap<Call, Long> floors = new IdentityHashMap<>();
    private final Changes changes;
    private final List<Violation> violations = new ArrayList<>();

    /** Creates a checker for the current contents of the history. */
    public HistoryChecker(ClientHistory history) {
        this.history = history;
        this.calls = history.calls();
        findFloors();
        this.changes = new Changes(calls, this::floor);
    }

    /** Runs all checks. The time is linear in the number of calls, except for the bounded linearizability search. */
    public HistoryReport check() {
        int[] events = new int[1];
        writesInOrder();
        calls.forEach(this::freshAfterSync);
        history.arrivals().forEach((client, arrivals) -> events[0] += check(client, arrivals));
        RegisterChecker registers = new RegisterChecker(calls);
        List<String> undecided = new ArrayList<>();
        registers.check().forEach((key, finding) -> {
            if (finding == RegisterChecker.Finding.UNDECIDED) {
                undecided.add(key);
            } else if (finding == RegisterChecker.Finding.IMPOSSIBLE) {
                report(HistoryRule.REGISTER_LINEARIZABLE, "no linearization exists for the operations on " + key);
            }
        });
        int writes = (int) calls.stream()
                .filter(call -> call.isDone() && isWrite(call.request()))
                .count();
        return new HistoryReport(List.copyOf(violations), calls.size(), writes, events[0], List.copyOf(undecided));
    }

    private void report(HistoryRule rule, String text) {
        violations.add(new Violation(rule, text));
    }

    // --- across clients ----------------------------------------------------------------------------------------------

    /** Computes for each call the highest zxid that any client had seen when it was sent. */
    private void findFloors() {
        List<Call> bySent = new ArrayList<>(calls);
        bySent.sort(Comparator.comparingLong(Call::invokedNanos));
        List<Call> byResponse = new ArrayList<>(calls);
        byResponse.sort(Comparator.comparingLong(Call::respondedNanos));
        int next = 0;
        long highest = 0;
        for (Call call : bySent) {
            while (byResponse.get(next).respondedNanos() < call.invokedNanos()) {
                highest = Math.max(
                        highest, requireNonNull(byResponse.get(next++).reply()).zxid());
            }
            floors.put(call, highest);
        }
    }

    private long floor(Call call) {
        return requireNonNull(floors.get(call));
    }

    private void writesInOrder() {
        Map<Long, Call> byZxid = new HashMap<>();
        for (Call call : calls) {
            if (!call.isDone() || !isWrite(call.request())) {
                continue;
            }
            long zxid = writtenAt(call);
            if (zxid <= floor(call)) {
                report(
                        HistoryRule.LINEARIZABLE_WRITES,
                        call + " was written at " + Hex.of(zxid) + " though " + Hex.of(floor(call))
                                + " was visible to a client before it was sent");
            }
            Call other = isExact(call) ? byZxid.put(zxid, call) : null;
            if (other != null) {
                report(
                        HistoryRule.ONE_ZXID_PER_WRITE,
                        call + " and " + other + " were both written at " + Hex.of(zxid));
            }
        }
    }

    private void freshAfterSync(Call call) {
        Reply reply = call.reply();
        if (call.isAfterSync() && reply != null && isAnswer(reply) && reply.zxid() < floor(call)) {
            report(
                    HistoryRule.FRESH_AFTER_SYNC,
                    call + " shows the state at " + Hex.of(reply.zxid()) + " though " + Hex.of(floor(call))
                            + " was visible to a client before its sync was sent");
        }
    }

    // --- each client -------------------------------------------------------------------------------------------------

    private int check(int client, List<ClientEvent> arrivals) {
        Watches watches = new Watches(client, changes, violations::add);
        long seen = 0;
        int lastXid = 0;
        int events = 0;
        for (ClientEvent arrival : arrivals) {
            if (arrival instanceof ClientEvent.Connected) {
                watches.connected();
                lastXid = 0;
            } else if (arrival instanceof ClientEvent.Claimed claimed) {
                watches.claimed(claimed.watches());
            } else if (arrival instanceof ClientEvent.Told told) {
                events++;
                watches.told(told.zxid(), told.event());
            } else if (arrival instanceof ClientEvent.Answered answered) {
                Call call = answered.call();
                Reply reply = requireNonNull(call.reply());
                if (call.xid() <= lastXid || reply.xid() != call.xid()) {
                    report(HistoryRule.SESSION_ORDER, call + " gets the reply " + reply + " after request " + lastXid);
                }
                lastXid = call.xid();
                if (isAnswer(reply)) {
                    if (reply.zxid() < seen) {
                        report(
                                HistoryRule.SESSION_ORDER,
                                call + " gets a reply at " + Hex.of(reply.zxid()) + " after its client saw "
                                        + Hex.of(seen));
                    }
                    seen = Math.max(seen, reply.zxid());
                    watches.replied(call, reply);
                    trueRead(call, reply);
                }
            }
        }
        return events;
    }

    private void trueRead(Call call, Reply reply) {
        String path = readPath(call.request());
        if (path == null) {
            return;
        }
        Change last = lastChange(path, reply.zxid());
        if (reply.err() == ErrorCode.NO_NODE) {
            boolean isPossible = last == null
                    || last.isDeletion()
                    || changes.mayHave(path, Changes::mayDelete)
                    || changes.between(path, false, last.zxid(), Long.MAX_VALUE).stream()
                            .anyMatch(Change::isDeletion);
            if (!isPossible) {
                report(HistoryRule.TRUE_READ, call + " finds nothing at " + Hex.of(reply.zxid()) + " after " + last);
            }
        } else if (reply.body() instanceof Response.Data found) {
            found(call, reply, path, last, found);
        }
    }

    private void found(Call call, Reply reply, String path, @Nullable Change last, Response.Data found) {
        Stat stat = found.stat();
        if (last != null && stat.mzxid() < last.zxid() && last.above() >= stat.mzxid()) {
            report(HistoryRule.TRUE_READ, call + " reads " + found + " at " + Hex.of(reply.zxid()) + " after " + last);
        }
        boolean isWritten = changes.between(path, false, stat.mzxid() - 1, Long.MAX_VALUE).stream()
                        .anyMatch(change -> !change.isDeletion()
                                && Objects.equals(change.data(), found.data())
                                && change.version() == stat.version()
                                && change.above() < stat.mzxid())
                || changes.mayHave(path, unsure -> Changes.mayWrite(unsure, path, found.data()));
        if (!isWritten) {
            report(HistoryRule.TRUE_READ, call + " reads " + found + ", which no client wrote to that path");
        }
    }

    /** Returns the last acknowledged change to the znode up to {@code zxid}. */
    private @Nullable Change lastChange(String path, long zxid) {
        List<Change> known = changes.between(path, false, -1, zxid);
        return known.isEmpty() ? null : known.get(known.size() - 1);
    }

    // --- kinds of requests -------------------------------------------------------------------------------------------

    private static boolean isWrite(Request request) {
        return request instanceof Request.Create
                || request instanceof Request.Delete
                || request instanceof Request.SetData
                || request instanceof Request.Multi;
    }

    private static @Nullable String readPath(Request request) {
        if (request instanceof Request.Exists exists) {
            return exists.path();
        }
        return request instanceof Request.GetData get ? get.path() : null;
    }

    /** Returns whether the reply reflects a state. A request that is rejected before processing has no zxid. */
    private static boolean isAnswer(Reply reply) {
        return reply.zxid() > 0;
    }

    /** Returns the zxid of a write, or an upper bound for it. */
    private static long writtenAt(Call call) {
        Reply reply = requireNonNull(call.reply());
        if (reply.body() instanceof Response.CreatedWithStat created) {
            return created.stat().czxid();
        }
        return reply.body() instanceof Response.StatOnly written
                ? written.stat().mzxid()
                : reply.zxid();
    }

    private static boolean isExact(Call call) {
        Response body = requireNonNull(call.reply()).body();
        return body instanceof Response.CreatedWithStat || body instanceof Response.StatOnly;
    }
}
