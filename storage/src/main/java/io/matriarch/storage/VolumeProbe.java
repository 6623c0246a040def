package io.matriarch.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The result of trying a server's file operations in a directory. The probe uses temporary files that a running server ignores.
 *
 * @param isProbed false if this process may not create files in the directory, so that nothing is known
 * @param warnings one line for each {@link OptionalOperation} that the volume lacks
 * @param failure the error that would stop a server, or null
 */
public record VolumeProbe(
        boolean isProbed, List<String> warnings, @Nullable String failure) {
    /** Copies the list. */
    public VolumeProbe {
        warnings = List.copyOf(warnings);
    }

    /** Probes {@code directory}, or its nearest existing parent. */
    public static VolumeProbe of(Path directory) {
        return of(new RealFileSystem(), directory, true);
    }

    /** Like {@link #of(Path)}, through {@code strict}. A server with {@code forceSync=no} needs no fsync. */
    public static VolumeProbe of(FileSystem strict, Path directory, boolean needsFsync) {
        Path existing = directory.toAbsolutePath();
        while (existing != null && Files.notExists(existing)) {
            existing = existing.getParent();
        }
        if (existing == null || !Files.isDirectory(existing) || !Files.isWritable(existing)) {
            return new VolumeProbe(false, List.of(), null);
        }
        String home = existing.toString();
        String path = home + "/.matriarch-probe-" + UUID.randomUUID();
        List<String> warnings = new ArrayList<>();
        try {
            exercise(
                    new TolerantFileSystem(strict, line -> warnings.add(line.replace(path, home))),
                    home,
                    path,
                    needsFsync);
            return new VolumeProbe(true, warnings, null);
        } catch (UnsupportedVolumeException e) {
            return new VolumeProbe(true, warnings, e.getMessage());
        } catch (IOException e) {
            return new VolumeProbe(
                    true,
                    warnings,
                    "cannot write, fsync and rename a file in " + home + ": " + e
                            + "; check the disk, or use another volume");
        }
    }

    private static void exercise(FileSystem files, String directory, String path, boolean needsFsync)
            throws IOException {
        String temporary = path + DataDirLayout.TMP_SUFFIX;
        try {
            try (FileSystem.WritableFile file = files.openForWriting(path)) {
                file.write(0, ByteBuffer.allocate(2));
                file.truncate(1);
                if (needsFsync) {
                    file.force();
                }
            }
            files.restrictToOwner(path);
            Closeable lock = files.tryLock(path);
            if (lock != null) {
                lock.close();
            }
            files.openForWriting(temporary).close();
            files.rename(temporary, path);
            files.forceDirectory(directory);
        } finally {
            files.delete(temporary);
            files.delete(path);
        }
    }
}
