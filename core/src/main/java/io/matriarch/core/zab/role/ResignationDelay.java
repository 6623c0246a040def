package io.matriarch.core.zab.role;

import java.util.OptionalInt;

/**
 * The backoff for a leader that steps down because it is configured not to lead. Each election interrupts the service, so the delay doubles
 * whenever this server is elected again before another has led.
 */
public final class ResignationDelay {
    /** With the default tick, the longest delay is about a day. */
    private static final int MAX_FACTOR = 1 << 12;

    private final boolean mayResign;
    private int factor = 1;

    public ResignationDelay(boolean mayResign) {
        this.mayResign = mayResign;
    }

    /** Returns the multiple of the first delay that applies now, or nothing if this server never resigns. */
    public OptionalInt factor() {
        return mayResign ? OptionalInt.of(factor) : OptionalInt.empty();
    }

    public void resigned() {
        factor = Math.min(MAX_FACTOR, 2 * factor);
    }

    /** Records that this server has served under another leader. */
    public void followed() {
        factor = 1;
    }
}
