package com.example.billing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Stands in for a database. It rejects writes from a former owner of a resource, which is what fencing tokens are for. */
final class Ledger {
    private final Map<String, Long> highestTokens = new TreeMap<>();
    private final List<String> entries = new ArrayList<>();

    synchronized void write(String resource, String entry, long fencingToken) {
        if (fencingToken < highestTokens.merge(resource, fencingToken, Math::max)) {
            throw new IllegalStateException("Stale fencing token " + fencingToken + " for " + resource);
        }
        System.out.println(resource + ": " + entry);
        entries.add(resource + ": " + entry);
        notifyAll();
    }

    /** Waits until an entry starts with the prefix. */
    synchronized void await(String prefix) throws InterruptedException {
        while (entries.stream().noneMatch(entry -> entry.startsWith(prefix))) {
            wait();
        }
    }

    boolean isReachable() {
        return true;
    }
}
