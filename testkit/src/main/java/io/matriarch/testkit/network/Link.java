package io.matriarch.testkit.network;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The network link between two servers, or between a server and its clients. Faults apply to both open and future connections, and take
 * effect before the method returns.
 *
 * <table>
 *   <caption>Faults</caption>
 *   <tr><th></th><th>Bytes in flight</th><th>Close by the peer</th><th>New connections</th></tr>
 *   <tr><td>{@link #cut}</td><td>lost</td><td>both sides see a reset</td><td>refused</td></tr>
 *   <tr><td>{@link #silence}</td><td>held until healed</td><td>held until healed</td><td>get no response</td></tr>
 *   <tr><td>{@link #delay}</td><td>delayed, in order</td><td>delayed</td><td>delayed</td></tr>
 * </table>
 *
 * <p>As on a real network, a silenced link blocks the sender once a few hundred kilobytes are buffered. This class is thread-safe.
 */
public final class Link {
    private enum Health {
        WHOLE,
        SILENT,
        CUT
    }

    private final String name;
    private final EventLoop loop;
    /** This and the following fields are accessed only on the event loop. */
    private final Set<RelayedConnection> passages = new LinkedHashSet<>();

    private final Set<DeliveryQueue> flows = new LinkedHashSet<>();
    /** Connections to a target that are waiting for their client to connect to the relay. */
    private final Set<Channel> prepared = new LinkedHashSet<>();

    private Health health = Health.WHOLE;
    private long delayNanos;

    Link(String name, EventLoop loop) {
        this.name = name;
        this.loop = loop;
    }

    /** Resets all connections and refuses new ones until {@link #heal} is called. */
    public void cut() {
        onLoop(() -> {
            health = Health.CUT;
            List.copyOf(flows).forEach(DeliveryQueue::discard);
            List.copyOf(passages).forEach(RelayedConnection::reset);
            List.copyOf(prepared).forEach(RelayedConnection::reset);
        });
    }

    /** Holds back all traffic, without closing connections, until {@link #heal} is called. This simulates a network partition. */
    public void silence() {
        onLoop(() -> health = Health.SILENT);
    }

    /**
     * Delays all further traffic by {@code delay} in each direction. Zero removes the delay.
     *
     * @throws IllegalArgumentException if {@code delay} is negative
     */
    public void delay(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("the delay must not be negative: " + delay);
        }
        onLoop(() -> delayNanos = delay.toNanos());
    }

    /** Clears all faults, including the delay, and delivers the traffic that was held back. */
    public void heal() {
        onLoop(() -> {
            health = Health.WHOLE;
            delayNanos = 0;
            List.copyOf(flows).forEach(DeliveryQueue::pump);
        });
    }

    /** Returns the number of open connections on this link. */
    public int connections() {
        int[] count = new int[1];
        onLoop(() -> count[0] = passages.size());
        return count[0];
    }

    /** Returns a description of the link's endpoints. */
    @Override
    public String toString() {
        return name;
    }

    private void onLoop(Runnable change) {
        loop.submit(change).syncUninterruptibly();
    }

    // --- used by relays, on the event loop ---

    boolean isCut() {
        return health == Health.CUT;
    }

    boolean isSilent() {
        return health == Health.SILENT;
    }

    /** Returns the {@link System#nanoTime} at which an item sent now arrives. */
    long dueNanos() {
        return System.nanoTime() + delayNanos;
    }

    void add(DeliveryQueue flow) {
        flows.add(flow);
    }

    void remove(DeliveryQueue flow) {
        flows.remove(flow);
    }

    void add(RelayedConnection passage) {
        passages.add(passage);
    }

    void remove(RelayedConnection passage) {
        passages.remove(passage);
    }

    void addPrepared(Channel channel) {
        prepared.add(channel);
    }

    void removePrepared(Channel channel) {
        prepared.remove(channel);
    }

    /** Runs {@code task} at {@code dueNanos}. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task is dropped only if the network is closed
    void schedule(long dueNanos, Runnable task) {
        loop.schedule(task, Math.max(0, dueNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
    }
}
