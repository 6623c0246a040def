package io.matriarch.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.internal.cache.ContentStore;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.UUID;
import org.apache.commons.logging.LogFactory;
import org.apache.zookeeper.KeeperException;

/**
 * Ensures that all instances use the same durable subscription for a listener. With one subscription each, a new leader would never receive
 * its predecessor's backlog. No instance can see that in its own settings, so the first one records its subscription in a persistent znode.
 */
final class SubscriptionCheck {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Method method;
    private final DurableSubscription own;
    private final String path;
    private final ContentStore store;

    /** @param key a description that is equal on all instances, and unique in this one */
    SubscriptionCheck(ElectionSession session, String election, String key, Method method, DurableSubscription own) {
        this.method = method;
        this.own = own;
        // No library treats a name without a sequence number as a candidate.
        this.path = election + "/subscription." + UUID.nameUUIDFromBytes(key.getBytes(UTF_8)) + ".name";
        this.store =
                ContentStore.of(listener -> session.watchContent(path, listener).close());
    }

    /** Fails the startup for another subscription. Returns false if the servers are unreachable; {@link #beforeConsuming} follows. */
    boolean atStartup() {
        try {
            compare();
            return true;
        } catch (KeeperException e) {
            LogFactory.getLog(getClass()).debug("Cannot read " + path + " yet", e);
            return e.code() != KeeperException.Code.REQUESTTIMEOUT;
        }
    }

    /** @throws IllegalStateException unless the subscription is the recorded one */
    void beforeConsuming() {
        try {
            compare();
        } catch (KeeperException e) {
            throw new IllegalStateException("Cannot read or create " + path + ": " + e.code(), e);
        }
    }

    private void compare() throws KeeperException {
        String recorded;
        try {
            recorded = new String(store.readOrCreate(own.identity().getBytes(UTF_8), TIMEOUT), UTF_8);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while reading " + path, e);
        }
        if (!recorded.equals(own.identity())) {
            String problem = "this instance subscribes to " + own.topic() + " with " + own.identity()
                    + ", but another has subscribed with " + recorded
                    + ". A new leader would not continue where its predecessor has stopped. Give all instances the same "
                    + own.settings() + ". To change that on purpose, let the old subscription run empty,"
                    + " stop its instances, and delete the znode " + path + ".";
            throw AnnotatedMethods.invalid(LeaderOnly.class, method, problem, null);
        }
    }
}
