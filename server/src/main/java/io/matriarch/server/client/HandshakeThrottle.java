package io.matriarch.server.client;

import io.matriarch.server.config.HandshakeLimits;
import io.matriarch.server.metrics.Detail;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.Summary;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Rate-limits session handshakes with a token bucket, as configured by {@link HandshakeLimits}. Core thread only. */
final class HandshakeThrottle {
    private final HandshakeLimits limits;
    private final boolean hasLocalSessions;
    private final Random random;
    private final Summary deficit;
    private long tokens;
    private long filledMillis;
    private long changedMillis;
    /** The probability of dropping a connection even though tokens are available. Read by other threads. */
    private volatile double dropProbability;

    HandshakeThrottle(HandshakeLimits limits, boolean hasLocalSessions, Metrics metrics, Random random) {
        this.limits = limits;
        this.hasLocalSessions = hasLocalSessions;
        this.random = random;
        this.tokens = limits.tokens();
        this.deficit = metrics.summary(
                "connection_token_deficit", Detail.MEDIAN, "throttle tokens in use when a connection was admitted");
        metrics.gauge(
                "connection_drop_probability",
                "probability that the throttle drops a new connection",
                () -> dropProbability);
    }

    /** Returns whether to admit a connection that creates or resumes a session. */
    boolean admits(long nowNanos, boolean isReturning) {
        if (limits.tokens() > 0) {
            long nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
            fill(nowMillis);
            int cost = isReturning ? limits.returnCost() : hasLocalSessions ? limits.localCost() : limits.newCost();
            if (isRandomlyDropped(nowMillis) || tokens < cost) {
                return false;
            }
            tokens -= cost;
        }
        deficit.add(limits.tokens() - tokens);
        return true;
    }

    private void fill(long nowMillis) {
        if (filledMillis == 0) {
            filledMillis = nowMillis;
            changedMillis = nowMillis;
        }
        long passed = nowMillis - filledMillis;
        if (passed > limits.fillMillis()) {
            double due = (double) passed * limits.fillCount() / limits.fillMillis();
            tokens = (long) Math.min(limits.tokens(), tokens + due);
            filledMillis = nowMillis;
        }
    }

    private boolean isRandomlyDropped(long nowMillis) {
        if (limits.freezeMillis() < 0) {
            return false;
        }
        if (nowMillis - changedMillis > limits.freezeMillis()) {
            if (tokens == 0) {
                dropProbability = Math.min(1, dropProbability + limits.chanceStep());
            } else if (limits.tokens() - tokens <= Math.round(limits.tokens() * limits.calmShare())) {
                dropProbability = Math.max(0, dropProbability - limits.chanceBackStep());
            }
            changedMillis = nowMillis;
        }
        return random.nextDouble() < dropProbability;
    }
}
