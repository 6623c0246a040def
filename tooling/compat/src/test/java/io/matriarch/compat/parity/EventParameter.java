package io.matriarch.compat.parity;

import java.util.Locale;

/** The parameters of events, each with the pattern of its values. */
enum EventParameter {
    /** The target, by its role at the start of the step. "other" is another follower than "follower". */
    AT("leader|follower|other|observer"),
    /** The duration in seconds. */
    FOR("\\d{1,3}"),
    /** The readiness check before the next server stops. */
    PROBE("ruok|srvr|none"),
    DISK("old|new"),
    /** The number of servers. */
    COUNT("1|2"),
    ORDER("leader-first|leader-last"),
    /** The bandwidth in kbit/s. */
    KBIT("\\d{1,7}"),
    /** The added latency. */
    MILLIS("\\d{1,5}"),
    /** The target's packets that are lost: all, those of one direction, or those to and from one peer. */
    DROP("all|in|out|one-peer"),
    /** The name server's reaction to a query. */
    REPLY("servfail|nxdomain|none"),
    /** The total size of the writes. */
    KB("\\d{1,5}"),
    /** A {@link Mistake} in {@code zoo.cfg}. */
    MISTAKE("observer|standalone|more-members|no-peers|connection-limit|whitelist");

    private final String pattern;

    EventParameter(String pattern) {
        this.pattern = pattern;
    }

    String pattern() {
        return pattern;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
