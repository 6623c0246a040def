package io.matriarch.sim.history;

import io.matriarch.sim.history.HistoryReport.Violation;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.text.Hex;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks the one-time watches of one client connection against the acknowledged changes (CLIENT-13). */
final class Watches {
    private record Watch(String path, boolean ofChildren) {
        @Override
        public String toString() {
            return (ofChildren ? "children of " : "") + path;
        }
    }

    private record Due(Watch watch, long since, Change change) {}

    private final int client;
    private final Changes changes;
    private final Consumer<Violation> violations;
    /** Maps each watch to a zxid at which it was set. */
    private final Map<Watch, Long> armed = new HashMap<>();
    /** The change that each watch must report. Includes watches that are no longer set. */
    private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(next -> next.change.zxid()));

    /** The exists watches of an unanswered setWatches. The server may set them after the znode was created and deleted again. */
    private final Set<Watch> claiming = new HashSet<>();

    /** An answered setWatches. Its reply has an old zxid, so only the next reply shows up to when it restored the watches. */
    private Request.@Nullable SetWatches answeredClaim;

    /** Compat: setWatches reports a deletion once for the data watch and once for the child watch of a path. */
    private final Set<String> deletedTwice = new HashSet<>();

    Watches(int client, Changes changes, Consumer<Violation> violations) {
        this.client = client;
        this.changes = changes;
        this.violations = violations;
    }

    void connected() {
        armed.clear();
        due.clear();
        claiming.clear();
        deletedTwice.clear();
    }

    void claimed(Request.SetWatches claim) {
        claim.data().forEach(path -> arm(new Watch(path, false), claim.relativeZxid()));
        claim.exist().forEach(path -> arm(new Watch(path, false), claim.relativeZxid()));
        claim.exist().forEach(path -> claiming.add(new Watch(path, false)));
        claim.child().forEach(path -> arm(new Watch(path, true), claim.relativeZxid()));
    }

    void told(long zxid, WatchEvent event) {
        boolean ofChildren = event.type() == WatchEvent.NODE_CHILDREN_CHANGED;
        boolean isKnown = take(new Watch(event.path(), ofChildren), zxid, event);
        if (event.type() == WatchEvent.NODE_DELETED) {
            boolean hadChildWatch = take(new Watch(event.path(), true), zxid, event);
            if (isKnown && hadChildWatch) {
                deletedTwice.add(event.path());
            }
            isKnown = isKnown || hadChildWatch || (zxid == -1 && deletedTwice.remove(event.path()));
        } else if (ofChildren && zxid == -1 && !isKnown) {
            // The znode was created again between two slices of a setWatches.
            isKnown = deletedTwice.remove(event.path());
        }
        if (!isKnown) {
            report(HistoryRule.TRUE_WATCH_EVENT, "receives " + event + " but watches only " + armed);
        }
    }

    private boolean take(Watch watch, long zxid, WatchEvent event) {
        Long since = armed.remove(watch);
        if (since == null) {
            return false;
        }
        Change missed = firstChange(watch, since, zxid - 1);
        if (missed != null && !(claiming.contains(watch) && event.type() == WatchEvent.NODE_CREATED)) {
            report(
                    HistoryRule.TRUE_WATCH_EVENT,
                    "receives " + event + " at " + Hex.of(zxid) + " for a watch on " + watch + " set at "
                            + Hex.of(since) + ", but " + missed + " came before");
            return true;
        }
        boolean isWrongKind = changes.between(watch.path, watch.ofChildren, zxid - 1, zxid).stream()
                .anyMatch(change -> change.above() == zxid - 1 && !isOfKind(change, watch, event.type()));
        if (isWrongKind) {
            report(
                    HistoryRule.TRUE_WATCH_EVENT,
                    "receives " + event + " at " + Hex.of(zxid) + ", but the change at that zxid has another type");
        }
        return true;
    }

    private static boolean isOfKind(Change change, Watch watch, int type) {
        return watch.ofChildren || change.type() == type;
    }

    /** Checks that all events up to the reply's zxid arrived before the reply. */
    void replied(Call call, Reply reply) {
        Request.SetWatches claim = reply.zxid() > 0 ? answeredClaim : null;
        if (call.request() instanceof Request.SetWatches set) {
            claim = set;
            answeredClaim = set;
        } else if (claim != null) {
            answeredClaim = null;
            claiming.clear();
            deletedTwice.clear();
        }
        while (!due.isEmpty() && due.element().change.zxid() <= reply.zxid()) {
            Due missed = due.remove();
            if (!Objects.equals(armed.get(missed.watch), missed.since)) {
                continue;
            }
            if (claim != null && isUnseenByClaim(missed.watch, claim)) {
                arm(missed.watch, reply.zxid());
                continue;
            }
            report(
                    HistoryRule.WATCH_BEFORE_REPLY,
                    "gets the reply to " + call + " at " + Hex.of(reply.zxid()) + " before the event for "
                            + missed.change + " on " + missed.watch + ", watched since " + Hex.of(missed.since));
            armed.remove(missed.watch);
        }
        WatchedReads.forEach(
                call.request(), reply, (path, ofChildren) -> arm(new Watch(path, ofChildren), reply.zxid()));
    }

    /** A restored exists watch does not fire if the znode was created and deleted again in the meantime (CLIENT-13.7). */
    private static boolean isUnseenByClaim(Watch watch, Request.SetWatches claim) {
        return !watch.ofChildren && claim.exist().contains(watch.path);
    }

    private void arm(Watch watch, long since) {
        armed.put(watch, since);
        Change next = firstChange(watch, since, Long.MAX_VALUE);
        if (next != null) {
            due.add(new Due(watch, since, next));
        }
    }

    private @Nullable Change firstChange(Watch watch, long since, long upTo) {
        for (Change change : changes.between(watch.path, watch.ofChildren, since, upTo)) {
            if (change.above() >= since) {
                return change;
            }
        }
        return null;
    }

    private void report(HistoryRule rule, String text) {
        violations.accept(new Violation(rule, "client " + client + " " + text));
    }
}
