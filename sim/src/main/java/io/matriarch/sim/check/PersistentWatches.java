package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.wire.Acl;
import io.matriarch.wire.Id;
import io.matriarch.wire.Permission;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the persistent and recursive watches of one connection (CLIENT-13). The connection must receive every matching change that it may
 * read exactly once, in zxid order, and before any reply that reflects the change. It must receive nothing else.
 */
public final class PersistentWatches {
    /** One step of a transaction that fires watches (CLIENT-13.2), with the ACL that decides who may see it. */
    record Change(long zxid, String path, int type, List<Acl> acl) {}

    private static final int RECURSIVE_MODE = 1;
    private static final int ANY_TYPE = 3;
    private static final int PERSISTENT_TYPE = 4;
    private static final int RECURSIVE_TYPE = 5;

    private final int client;
    private final List<Change> changes;
    private final Set<String> persistent = new TreeSet<>();
    private final Set<String> recursive = new TreeSet<>();
    /** The matching changes before {@link #next} that were not received yet. */
    private final List<Change> due = new ArrayList<>();

    private int next;
    /** Whether a setWatches2 is unanswered, so that each watch may or may not be set. */
    private boolean isRestoring;
    /** The identities that the server is known to have. It may also have processed the rest of {@link #sent}. */
    private List<Id> confirmed = List.of();

    private List<Id> sent = List.of();

    /** {@code changes} is a live view of the changes below {@link AccessRules#ROOT}, in zxid order. */
    PersistentWatches(int client, List<Change> changes) {
        this.client = client;
        this.changes = changes;
    }

    public List<String> persistentPaths() {
        return List.copyOf(persistent);
    }

    public List<String> recursivePaths() {
        return List.copyOf(recursive);
    }

    /** Records the identities for which the client has sent credentials on this connection. */
    public void authenticated(List<Id> identities) {
        sent = identities;
    }

    void claim(PersistentWatches old) {
        persistent.addAll(old.persistent);
        recursive.addAll(old.recursive);
        isRestoring = true;
    }

    void event(long zxid, WatchEvent event) {
        requireReceivedUpTo(zxid - 1, event);
        collectUpTo(zxid);
        Change change = due.stream()
                .filter(each -> each.zxid == zxid && each.type == event.type() && each.path.equals(event.path()))
                .min((a, b) -> Boolean.compare(isReadable(b, confirmed), isReadable(a, confirmed)))
                .orElseThrow(() -> new InvariantViolation(
                        Invariant.PERSISTENT_WATCH,
                        "client " + client + " receives " + event + " at " + Zxids.show(zxid) + ", which is not due; "
                                + this));
        require(
                isReadable(change, sent),
                Invariant.ACL_ENFORCED,
                () -> "client " + client + " of " + sent + " receives " + change);
        due.remove(change);
    }

    void replied(Operation operation, Reply reply) {
        requireReceivedUpTo(reply.zxid(), operation);
        confirmed = operation.identities();
        Request request = operation.request();
        // The reply to setWatches has an old zxid, so only the next reply shows up to when the watches were not set.
        isRestoring &= request instanceof Request.SetWatches || reply.zxid() <= 0;
        if (request instanceof Request.AddWatch add) {
            (add.mode() == RECURSIVE_MODE ? recursive : persistent).add(add.path());
            requireOutcome(operation, reply, ErrorCode.OK);
        } else if (request instanceof Request.RemoveWatches remove) {
            int type = remove.type();
            boolean hadPersistent = (type == ANY_TYPE || type == PERSISTENT_TYPE) && persistent.remove(remove.path());
            boolean hadRecursive = (type == ANY_TYPE || type == RECURSIVE_TYPE) && recursive.remove(remove.path());
            requireOutcome(operation, reply, hadPersistent || hadRecursive ? ErrorCode.OK : ErrorCode.NO_WATCHER);
        }
    }

    /** Returns whether the server is known to have one of these watches. */
    public boolean isWatching() {
        return !isRestoring && !(persistent.isEmpty() && recursive.isEmpty());
    }

    /** Returns the changes up to {@code zxid} whose events are outstanding. No request may be in flight. */
    List<Change> outstanding(long zxid) {
        collectUpTo(zxid);
        return due.stream()
                .filter(change -> change.zxid <= zxid && !isRestoring && isReadable(change, confirmed))
                .toList();
    }

    private void requireOutcome(Operation operation, Reply reply, int expected) {
        require(
                reply.err() == expected,
                Invariant.PERSISTENT_WATCH,
                () -> operation + " gets " + reply + " instead of " + ErrorCode.name(expected) + "; " + this);
    }

    private void requireReceivedUpTo(long zxid, Object arrival) {
        collectUpTo(zxid);
        while (!due.isEmpty() && due.get(0).zxid <= zxid) {
            Change missed = due.remove(0);
            require(
                    isRestoring || !isReadable(missed, confirmed),
                    Invariant.PERSISTENT_WATCH,
                    () -> "client " + client + " has no event for " + missed + " before " + arrival + "; " + this);
        }
    }

    private void collectUpTo(long zxid) {
        for (; next < changes.size() && changes.get(next).zxid <= zxid; next++) {
            if (matches(changes.get(next))) {
                due.add(changes.get(next));
            }
        }
    }

    private boolean matches(Change change) {
        return persistent.contains(change.path)
                || (change.type != WatchEvent.NODE_CHILDREN_CHANGED
                        && !recursive.isEmpty()
                        && recursive.stream().anyMatch(top -> (change.path + "/").startsWith(top + "/")));
    }

    private static boolean isReadable(Change change, List<Id> identities) {
        return AccessRules.permits(change.acl, Permission.READ, identities);
    }

    @Override
    public String toString() {
        return "persistent watches " + persistent + ", recursive watches " + recursive;
    }
}
