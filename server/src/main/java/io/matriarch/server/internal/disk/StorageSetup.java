package io.matriarch.server.internal.disk;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.StorageConfig;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.storage.StorageOptions;

/** Derives the storage options from the server's configuration. */
public final class StorageSetup {
    private StorageSetup() {}

    public static StorageOptions options(ServerConfig config) {
        StorageConfig storage = config.storage();
        return StorageOptions.in(config.dataDir().toString())
                .withLogDir(config.dataLogDir().toString())
                .withPreAllocBytes(config.preAllocBytes())
                // Compat: with digest.enabled=false, ZooKeeper treats a snapshot that has a digest as corrupt
                // (DISK-5.6).
                .withTrailers(config.replication().isDigesting())
                .withMaxLogFileBytes(storage.maxLogFileBytes())
                .withCompression(storage.compression())
                .withCreatesDatabase(storage.createsDatabase())
                .withAlone(config.isStandalone())
                .withVoted(ElectionJournal.existsIn(config.dataDir()))
                .withFsync(config.fsyncsLog())
                .withTrustInLogWithoutSnapshot(storage.trustsLogWithoutSnapshot());
    }
}
