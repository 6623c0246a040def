package io.matriarch.backup.agent;

import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.Recovered;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.OverlayFileSystem;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.StorageOptions;
import io.matriarch.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs a server's recovery on snapshots and logs in directories of any name. Repairs and new files stay in memory. */
final class DryRecovery {
    private static final String VERSION = "/" + BackupManifest.DATA_DIRECTORY;

    private DryRecovery() {}

    /**
     * Returns the database that a server would start with.
     *
     * @throws io.matriarch.storage.StorageException if a server would refuse to start
     */
    static Recovered run(FileSystem files, List<StoredFile> snapshots, List<StoredFile> logs) {
        Path snapshotDir = directoryOf(snapshots.get(0));
        Path logDir = logs.isEmpty() ? snapshotDir : directoryOf(logs.get(0));
        StorageOptions options = StorageOptions.in(homeOf(snapshotDir))
                .withLogDir(homeOf(logDir))
                .withCreatesDatabase(false)
                .withRepairFromPeers(false);
        DatabaseLoader loader = new DatabaseLoader();
        StorageLane.open(new OverlayFileSystem(new Renamed(files, List.of(snapshotDir, logDir))), options, loader)
                .close();
        return loader.recovered();
    }

    private static Path directoryOf(StoredFile file) {
        return Path.of(file.directory()).toAbsolutePath().normalize();
    }

    /** Returns the dataDir whose {@code version-2} stands for {@code directory}. */
    private static String homeOf(Path directory) {
        return String.valueOf(directory.endsWith(BackupManifest.DATA_DIRECTORY) ? directory.getParent() : directory);
    }

    /** Shows each of the directories as the {@code version-2} of its home. The overlay only reads from it. */
    private static final class Renamed extends ForwardingFileSystem {
        private final List<Path> directories;

        Renamed(FileSystem files, List<Path> directories) {
            super(files);
            this.directories = directories;
        }

        private String real(String path) {
            for (Path directory : directories) {
                String shown = homeOf(directory) + VERSION;
                if (path.equals(shown) || path.startsWith(shown + "/")) {
                    return directory + path.substring(shown.length());
                }
            }
            return path;
        }

        @Override
        public List<String> list(String directory) throws IOException {
            return directory.endsWith(VERSION) ? super.list(real(directory)) : List.of();
        }

        @Override
        public boolean exists(String path) throws IOException {
            return super.exists(real(path));
        }

        @Override
        public ReadableFile openForReading(String path) throws IOException {
            return super.openForReading(real(path));
        }
    }
}
