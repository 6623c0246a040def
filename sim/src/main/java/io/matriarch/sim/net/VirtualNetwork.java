package io.matriarch.sim.net;

import io.matriarch.sim.time.EventHeap;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Simulates connection attempts, streams and their failures. */
public final class VirtualNetwork {
    private static final long SECOND = 1_000_000_000L;
    /** The delay before a connection attempt whose packets were dropped is retried, as in TCP. */
    private static final long RETRANSMIT_NANOS = SECOND / 2;
    /** The number of unanswered attempts after which a connect times out. */
    private static final int DIAL_ATTEMPTS = 4;

    /** A node's response to a connection attempt. */
    public enum Answer {
        ACCEPT,
        /** No process is listening, so the connect fails immediately. */
        REFUSE,
        /** The machine is down, so there is no response. */
        SILENCE
    }

    /** A listening port. */
    public interface Acceptor {
        /** Called when a connection attempt arrives. */
        Answer answer();

        /** Accepts the stream and returns its end for side 1. */
        StreamEnd accept(Stream stream);
    }

    /** Receives the result of a connection attempt. */
    public interface Dialler {
        /** Called when the stream is established. Returns its end for side 0, or null if the caller no longer wants it. */
        @Nullable
        StreamEnd connected(Stream stream);

        /** Called if the connection was refused, timed out, or broke before the connect completed. */
        void failed(String reason);
    }

    private final EventHeap heap;
    private final Topology topology;
    private final NetworkConditions conditions;
    private final RandomSource randomSource;
    private final Bandwidth bandwidth = new Bandwidth();
    private final Set<Stream> streams = new LinkedHashSet<>();
    /** The probability that a stalled stream breaks when its partition heals. */
    private final double breakOnHeal;

    public VirtualNetwork(EventHeap heap, Topology topology, NetworkConditions conditions, RandomSource random) {
        this.heap = heap;
        this.topology = topology;
        this.conditions = conditions;
        this.randomSource = random;
        this.breakOnHeal = random.below(4) / 4.0;
        topology.onHeal(this::healed);
    }

    public Bandwidth bandwidth() {
        return bandwidth;
    }

    EventHeap heap() {
        return heap;
    }

    Topology topology() {
        return topology;
    }

    NetworkConditions conditions() {
        return conditions;
    }

    RandomSource chance() {
        return randomSource;
    }

    /** Connects from {@code from} to {@code to}. Exactly one method of {@code dialler} is called later. */
    public void dial(int from, int to, Acceptor acceptor, Dialler dialler) {
        dial(from, to, acceptor, dialler, 0);
    }

    /** Like {@link #dial(int, int, Acceptor, Dialler)}, for a connection that carries no data during its first {@code handshakeNanos}. */
    public void dial(int from, int to, Acceptor acceptor, Dialler dialler, long handshakeNanos) {
        attempt(new Dial(from, to, acceptor, dialler, handshakeNanos), 1);
    }

    private record Dial(int from, int to, Acceptor acceptor, Dialler dialler, long handshakeNanos) {}

    private void attempt(Dial dial, int attempt) {
        Dialler dialler = dial.dialler;
        MessageFate fate = conditions.fateOf(dial.from, dial.to, MessageFate.Opening.SYN);
        heap.after(delayNanos() + fate.openingDelayNanos(), () -> {
            Answer answer = topology.isCut(dial.from, dial.to) ? Answer.SILENCE : dial.acceptor.answer();
            switch (fate.kind() == MessageFate.Kind.RESET ? Answer.REFUSE : answer) {
                case ACCEPT -> connect(dial);
                case REFUSE -> heap.after(delayNanos(), () -> dialler.failed("connection refused"));
                case SILENCE -> {
                    if (attempt == DIAL_ATTEMPTS) {
                        heap.after(RETRANSMIT_NANOS, () -> dialler.failed("connect timed out"));
                    } else {
                        heap.after(RETRANSMIT_NANOS, () -> attempt(dial, attempt + 1));
                    }
                }
            }
        });
    }

    private void connect(Dial dial) {
        Stream stream = new Stream(this, dial.from, dial.to, dial.dialler);
        streams.add(stream);
        stream.establish(dial.acceptor, dial.handshakeNanos);
    }

    /** Breaks up to {@code count} random streams. */
    public void breakSome(int count) {
        List<Stream> candidates = new ArrayList<>(streams);
        for (int i = 0; i < count && !candidates.isEmpty(); i++) {
            candidates.remove(randomSource.below(candidates.size())).reset("connection broken by the network");
        }
    }

    /** Resets the streams between two nodes. */
    public void breakBetween(int a, int b) {
        for (Stream stream : List.copyOf(streams)) {
            if ((stream.node(0) == a && stream.node(1) == b) || (stream.node(0) == b && stream.node(1) == a)) {
                stream.reset("connection broken by the network");
            }
        }
    }

    /** Resets the streams that {@code from} has opened to {@code to}. Only {@code from} notices that during a partition. */
    public void resetDialed(int from, int to) {
        for (Stream stream : List.copyOf(streams)) {
            if (stream.node(0) == from && stream.node(1) == to) {
                stream.resetAt(0);
                forgetIfOver(stream);
            }
        }
    }

    void forgetIfOver(Stream stream) {
        if (stream.isOver()) {
            streams.remove(stream);
        }
    }

    /** Reports that the machine {@code node} is up again after a power loss. */
    public void machineBack(int node) {
        List.copyOf(streams).forEach(stream -> stream.machineBack(node));
    }

    private void healed() {
        streams.removeIf(Stream::isOver);
        for (Stream stream : List.copyOf(streams)) {
            stream.healed(breakOnHeal);
        }
    }

    long delayNanos() {
        return conditions.delayNanos(heap.nowNanos());
    }
}
