package io.matriarch.server.internal.disk;

import io.matriarch.server.config.DataKeys;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.StorageConfig;
import io.matriarch.server.journal.ElectionJournal;
import io.matriarch.storage.StorageOptions;
import java.nio.file.Files;
import java.util.stream.Stream;

/** Derives the storage options from the server's configuration. */
public final class StorageSetup {
    private static final int COPY_PERCENT_OF_DISK = 10;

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
                .withCopyLimitBytes(copyLimitBytes(config))
                .withCompression(storage.compression())
                .withCreatesDatabase(storage.createsDatabase())
                .withAlone(config.isStandalone())
                .withVoted(ElectionJournal.existsIn(config.dataDir()))
                .withFsync(config.fsyncsLog())
                .withTrustInLogWithoutSnapshot(storage.trustsLogWithoutSnapshot());
    }

    private static long copyLimitBytes(ServerConfig config) {
        long configured = 1024L * config.get(DataKeys.COPY_LIMIT);
        if (configured > 0) {
            return configured;
        }
        return Stream.of(config.dataDir(), config.dataLogDir())
                .map(directory ->
                        Files.isDirectory(directory.resolve("version-2")) ? directory.resolve("version-2") : directory)
                .mapToLong(directory -> DiskUsage.of(directory).sizeBytes() / 100 * COPY_PERCENT_OF_DISK)
                .filter(bytes -> bytes > 0) // some volumes report no size
                .reduce(StorageOptions.DEFAULT_COPY_LIMIT_BYTES, Math::min);
    }
}
