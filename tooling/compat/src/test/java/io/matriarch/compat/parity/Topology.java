package io.matriarch.compat.parity;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The initial ensemble of a sequence.
 *
 * @param latencyMillis the one-way delay between any two servers
 * @param isDynamic whether the membership changes by {@code reconfig}, and not by editing {@code zoo.cfg}
 */
public record Topology(int voters, int observers, Tls tls, int tickMillis, int latencyMillis, boolean isDynamic) {
    static final int MIN_VOTERS = 2;
    static final int MAX_VOTERS = 6;
    static final int SYNC_LIMIT = 5;

    private static final Pattern TEXT = Pattern.compile(
            "voters=([2-6]) observers=([0-2]) tls=(none|quorum|all) tick=(\\d+) latency=(\\d+) members=(zoo\\.cfg|reconfig)");

    /** The connections that use TLS. */
    public enum Tls {
        NONE,
        QUORUM,
        ALL
    }

    static Topology parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException("Invalid topology '" + text + "': expected " + TEXT);
        }
        return new Topology(
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                Tls.valueOf(parts.group(3).toUpperCase(Locale.ROOT)),
                Integer.parseInt(parts.group(4)),
                Integer.parseInt(parts.group(5)),
                parts.group(6).equals("reconfig"));
    }

    /** Returns the time after which an operator gives up waiting. It outlasts {@code initLimit} and {@code syncLimit} together. */
    public Duration recoveryTimeout() {
        return Duration.ofMillis(20_000 + 15L * tickMillis);
    }

    Topology withoutTls() {
        return new Topology(voters, observers, Tls.NONE, tickMillis, latencyMillis, isDynamic);
    }

    @Override
    public String toString() {
        return "voters=" + voters + " observers=" + observers + " tls="
                + tls.name().toLowerCase(Locale.ROOT) + " tick=" + tickMillis + " latency=" + latencyMillis
                + " members=" + (isDynamic ? "reconfig" : "zoo.cfg");
    }
}
