package io.matriarch.sim.net;

import io.matriarch.sim.time.PeakLatency;
import io.matriarch.sim.time.RandomSource;

/** The current latency and loss of the network. They are generated per run and changed by faults. */
public final class NetworkConditions {
    private static final long MICRO = 1_000;
    private static final long MILLI = 1_000_000;

    private final RandomSource randomSource;
    private long baseNanos;
    private long jitterNanos;
    private double spikeProbability;
    private long spikeNanos;
    private double notificationLoss;
    private long handshakeNanos;
    private final PeakLatency latency = new PeakLatency();
    private MessageFate.Interceptor interceptor = (from, to, message) -> MessageFate.DELIVERED;

    /** Generates the conditions of a healthy network: a latency of 20 to 500 microseconds, and similar jitter. */
    public NetworkConditions(RandomSource random) {
        this.randomSource = random;
        this.baseNanos = random.between(20 * MICRO, 500 * MICRO);
        this.jitterNanos = random.between(5 * MICRO, 500 * MICRO);
    }

    /** Makes every message take {@code oneWayNanos}, with negligible jitter. */
    public void fixLatency(long oneWayNanos) {
        baseNanos = oneWayNanos;
        jitterNanos = MICRO;
    }

    /** Delays each message by up to {@code nanos} with the given probability. */
    public void spikes(double probability, long nanos) {
        spikeProbability = probability;
        spikeNanos = nanos;
    }

    /** Sets the fraction of election notifications that are lost, from 0.0 to 1.0. */
    public void notificationLoss(double probability) {
        notificationLoss = probability;
    }

    /** Removes latency spikes and loss. */
    public void calm() {
        spikes(0, 0);
        notificationLoss(0);
    }

    /** Makes every new quorum connection take this long before it carries data, as with a slow TLS or SASL handshake. */
    public void slowHandshakes(long nanos) {
        handshakeNanos = nanos;
    }

    public long handshakeNanos() {
        return handshakeNanos;
    }

    /** Lets {@code next} decide the fate of every message. */
    public void intercept(MessageFate.Interceptor next) {
        interceptor = next;
    }

    /** Whether election notifications are being lost. */
    public boolean isLossy() {
        return notificationLoss > 0;
    }

    /** The longest one-way latency, without the delays of an interceptor. */
    public PeakLatency latency() {
        return latency;
    }

    MessageFate fateOf(int from, int to, Object message) {
        return interceptor.sent(from, to, message);
    }

    long delayNanos(long nowNanos) {
        long delay = baseNanos + randomSource.exponential(jitterNanos);
        if (spikeProbability > 0 && randomSource.hits(spikeProbability)) {
            delay += randomSource.between(MILLI, Math.max(MILLI, spikeNanos));
        }
        return latency.record(nowNanos, delay);
    }

    boolean losesNotification() {
        return notificationLoss > 0 && randomSource.hits(notificationLoss);
    }
}
