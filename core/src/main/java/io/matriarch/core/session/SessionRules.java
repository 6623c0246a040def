package io.matriarch.core.session;

/**
 * The settings for local sessions, read-only mode and linearizable reads.
 *
 * @param hasLocal whether new sessions are local to the server that creates them (localSessionsEnabled)
 * @param mayUpgrade whether a local session becomes global when it first creates an ephemeral znode; otherwise the create is rejected
 *     (localSessionsUpgradingEnabled)
 * @param hasReadOnly whether a server without a quorum serves reads to clients that allow it (readonlymode.enabled)
 * @param hasLinearizableReads whether all reads are linearizable (matriarch.reads)
 */
public record SessionRules(boolean hasLocal, boolean mayUpgrade, boolean hasReadOnly, boolean hasLinearizableReads) {
    /** ZooKeeper's defaults: all sessions are global, and no client is served without a quorum. */
    public static final SessionRules DEFAULT = new SessionRules(false, false, false);

    /** Creates settings in which reads are answered from the local tree without a sync. */
    public SessionRules(boolean hasLocal, boolean mayUpgrade, boolean hasReadOnly) {
        this(hasLocal, mayUpgrade, hasReadOnly, false);
    }
}
