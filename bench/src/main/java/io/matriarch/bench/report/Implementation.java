package io.matriarch.bench.report;

import io.matriarch.bench.ensemble.Flavour;
import java.util.Locale;

/** A server implementation in the report. */
enum Implementation {
    MATRIARCH("Matriarch"),
    APACHE("Apache ZooKeeper"),
    ETCD("etcd");

    private final String label;

    Implementation(String label) {
        this.label = label;
    }

    /** The name to print. */
    String label() {
        return label;
    }

    /** The name used in result files. */
    String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the corresponding {@link Flavour}. Not available for etcd. */
    Flavour flavour() {
        return switch (this) {
            case MATRIARCH -> Flavour.MATRIARCH;
            case APACHE -> Flavour.APACHE;
            case ETCD -> throw new IllegalStateException("etcd does not implement the ZooKeeper protocol");
        };
    }
}
