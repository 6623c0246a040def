package io.matriarch.sim.net;

import io.matriarch.sim.check.NotificationResendChecks;
import io.matriarch.sim.time.EventHeap;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.election.Notification;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the election ports of all servers. Each pair has at most one connection, which is opened on demand. In each direction only the
 * newest undelivered notification is kept, and it can be lost. The last notification is resent on every new connection. Only the server
 * with the higher id opens a connection; an attempt by the other is a request to connect back (ELECTION-1, ELECTION-1.3, ELECTION-1.6).
 */
public final class ElectionMesh {
    private static final long DIAL_TIMEOUT_NANOS = 2_000_000_000L;
    /** A queued notification must be written within this time after a connection opens. */
    private static final long BEGINNING_NANOS = 1_000_000L;

    private static final long MOST_PICKUP_NANOS = 50_000;
    private static final long IDLE_TIMEOUT_NANOS = 1_000_000_000L;
    private static final long STALL_WATCH_NANOS = 10_000_000L;

    /** The election port of one server. */
    public interface Port {
        /** Returns the response to a connection attempt. */
        VirtualNetwork.Answer answer();

        void linkUp(int peer);

        void linkDown(int peer);

        void refused(int peer);

        /** Whether the server is a looking Matriarch server, which replaces a broken or silent connection. */
        default boolean isLooking() {
            return false;
        }

        void received(int from, Notification notification);
    }

    private enum State {
        DOWN,
        DIALLING,
        UP
    }

    /** One pair of servers; index 0 is the lower sid. */
    private static final class Pair {
        State state = State.DOWN;
        /** Identifies the current connection, so that messages from an old connection are not delivered on a new one. */
        int generation;

        @Nullable
        final Notification[] waiting = new Notification[2];

        /** The last notification from each side. It is resent on a new connection if none is queued. */
        @Nullable
        final Notification[] last = new Notification[2];

        /** The server whose connection attempt is getting no response; 0 if there is none. The other server can still connect. */
        int stalledDialler;

        final boolean[] isPickupDue = new boolean[2];
        final long[] lastArrival = new long[2];
    }

    private record Key(int low, int high) {}

    private final EventHeap heap;
    private final Topology topology;
    private final NetworkConditions conditions;
    private final RandomSource randomSource;
    private final NotificationResendChecks lastWords;
    private final boolean repeatsLastWord;
    private final Map<Integer, Port> ports = new HashMap<>();
    private final Map<Key, Pair> pairs = new HashMap<>();

    /**
     * Creates the mesh.
     * @param lastWords checks the notifications that are written
     * @param repeatsLastWord whether the last notification is resent on a new connection, as the protocol requires
     */
    public ElectionMesh(
            EventHeap heap,
            Topology topology,
            NetworkConditions conditions,
            RandomSource random,
            NotificationResendChecks lastWords,
            boolean repeatsLastWord) {
        this.heap = heap;
        this.topology = topology;
        this.conditions = conditions;
        this.randomSource = random;
        this.lastWords = lastWords;
        this.repeatsLastWord = repeatsLastWord;
        topology.onHeal(this::pickUpEverything);
    }

    public void register(int sid, Port port) {
        ports.put(sid, port);
        for (int other : ports.keySet()) {
            if (other != sid) {
                pairs.put(new Key(Math.min(sid, other), Math.max(sid, other)), new Pair());
            }
        }
    }

    /** Queues {@code notification} for {@code to}, replacing any undelivered one. Does nothing if {@code to} does not exist. */
    public void send(int from, int to, Notification notification) {
        Pair pair = pair(from, to);
        if (pair == null) {
            return;
        }
        pair.waiting[from < to ? 0 : 1] = notification;
        lastWords.said(from, to, notification);
        if (pair.state == State.DOWN || (pair.state == State.DIALLING && pair.stalledDialler == to)) {
            dial(from, to, pair);
        } else if (pair.state == State.UP) {
            schedulePickup(from, to, pair);
        }
    }

    /** Carries another frame than a notification over an existing connection. It is lost where a notification would be. */
    public void carry(int from, int to, Runnable arrival) {
        Pair pair = pair(from, to);
        if (pair == null || pair.state != State.UP || topology.isBlocked(from, to) || conditions.losesNotification()) {
            return;
        }
        int generation = pair.generation;
        heap.after(delayNanos(), () -> {
            if (pair.generation == generation) {
                arrival.run();
            }
        });
    }

    /** Closes the connections of a process that has ended. Its peers notice, unless the machine went down silently. */
    public void processGone(int sid, boolean isSilent) {
        lastWords.processGone(sid);
        for (int other = 1; other <= ports.size(); other++) {
            Pair pair = pair(sid, other);
            if (pair == null) {
                continue;
            }
            pair.waiting[sid < other ? 0 : 1] = null;
            pair.last[sid < other ? 0 : 1] = null;
            boolean wasUp = pair.state == State.UP;
            down(pair);
            if (wasUp && !isSilent) {
                tellDown(other, sid);
            }
        }
    }

    /** Breaks the connection of one random pair. */
    public void breakOne() {
        int low = 1 + randomSource.below(ports.size());
        int high = 1 + randomSource.below(ports.size());
        Pair pair = pair(low, high);
        if (pair != null && pair.state == State.UP) {
            reset(low, high, pair);
        }
    }

    private void reset(int from, int to, Pair pair) {
        down(pair);
        tellDown(from, to);
        tellDown(to, from);
    }

    private @Nullable Pair pair(int a, int b) {
        return pairs.get(new Key(Math.min(a, b), Math.max(a, b)));
    }

    private void down(Pair pair) {
        pair.state = State.DOWN;
        pair.generation++;
        pair.isPickupDue[0] = false;
        pair.isPickupDue[1] = false;
        pair.lastArrival[0] = 0;
        pair.lastArrival[1] = 0;
    }

    private void tellDown(int sid, int peer) {
        heap.after(delayNanos(), () -> {
            port(sid).linkDown(peer);
            Pair pair = Objects.requireNonNull(pair(sid, peer));
            if (pair.state == State.DOWN && port(sid).isLooking()) {
                dial(sid, peer, pair);
            }
        });
    }

    private Port port(int sid) {
        return ports.get(sid);
    }

    private void dial(int from, int to, Pair pair) {
        pair.state = State.DIALLING;
        int generation = ++pair.generation;
        // A callback takes a second round trip. A refusal does not.
        int trips = from > to || port(to).answer() == VirtualNetwork.Answer.REFUSE ? 1 : 2;
        MessageFate fate = conditions.fateOf(from, to, MessageFate.Opening.ELECTION_CONNECT);
        pair.stalledDialler = fate.openingDelayNanos() > 0 ? from : 0;
        heap.after(2L * trips * delayNanos() + fate.openingDelayNanos(), () -> {
            if (pair.generation != generation) {
                return;
            }
            VirtualNetwork.Answer answer = topology.isCut(from, to) ? VirtualNetwork.Answer.SILENCE : port(to).answer();
            switch (answer) {
                case ACCEPT -> up(from, to, pair);
                case REFUSE -> {
                    down(pair);
                    port(from).refused(to);
                }
                case SILENCE -> {
                    pair.stalledDialler = from;
                    heap.after(DIAL_TIMEOUT_NANOS, () -> {
                        if (pair.generation == generation) {
                            down(pair);
                        }
                    });
                }
            }
        });
    }

    private void up(int from, int to, Pair pair) {
        pair.state = State.UP;
        for (int side = 0; side < 2; side++) {
            if (pair.waiting[side] == null && repeatsLastWord) {
                pair.waiting[side] = pair.last[side];
            }
        }
        lastWords.connected(from, to);
        lastWords.connected(to, from);
        port(to).linkUp(from);
        port(from).linkUp(to);
        schedulePickup(from, to, pair);
        schedulePickup(to, from, pair);
        int generation = pair.generation;
        heap.after(BEGINNING_NANOS, () -> {
            if (pair.generation == generation) {
                requireBeginning(from, to);
                requireBeginning(to, from);
            }
        });
    }

    private void requireBeginning(int from, int to) {
        if (!topology.isBlocked(from, to)) {
            lastWords.requireBegun(from, to);
        }
    }

    private void schedulePickup(int from, int to, Pair pair) {
        int side = from < to ? 0 : 1;
        if (pair.state != State.UP || pair.waiting[side] == null || pair.isPickupDue[side] || isHeldUp(from, to)) {
            return;
        }
        pair.isPickupDue[side] = true;
        int generation = pair.generation;
        heap.after(randomSource.between(0, MOST_PICKUP_NANOS), () -> {
            if (pair.generation == generation) {
                pair.isPickupDue[side] = false;
                pickUp(from, to, pair, side);
            }
        });
    }

    private void pickUp(int from, int to, Pair pair, int side) {
        Notification notification = pair.waiting[side];
        if (notification == null || isHeldUp(from, to)) {
            return;
        }
        pair.waiting[side] = null;
        pair.last[side] = notification;
        lastWords.written(from, to, notification);
        MessageFate fate = conditions.fateOf(from, to, notification);
        if (fate.kind() == MessageFate.Kind.RESET) {
            reset(from, to, pair);
            return;
        }
        if (conditions.losesNotification() || fate.kind() == MessageFate.Kind.LOST) {
            return;
        }
        long arrival = Math.max(pair.lastArrival[side], heap.nowNanos() + delayNanos() + fate.delayNanos());
        pair.lastArrival[side] = arrival;
        int generation = pair.generation;
        if (fate.delayNanos() > IDLE_TIMEOUT_NANOS) {
            watchStall(from, to, generation, arrival, 0);
        }
        heap.at(arrival, () -> {
            if (pair.generation == generation) {
                port(to).received(from, notification);
            }
        });
    }

    /** Replaces a stalled connection once one of its servers has been looking for the idle timeout (ELECTION-1.8). */
    private void watchStall(int from, int to, int generation, long endNanos, long lookedNanos) {
        Pair pair = Objects.requireNonNull(pair(from, to));
        if (pair.generation != generation || heap.nowNanos() >= endNanos) {
            return;
        }
        if (lookedNanos >= IDLE_TIMEOUT_NANOS) {
            reset(from, to, pair);
        } else {
            long next = port(from).isLooking() || port(to).isLooking() ? lookedNanos + STALL_WATCH_NANOS : 0;
            heap.after(STALL_WATCH_NANOS, () -> watchStall(from, to, generation, endNanos, next));
        }
    }

    private boolean isHeldUp(int from, int to) {
        boolean isBlocked = topology.isBlocked(from, to);
        if (isBlocked) {
            lastWords.heldUp(from, to);
        }
        return isBlocked;
    }

    private void pickUpEverything() {
        for (int low = 1; low <= ports.size(); low++) {
            for (int high = low + 1; high <= ports.size(); high++) {
                Pair pair = pair(low, high);
                if (pair != null && pair.state == State.UP) {
                    schedulePickup(low, high, pair);
                    schedulePickup(high, low, pair);
                }
            }
        }
    }

    private long delayNanos() {
        return conditions.delayNanos(heap.nowNanos());
    }
}
