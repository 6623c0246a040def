package io.matriarch.backup.recover;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.TreeView;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.internal.disk.StorageSetup;
import io.matriarch.storage.BackupGuard;
import io.matriarch.storage.OverlayFileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.StorageOptions;
import io.matriarch.storage.TextFiles;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Examines data directories with the server's own startup code, on an overlay, so that no file changes. */
public final class StoredSurvivors {
    private static final String VERSION_DIRECTORY = "version-2";
    private static final int MAX_MYID_BYTES = 100;

    private final ServerConfig config;

    /** Applies the storage settings of {@code config}, the server that is being recovered, to all directories. */
    StoredSurvivors(ServerConfig config) {
        this.config = config;
    }

    /**
     * The location of another survivor's data.
     *
     * @param isLogDirAssumed whether the user named only one directory, so that the logs may be elsewhere
     */
    public record Location(Path dataDir, Path logDir, boolean isLogDirAssumed) {
        /**
         * Parses {@code ZOO.CFG}, {@code DATADIR} or {@code DATADIR,LOGDIR}.
         *
         * @throws IllegalArgumentException if a directory has no version-2
         * @throws io.matriarch.server.config.ConfigException if the configuration file is invalid
         */
        public static Location parse(String argument) {
            Path path = Path.of(argument);
            int comma = argument.indexOf(',');
            Location location;
            if (Files.isRegularFile(path)) {
                ToolConfig.Directories configured = ToolConfig.directories(path);
                location = new Location(configured.dataDir(), configured.dataLogDir(), false);
            } else if (comma > 0 && !Files.exists(path)) {
                location = new Location(
                        Path.of(argument.substring(0, comma)), Path.of(argument.substring(comma + 1)), false);
            } else {
                location = new Location(path, path, true);
            }
            for (Path directory : List.of(location.dataDir, location.logDir)) {
                if (!Files.isDirectory(directory.resolve(VERSION_DIRECTORY))) {
                    throw new IllegalArgumentException("Invalid survivor '" + argument + "': "
                            + directory.resolve(VERSION_DIRECTORY)
                            + " is not a readable directory. Expected a zoo.cfg, a dataDir or"
                            + " DATADIR,LOGDIR. Use --servers for the address of a running server.");
                }
            }
            return location;
        }
    }

    /** Returns options with which a directory without data stays without data. */
    static StorageOptions options(ServerConfig config) {
        return StorageSetup.options(config).withCreatesDatabase(false);
    }

    /** Examines the server that is being recovered. */
    Survivor own() {
        return examine(config.self(), options(config));
    }

    Survivor other(Location location) {
        StorageOptions options = StorageOptions.in(location.dataDir().toString())
                .withLogDir(location.logDir().toString())
                .withTrustInLogWithoutSnapshot(options(config).trustsLogWithoutSnapshot())
                .withCreatesDatabase(false);
        ServerId sid = readMyid(location.dataDir());
        if (BackupGuard.isBackup(location.dataDir())) {
            return Survivor.unknown(
                    sid,
                    options.dataDir(),
                    "it is a backup. Compare its last zxid with 'matriarch backup --list', and"
                            + " if that is higher, use 'matriarch restore --data-dir'");
        }
        // Snapshots alone load without an error, but their history ends too early.
        if (location.isLogDirAssumed() && has(location, "snapshot.") && !has(location, "log.")) {
            return Survivor.unknown(
                    sid,
                    options.dataDir(),
                    "it has no transaction log. Name its zoo.cfg, or DATADIR,LOGDIR (the same directory twice if it has no dataLogDir)");
        }
        return examine(sid, options);
    }

    private static boolean has(Location location, String prefix) {
        String[] names = location.dataDir().resolve(VERSION_DIRECTORY).toFile().list();
        return names != null && List.of(names).stream().anyMatch(name -> name.startsWith(prefix));
    }

    private Survivor examine(@Nullable ServerId sid, StorageOptions options) {
        DatabaseLoader loader = new DatabaseLoader(config.replication().isDigesting());
        try {
            StorageLane.open(new OverlayFileSystem(new RealFileSystem()), options, loader)
                    .close();
        } catch (StorageException e) {
            return Survivor.unknown(sid, options.dataDir(), String.valueOf(e.getMessage()));
        }
        Recovered found = loader.recovered();
        long highestEpoch =
                Math.max(found.acceptedEpoch(), found.tree().newest().epoch());
        return Survivor.of(
                sid,
                options.dataDir(),
                new Survivor.History(
                        found.currentEpoch(),
                        found.lastLogged(),
                        highestEpoch,
                        timeOfLast(found),
                        found.ensemble(),
                        LeaseWait.requiredMillis(found.tree()),
                        found.tree().find(IsolationPolicy.PATH) != null));
    }

    /** Without a transaction after the snapshot, the newest mtime is a lower bound. */
    private static @Nullable Instant timeOfLast(Recovered found) {
        List<LogEntry> entries = found.recent();
        if (!entries.isEmpty()) {
            return Instant.ofEpochMilli(
                    Txn.decode(entries.get(entries.size() - 1).payload())
                            .header()
                            .timeMillis());
        }
        long[] newestMillis = {0};
        try (TreeView view = found.tree().view()) {
            view.below(Objects.requireNonNull(found.tree().find("/")), true)
                    .forEachRemaining(node -> newestMillis[0] = Math.max(newestMillis[0], node.mtime()));
        }
        return newestMillis[0] == 0 ? null : Instant.ofEpochMilli(newestMillis[0]);
    }

    /** Returns null if there is no valid myid, as in a copy of version-2 alone. */
    private static @Nullable ServerId readMyid(Path dataDir) {
        try (InputStream in = Files.newInputStream(dataDir.resolve("myid"))) {
            String text = TextFiles.decode(in.readNBytes(MAX_MYID_BYTES), StandardCharsets.ISO_8859_1);
            return new ServerId(
                    Long.parseLong(text.lines().findFirst().orElse("").strip()));
        } catch (IOException | NumberFormatException e) {
            return null;
        }
    }
}
