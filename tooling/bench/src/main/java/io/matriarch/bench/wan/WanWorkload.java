package io.matriarch.bench.wan;

import java.util.Locale;

/** The measurements of {@code bench --rtt}, in the order in which they run. */
enum WanWorkload {
    WRITE_LEADER("ms"),
    WRITE_FOLLOWER("ms"),
    WRITE_PIPELINED("per second"),
    READ_LEADER("ms"),
    READ_FOLLOWER("ms"),
    STABILITY("elections"),
    FAILOVER("ms"),
    SITE_LOSS("ms"),
    SITE_LOSS_WRITE("ms");

    private final String unit;

    WanWorkload(String unit) {
        this.unit = unit;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String unit() {
        return unit;
    }
}
