package io.matriarch.storage;

import java.util.function.Consumer;

/** The directories and storage settings of a server. Immutable: the {@code with} methods return a modified copy. */
public final class StorageOptions {
    /** The default preallocation size of a log file: 64 MiB. */
    static final long DEFAULT_PRE_ALLOC_BYTES = 64L << 20;

    /** The default of {@link #copyLimitBytes()}: 4 GiB. */
    public static final long DEFAULT_COPY_LIMIT_BYTES = 4L << 30;

    private String dataDir;
    private String logDir;
    private long preAllocBytes = DEFAULT_PRE_ALLOC_BYTES;
    private long maxLogFileBytes;
    private long copyLimitBytes = DEFAULT_COPY_LIMIT_BYTES;
    private SnapshotCompression compression = SnapshotCompression.NONE;
    private boolean writesTrailers = true;
    private boolean createsDatabase = true;
    private boolean isAlone;
    private boolean hasVoted = true;
    private boolean trustsLogWithoutSnapshot;
    private boolean repairsFromPeers;
    private boolean fsyncsLog = true;

    private StorageOptions(String dataDir, String logDir) {
        this.dataDir = dataDir;
        this.logDir = logDir;
    }

    /** Returns options with ZooKeeper's defaults that keep all files in {@code dataDir}. */
    public static StorageOptions in(String dataDir) {
        return new StorageOptions(dataDir, dataDir);
    }

    /** Returns the directory of snapshots and epoch files as set in zoo.cfg, without {@code version-2}. */
    public String dataDir() {
        return dataDir;
    }

    /** Returns the directory of the transaction log ({@code dataLogDir}), which defaults to {@code dataDir}. */
    public String logDir() {
        return logDir;
    }

    /** Returns the step by which a log file grows ({@code zookeeper.preAllocSize}, DISK-2.2). 0 or less disables preallocation. */
    long preAllocBytes() {
        return preAllocBytes;
    }

    /** Returns the size at which the log rolls to a new file ({@code txnLogSizeLimitInKb}, DISK-2.3). 0 or less means no limit. */
    long maxLogFileBytes() {
        return maxLogFileBytes;
    }

    /** Returns the disk space for copies of discarded history (DISK-14). */
    long copyLimitBytes() {
        return copyLimitBytes;
    }

    /** Returns the compression of new snapshots. Snapshots with any compression can be read. */
    SnapshotCompression compression() {
        return compression;
    }

    /**
     * Whether snapshots include the digest and last-zxid trailers (DISK-5.6). Without them, every ZooKeeper release can read the snapshots
     * regardless of its settings.
     */
    public boolean writesTrailers() {
        return writesTrailers;
    }

    /**
     * Whether an empty directory becomes a new database ({@code zookeeper.db.autocreate}, DISK-1.2). If false, that requires the marker
     * file {@code initialize}.
     */
    public boolean createsDatabase() {
        return createsDatabase;
    }

    /**
     * Whether there is no other server from which a lost history could be restored. If there is one, a directory with no history whose
     * epoch files show that it had a leader does not become a new database. Deviation: ZooKeeper creates one, although an empty history
     * with a high epoch would win elections.
     */
    boolean isAlone() {
        return isAlone;
    }

    /**
     * Whether a log without any snapshot is replayed onto the empty tree ({@code zookeeper.snapshot.trust.empty}, for
     * directories of ZooKeeper 3.4).
     */
    public boolean trustsLogWithoutSnapshot() {
        return trustsLogWithoutSnapshot;
    }

    /** Whether the log is fsynced. If not, a power loss can destroy records that were reported as durable. */
    boolean fsyncsLog() {
        return fsyncsLog;
    }

    /** Whether a damaged history opens as untrusted, to be repaired from peers (DISK-12). Otherwise it fails to open. */
    boolean repairsFromPeers() {
        return repairsFromPeers;
    }

    /** False if the directory shows no sign of an election, so that its data may come from a standalone server (ZAB-20). */
    boolean hasVoted() {
        return hasVoted;
    }

    /** Returns a copy with the given {@link #hasVoted()}. */
    public StorageOptions withVoted(boolean isVoter) {
        return with(options -> options.hasVoted = isVoter);
    }

    /** Returns a copy with the given {@link #logDir()}. */
    public StorageOptions withLogDir(String directory) {
        return with(options -> options.logDir = directory);
    }

    /** Returns a copy with the given {@link #preAllocBytes()}. */
    public StorageOptions withPreAllocBytes(long bytes) {
        return with(options -> options.preAllocBytes = bytes);
    }

    /** Returns a copy with the given {@link #maxLogFileBytes()}. */
    public StorageOptions withMaxLogFileBytes(long bytes) {
        return with(options -> options.maxLogFileBytes = bytes);
    }

    /** Returns a copy with the given {@link #copyLimitBytes()}. */
    public StorageOptions withCopyLimitBytes(long bytes) {
        return with(options -> options.copyLimitBytes = bytes);
    }

    /** Returns a copy with the given {@link #compression()}. */
    public StorageOptions withCompression(SnapshotCompression method) {
        return with(options -> options.compression = method);
    }

    /** Returns a copy with the given {@link #writesTrailers()}. */
    public StorageOptions withTrailers(boolean isWriting) {
        return with(options -> options.writesTrailers = isWriting);
    }

    /** Returns a copy with the given {@link #createsDatabase()}. */
    public StorageOptions withCreatesDatabase(boolean isCreating) {
        return with(options -> options.createsDatabase = isCreating);
    }

    /** Returns a copy with the given {@link #isAlone()}. */
    public StorageOptions withAlone(boolean isOnlyOne) {
        return with(options -> options.isAlone = isOnlyOne);
    }

    /** Returns a copy with the given {@link #trustsLogWithoutSnapshot()}. */
    public StorageOptions withTrustInLogWithoutSnapshot(boolean isTrusting) {
        return with(options -> options.trustsLogWithoutSnapshot = isTrusting);
    }

    /** Returns a copy with the given {@link #repairsFromPeers()}. */
    public StorageOptions withRepairFromPeers(boolean isRepairing) {
        return with(options -> options.repairsFromPeers = isRepairing);
    }

    /** Returns a copy with the given {@link #fsyncsLog()}. */
    public StorageOptions withFsync(boolean isFsyncing) {
        return with(options -> options.fsyncsLog = isFsyncing);
    }

    /** Formats the options like a record. Equal options produce equal strings. */
    @Override
    public String toString() {
        return "StorageOptions[dataDir=" + dataDir + ", logDir=" + logDir + ", preAllocBytes=" + preAllocBytes
                + ", maxLogFileBytes=" + maxLogFileBytes + ", compression=" + compression + ", writesTrailers="
                + writesTrailers + ", createsDatabase=" + createsDatabase + ", trustsLogWithoutSnapshot="
                + trustsLogWithoutSnapshot + ", repairsFromPeers=" + repairsFromPeers + ", fsyncsLog=" + fsyncsLog
                + "]";
    }

    private StorageOptions with(Consumer<StorageOptions> change) {
        StorageOptions other = new StorageOptions(dataDir, logDir);
        other.preAllocBytes = preAllocBytes;
        other.maxLogFileBytes = maxLogFileBytes;
        other.copyLimitBytes = copyLimitBytes;
        other.compression = compression;
        other.writesTrailers = writesTrailers;
        other.createsDatabase = createsDatabase;
        other.isAlone = isAlone;
        other.hasVoted = hasVoted;
        other.fsyncsLog = fsyncsLog;
        other.trustsLogWithoutSnapshot = trustsLogWithoutSnapshot;
        other.repairsFromPeers = repairsFromPeers;
        change.accept(other);
        return other;
    }
}
