package io.matriarch.sim.world;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.disk.DiskFileSystem;
import io.matriarch.sim.disk.VirtualDisk;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Checks that a storage effect leaves a durable copy of the history that it removes. Reads only the disk, like an operator. */
final class CopyChecks {
    private final VirtualDisk disk;
    private final FileSystem files;
    private final String directory;

    /** Creates the checks for a server that has its snapshots and logs in {@code directory}. */
    CopyChecks(VirtualDisk disk, String directory) {
        this.disk = disk;
        this.files = new DiskFileSystem(disk);
        this.directory = directory;
    }

    /** Runs {@code perform}, which performs {@code effect}, and compares the disk before and after it. */
    void around(Effect.StorageEffect effect, Runnable perform) {
        try {
            if (effect instanceof Effect.Truncate truncate) {
                check(effect, truncate.to(), null, perform);
            } else if (effect instanceof Effect.InstallSnapshot || effect instanceof Effect.DiscardHistory) {
                List<StoredFile> snapshots = StoredFile.snapshotsIn(files, directory);
                StoredFile newest = snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
                Zxid base = newest == null ? Zxid.ZERO : newest.zxidOrZero();
                check(effect, base, base.equals(Zxid.ZERO) ? null : newest, perform);
            } else {
                perform.run();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(Effect effect, Zxid after, @Nullable StoredFile snapshot, Runnable perform) throws IOException {
        Map<String, Bytes> missing = new TreeMap<>();
        for (StoredFile log : StoredFile.logsIn(files, directory)) {
            missing.putAll(records(log, after));
        }
        if (snapshot != null) {
            missing.put(snapshot.name(), Objects.requireNonNull(disk.seenContent(snapshot.path())));
        }
        Set<String> earlier = copiedFiles();
        perform.run();
        for (String path : copiedFiles()) {
            Bytes durable = earlier.contains(path) ? null : disk.durableContent(path);
            StoredFile file = StoredFile.at(path);
            // A renamed log can differ from its durable content in the preallocated end.
            if (durable != null
                    && (file.name().startsWith("aside.") || Objects.equals(durable, disk.seenContent(path)))) {
                missing.remove(file.name(), durable);
                if (file.name().contains("log.")) {
                    records(file, after).forEach(missing::remove);
                }
            }
        }
        InvariantViolation.require(
                missing.isEmpty(),
                Invariant.DISCARDED_HISTORY_COPIED,
                () -> effect + " leaves no durable copy of " + missing.keySet());
    }

    private Set<String> copiedFiles() throws IOException {
        Set<String> paths = new TreeSet<>();
        for (String copy : files.listDirectories(directory, "former.")) {
            files.list(directory + "/" + copy).forEach(name -> paths.add(directory + "/" + copy + "/" + name));
        }
        files.list(directory).stream()
                .filter(name -> name.startsWith("aside."))
                .forEach(name -> paths.add(directory + "/" + name));
        return paths;
    }

    private Map<String, Bytes> records(StoredFile log, Zxid after) throws IOException {
        Map<String, Bytes> found = new TreeMap<>();
        LogScan.read(files, log, new LogScan.Visitor() {
            @Override
            public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
                if (entry.zxid().isAfter(after)) {
                    found.put(entry.zxid().toString(), entry.payload());
                }
                return true;
            }

            @Override
            public void takeDamage(LogScan.Damage damage) {
                // Only intact records can be compared.
            }
        });
        return found;
    }
}
