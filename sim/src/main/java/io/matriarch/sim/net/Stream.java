package io.matriarch.sim.net;

import static java.util.Objects.requireNonNull;

import io.matriarch.sim.time.EventHeap;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A simulated TCP connection between two nodes, FIFO in each direction. A blocked direction stalls, and either continues or breaks when the
 * partition heals. Side 0 is the connecting side, and side 1 is the accepting side.
 */
public final class Stream {
    private record InFlight(Object message, long readyNanos) {}

    /** The first message to the connecting side, which completes the connect. */
    private record Up(VirtualNetwork.Dialler dialler) {}

    /** The last message in a direction, which reports the close. */
    private record Finish(String reason) {}

    private static final class Side {
        final int node;
        /** Null on the connecting side until the connect completes. */
        @Nullable
        StreamEnd end;

        /** False once this side has closed the stream or received the close. */
        boolean isOpen = true;
        /** The messages in flight to this side. */
        final ArrayDeque<InFlight> inbound = new ArrayDeque<>();

        EventHeap.@Nullable Scheduled delivery;

        Side(int node) {
            this.node = node;
        }
    }

    private final VirtualNetwork network;
    private final VirtualNetwork.Dialler dialler;
    private final Side[] sides;
    /** Whether a partition has blocked a message in either direction. */
    private boolean wasHeldBack;
    /** The side whose machine went down silently, or -1. */
    private int silentSide = -1;

    private long handshakeEndNanos;

    /** Whether the network drops everything that is sent from now on. */
    private boolean isLost;

    Stream(VirtualNetwork network, int from, int to, VirtualNetwork.Dialler dialler) {
        this.network = network;
        this.dialler = dialler;
        this.sides = new Side[] {new Side(from), new Side(to)};
    }

    void establish(VirtualNetwork.Acceptor acceptor, long handshakeNanos) {
        // The connecting side waits for its own TLS or SASL handshake, but does not see one that a proxy performs.
        boolean isVisible = handshakeNanos > 0 && network.chance().hits(0.5);
        long endNanos = network.heap().nowNanos() + handshakeNanos;
        handshakeEndNanos = isVisible ? endNanos : 0;
        MessageFate fate = network.conditions().fateOf(node(1), node(0), MessageFate.Opening.SYN_ACK);
        enqueue(0, new Up(dialler), fate.openingDelayNanos());
        handshakeEndNanos = endNanos;
        if (fate.kind() == MessageFate.Kind.RESET) {
            reset("connection reset");
        }
        sides[1].end = acceptor.accept(this);
    }

    /** The node at a side. */
    public int node(int side) {
        return sides[side].node;
    }

    VirtualNetwork network() {
        return network;
    }

    boolean isOpen(int side) {
        return sides[side].isOpen;
    }

    boolean isFull(int side) {
        StreamEnd end = sides[side].end;
        return end != null && sides[side].isOpen && end.isFull();
    }

    /** Returns whether both sides are closed. */
    boolean isOver() {
        return !sides[0].isOpen && !sides[1].isOpen;
    }

    /** Sends from {@code side} to the other one; silently dropped once this side is closed. */
    public void send(int side, Object message) {
        if (!sides[side].isOpen || isLost) {
            return;
        }
        MessageFate fate = network.conditions().fateOf(node(side), node(1 - side), message);
        switch (fate.kind()) {
            case DELIVERED -> enqueue(1 - side, message, fate.delayNanos());
            case LOST -> isLost = true;
            case RESET -> {
                reset("connection reset");
            }
        }
    }

    /** Closes {@code side}. The other side receives {@code reason} after all earlier messages. */
    public void close(int side, String reason) {
        if (sides[side].isOpen) {
            shut(side);
            enqueue(1 - side, new Finish(reason));
        }
    }

    /** Simulates a process crash at {@code side}. A random suffix of its messages is lost, and then the other side sees a reset. */
    public void crash(int side) {
        if (!sides[side].isOpen) {
            return;
        }
        shut(side);
        ArrayDeque<InFlight> sent = sides[1 - side].inbound;
        int kept = sent.isEmpty() ? 0 : network.chance().below(sent.size() + 1);
        while (sent.size() > kept) {
            sent.removeLast();
        }
        enqueue(1 - side, new Finish("connection reset"));
    }

    /** Simulates a power loss at {@code side}. The other side receives nothing until {@link #machineBack}. */
    public void vanish(int side) {
        if (sides[side].isOpen) {
            shut(side);
            sides[1 - side].inbound.clear();
            silentSide = side;
        }
    }

    /** Resets the half-open stream when the machine is up again. */
    void machineBack(int node) {
        if (silentSide >= 0 && sides[silentSide].node == node) {
            enqueue(1 - silentSide, new Finish("connection reset"));
            silentSide = -1;
        }
    }

    /** Resets the stream on both sides and drops the messages in flight. */
    public void reset(String reason) {
        for (int side = 0; side < 2; side++) {
            if (sides[side].isOpen) {
                sides[side].inbound.clear();
                enqueue(side, new Finish(reason));
            }
        }
    }

    /** Resets {@code side} at once, as a proxy or a firewall next to it can. A partition hides that from the other side. */
    void resetAt(int side) {
        if (sides[side].isOpen && sides[side].end != null) {
            crash(side);
            finished(sides[side], "connection reset");
        }
    }

    /** Resumes or breaks a stalled stream if it is no longer blocked. */
    void healed(double breakProbability) {
        if (!wasHeldBack || stalls(0) || stalls(1)) {
            return;
        }
        wasHeldBack = false;
        if (network.chance().hits(breakProbability)) {
            reset("connection timed out");
        } else {
            schedule(0);
            schedule(1);
        }
    }

    private boolean stalls(int side) {
        boolean isStalled =
                !sides[side].inbound.isEmpty() && network.topology().isBlocked(sides[1 - side].node, sides[side].node);
        wasHeldBack |= isStalled;
        return isStalled;
    }

    private void shut(int side) {
        sides[side].isOpen = false;
        sides[side].inbound.clear();
    }

    private void enqueue(int side, Object message) {
        enqueue(side, message, 0);
    }

    private void enqueue(int side, Object message, long extraNanos) {
        Side to = sides[side];
        if (!to.isOpen || isLost) {
            return;
        }
        long ready = Math.max(network.heap().nowNanos(), handshakeEndNanos) + network.delayNanos() + extraNanos;
        InFlight last = to.inbound.peekLast();
        to.inbound.addLast(new InFlight(message, last == null ? ready : Math.max(ready, last.readyNanos)));
        if (to.inbound.size() == 1) {
            schedule(side);
        }
    }

    private void schedule(int side) {
        Side to = sides[side];
        if (!to.isOpen || to.inbound.isEmpty() || stalls(side)) {
            return;
        }
        if (to.delivery != null) {
            to.delivery.cancel();
        }
        to.delivery = network.heap().at(to.inbound.peekFirst().readyNanos, () -> deliver(side));
    }

    private void deliver(int side) {
        Side to = sides[side];
        if (!to.isOpen || to.inbound.isEmpty() || stalls(side)) {
            return;
        }
        if (to.inbound.peekFirst().readyNanos > network.heap().nowNanos()) {
            schedule(side);
            return;
        }
        Object message = to.inbound.pollFirst().message;
        if (message instanceof Finish finish) {
            shut(side);
            network.forgetIfOver(this);
            finished(to, finish.reason);
        } else if (message instanceof Up up) {
            connected(to, up.dialler);
            schedule(side);
        } else {
            requireNonNull(to.end).received(message);
            schedule(side);
        }
    }

    private void connected(Side to, VirtualNetwork.Dialler by) {
        StreamEnd end = by.connected(this);
        if (end == null) {
            close(0, "connection reset");
        } else {
            to.end = end;
        }
    }

    private void finished(Side to, String reason) {
        if (to.end == null) {
            dialler.failed(reason);
        } else {
            to.end.closed(reason);
        }
    }
}
