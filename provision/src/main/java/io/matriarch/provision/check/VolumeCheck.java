package io.matriarch.provision.check;

import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.VolumeProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/** Tries the server's file operations in its data directories. */
public final class VolumeCheck {
    private VolumeCheck() {}

    public static LimitResult of(ServerConfig config, FileSystem files) {
        List<String> warnings = new ArrayList<>();
        boolean isProbed = true;
        for (Path directory : new LinkedHashSet<>(List.of(config.dataDir(), config.dataLogDir()))) {
            VolumeProbe probe = probe(files, directory.toAbsolutePath().resolve("version-2"), config.fsyncsLog());
            if (probe.failure() != null) {
                return LimitResult.of(Status.REFUSED, probe.failure());
            }
            warnings.addAll(probe.warnings());
            isProbed &= probe.isProbed();
        }
        return isProbed
                ? LimitResult.ifAny(Status.WARNING, warnings)
                : LimitResult.unknown(
                        "not tested, because this user cannot write to the data directories; run this as the server's user");
    }

    /** Restores the directory's modification time, unless a running server has also changed the directory. */
    private static VolumeProbe probe(FileSystem files, Path directory, boolean needsFsync) {
        Path existing = directory;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        VolumeProbe probe = null;
        try {
            List<String> before = files.list(existing.toString());
            FileTime modified = Files.getLastModifiedTime(existing);
            probe = VolumeProbe.of(files, existing, needsFsync);
            if (before.equals(files.list(existing.toString()))) {
                Files.setLastModifiedTime(existing, modified);
            }
        } catch (IOException e) {
            // Only the owner of a directory may set its time.
        }
        return probe == null ? VolumeProbe.of(files, existing, needsFsync) : probe;
    }
}
