package io.matriarch.server.metrics;

import io.matriarch.wire.Acl;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Provides access to a server's metrics. Thread-safe. */
public interface MeasuredServer {
    /** Returns the registry in which components create their metrics. */
    Metrics metrics();

    /** Reads all metrics. The future completes within one second and omits the values that a busy server has not provided by then. */
    CompletableFuture<Readings> readings();

    /** Returns the ACL of {@code /} at the latest reading, or null if it is unknown. It decides who may see the names of its children. */
    default @Nullable List<Acl> rootAcl() {
        return null;
    }
}
