package com.example.billing;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Stands in for a database. It rejects writes from a former leader, which is what fencing tokens are for. */
@Component
class Ledger {
    private static final Logger LOG = LoggerFactory.getLogger(Ledger.class);

    private final Map<String, Long> highestTokens = new ConcurrentHashMap<>();

    synchronized void write(String resource, String entry, long fencingToken) {
        if (fencingToken < highestTokens.merge(resource, fencingToken, Math::max)) {
            throw new IllegalStateException("Stale fencing token " + fencingToken + " for " + resource);
        }
        LOG.info("{}: {}", resource, entry);
    }

    boolean contains(String resource) {
        return highestTokens.containsKey(resource);
    }
}
