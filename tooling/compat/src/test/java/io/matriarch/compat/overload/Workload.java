package io.matriarch.compat.overload;

/**
 * A group of similar clients. Implementations are records, whose components describe the load.
 *
 * <ul>
 *   <li>{@code ReadPipelines}: healthy, slow or stalled readers of data, ACLs, listings and multi-reads of up to 12 MB, also between two
 *       writes
 *   <li>{@code WritePipelines}, {@code SlowSenders}: writers of up to 1 MB of data, names, ACLs or multis; senders that slow down or stop
 *       within a request
 *   <li>{@code ChangingZnode}: a reader for each version of a large znode
 *   <li>{@code EventBurst}: up to 200 watchers, with any kind of watch, of up to 20,000 znodes that are deleted at once
 *   <li>{@code JavaWatcher}: ZooKeeper's client with up to 50,000 watches; it may reconnect, and its {@code setWatches} may be cut off
 *       midway
 *   <li>{@code ManyConnections}: up to 6,000 sessions with identities, which may all reconnect
 *   <li>{@code MixedOperations}: random pipelines of ZooKeeper's operations; TLS, SASL, {@code reconfig} and Keeper's operations are not
 *       generated
 * </ul>
 */
interface Workload {
    /** Creates the znodes and sessions that must exist before the tree is filled, and returns the load itself. */
    Task prepare(ClientGroup group) throws Exception;

    /** Blocking work of a client. */
    interface Task {
        void run() throws Exception;
    }
}
