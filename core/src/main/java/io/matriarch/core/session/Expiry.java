package io.matriarch.core.session;

import java.util.List;

/**
 * A group of sessions that expire at the same instant unless they are touched first.
 *
 * @param atNanos the expiry time, on the clock of {@link io.matriarch.core.port.Now#nanos}
 * @param sessions the session ids, at least one
 */
public record Expiry(long atNanos, List<Long> sessions) {}
