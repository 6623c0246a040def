package io.matriarch.provision.adopt;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.text.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The number and total size of a server's data files.
 *
 * @param snapshots the number of snapshots
 * @param logs the number of transaction logs
 * @param sizeBytes the sum of the file sizes, including space preallocated in logs
 */
public record StoredFiles(int snapshots, int logs, long sizeBytes) {

    static StoredFiles of(ServerConfig config) {
        FileSystem files = new RealFileSystem();
        try {
            List<StoredFile> snapshots =
                    StoredFile.snapshotsIn(files, config.dataDir().toString());
            List<StoredFile> logs = StoredFile.logsIn(files, config.dataLogDir().toString());
            return new StoredFiles(snapshots.size(), logs.size(), sizeOf(snapshots) + sizeOf(logs));
        } catch (IOException unreadable) {
            // Loading the database reports this error.
            return new StoredFiles(0, 0, 0);
        }
    }

    public boolean isNone() {
        return snapshots + logs == 0;
    }

    private static long sizeOf(List<StoredFile> files) throws IOException {
        long bytes = 0;
        for (StoredFile file : files) {
            Path path = Path.of(file.path());
            // A running server may have purged the file since it was listed.
            bytes += Files.exists(path) ? Files.size(path) : 0;
        }
        return bytes;
    }

    @Override
    public String toString() {
        return snapshots
                + (snapshots == 1 ? " snapshot, " : " snapshots, ")
                + logs
                + (logs == 1 ? " log, " : " logs, ")
                + readable(sizeBytes);
    }

    private static String readable(long bytes) {
        return Sizes.scaled((double) bytes, "bytes");
    }

    /** Returns the owner of the data; empty if there is no data directory. */
    static String owner(ServerConfig config) {
        Path versioned = config.dataDir().resolve("version-2");
        return TextFile.owner(Files.isDirectory(versioned) ? versioned : config.dataDir());
    }
}
