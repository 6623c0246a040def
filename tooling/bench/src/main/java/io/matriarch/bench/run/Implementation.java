package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.Flavor;
import java.util.Locale;

/** A server implementation in the report. */
public enum Implementation {
    MATRIARCH("Matriarch"),
    APACHE("Apache ZooKeeper"),
    ETCD("etcd");

    private final String label;

    Implementation(String label) {
        this.label = label;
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
