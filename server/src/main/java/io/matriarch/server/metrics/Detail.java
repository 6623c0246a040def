package io.matriarch.server.metrics;

/** Selects which quantiles a summary reports. */
public enum Detail {
    /** The median only. ZooKeeper calls this level "basic". */
    MEDIAN,
    /** The median and the tail quantiles. ZooKeeper calls this level "advanced". */
    TAIL
}
