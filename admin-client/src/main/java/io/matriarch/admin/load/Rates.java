package io.matriarch.admin.load;

import io.matriarch.server.internal.load.Usage;
import io.matriarch.server.internal.load.Usage.Measure;

/** Requests, bytes and watch events per second, and the number of watches. */
public record Rates(double requests, double bytes, double events, long watches) {
    static final Rates NONE = new Rates(0, 0, 0, 0);

    /** Converts counts to rates. Watches are a level and not a count, so they are kept only from the last of a server's reports. */
    static Rates of(Usage usage, double seconds, boolean isLast) {
        return new Rates(
                usage.requests() / seconds,
                usage.bytes() / seconds,
                usage.events() / seconds,
                isLast ? usage.watches() : 0);
    }

    double get(Measure measure) {
        return switch (measure) {
            case REQUESTS -> requests;
            case BYTES -> bytes;
            case EVENTS -> events;
            case WATCHES -> watches;
        };
    }

    Rates plus(Rates other) {
        return new Rates(
                requests + other.requests, bytes + other.bytes, events + other.events, watches + other.watches);
    }
}
