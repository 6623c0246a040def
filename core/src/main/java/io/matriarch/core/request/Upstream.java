package io.matriarch.core.request;

import io.matriarch.wire.Bytes;

/**
 * The channel to the leader while this server is serving: the leader itself, or a learner's connection to it. Calls are handled in order.
 * Each call has one outcome, which is reported to {@code ClientService} unless serving stops first.
 */
public interface Upstream {
    /** Submits a write. The outcome is an applied transaction with the request's session id and cxid. */
    void submit(WriteRequest request);

    /** Requests a sync. {@code ClientService.synced} is called in request order, after every transaction that it must reflect. */
    void sync(long sessionId, int cxid, Bytes body);

    /** Whether a read must wait for a sync, because this server is the leader and may have been replaced (ZAB-R41). */
    default boolean mustConfirmReads() {
        return false;
    }

    /** Asks the leader whether the session may resume on this server. The outcome is {@code ClientService.revalidated}. */
    void revalidate(long sessionId, int timeoutMillis);

    /**
     * Whether a revalidation completes only after all earlier writes of the session, through any server. If so, no later transaction
     * belongs to an earlier connection. ZooKeeper leaders respond immediately instead.
     */
    boolean revalidatesBehindWrites();

    /** Whether the upstream is a ZooKeeper 3.4 server, which must not receive operations that it does not support (ZAB-19). */
    default boolean isOf34() {
        return false;
    }

    /** Whether the leader, and any server on the way to it, can read Keeper's writes (KEEPER-6). */
    default boolean acceptsKeeperWrites() {
        return false;
    }

    /**
     * Whether a request sent to {@code before}, the previous upstream, may still become a transaction although it has not been applied yet.
     */
    boolean mayYetPropose(Upstream before);
}
