package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.Flavor;
import java.util.Locale;

/** A server implementation in a benchmark that also measures etcd. */
public enum Implementation {
    MATRIARCH("Matriarch"),
    APACHE("Apache ZooKeeper"),
    ETCD("etcd");

    private final String label;

    Implementation(String label) {
        this.label = label;
    }

    /** Returns the implementation that corresponds to a {@link Flavor}. */
    public static Implementation of(Flavor flavor) {
        return switch (flavor) {
            case MATRIARCH -> MATRIARCH;
            case APACHE -> APACHE;
        };
    }

    /** The name to print. */
    public String label() {
        return label;
    }

    /** The name used in result files. */
    public String key() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the corresponding {@link Flavor}. Not available for etcd. */
    public Flavor flavor() {
        return switch (this) {
            case MATRIARCH -> Flavor.MATRIARCH;
            case APACHE -> Flavor.APACHE;
            case ETCD -> throw new IllegalStateException("etcd does not implement the ZooKeeper protocol");
        };
    }
}
