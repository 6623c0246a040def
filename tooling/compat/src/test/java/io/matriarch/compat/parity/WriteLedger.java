package io.matriarch.compat.parity;

import java.util.ArrayList;
import java.util.List;

/**
 * Records the acknowledged writes of a trial. Each creates a child of the root, so that clients can continue after any loss. Thread-safe.
 */
final class WriteLedger {
    private final List<String> acknowledged = new ArrayList<>();
    private int issued;

    synchronized String nextPath() {
        return "/write-" + ++issued;
    }

    synchronized void acknowledge(String path) {
        acknowledged.add(path);
    }

    synchronized String latest() {
        return acknowledged.isEmpty() ? "/" : acknowledged.get(acknowledged.size() - 1);
    }

    synchronized List<String> all() {
        return List.copyOf(acknowledged);
    }
}
