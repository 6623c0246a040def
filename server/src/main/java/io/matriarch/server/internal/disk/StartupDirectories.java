package io.matriarch.server.internal.disk;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Remembers the data directories and {@code myid} as they were at startup, and creates them again if they are removed (DISK-15). */
final class StartupDirectories {
    /** The permissions by real path, which a dangling link no longer reveals. Parents come first. */
    private final Map<Path, Set<PosixFilePermission>> directories = new TreeMap<>();

    /** The targets of the paths that are symbolic links. */
    private final Map<Path, Path> links = new TreeMap<>();

    private final FileSystem files;
    private final Path myid;
    private final @Nullable Bytes id;

    StartupDirectories(FileSystem files, ServerConfig config) throws IOException {
        this.files = files;
        this.myid = config.dataDir().resolve("myid");
        this.id = Files.exists(myid) && !config.isStandalone() ? Bytes.utf8(config.self() + "\n") : null;
        for (Path parent : List.of(config.dataDir(), config.dataLogDir())) {
            for (Path path : List.of(parent, parent.resolve("version-2"))) {
                boolean isPosix =
                        path.getFileSystem().supportedFileAttributeViews().contains("posix");
                directories.put(path.toRealPath(), isPosix ? Files.getPosixFilePermissions(path) : Set.of());
                if (Files.isSymbolicLink(path)) {
                    links.put(path.toAbsolutePath(), Files.readSymbolicLink(path));
                }
            }
        }
    }

    /** Creates whatever is missing. Durable on return. */
    void recreate() throws IOException {
        for (Map.Entry<Path, Set<PosixFilePermission>> directory : directories.entrySet()) {
            if (!Files.isDirectory(directory.getKey())) {
                files.createDirectories(directory.getKey().toString());
                setPermissions(directory.getKey(), directory.getValue());
            }
        }
        for (Map.Entry<Path, Path> link : links.entrySet()) {
            if (Files.notExists(link.getKey(), LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(link.getKey(), link.getValue());
                files.forceDirectory(link.getKey().resolveSibling(".").toString());
            }
        }
        Bytes content = id;
        if (content != null && Files.notExists(myid, LinkOption.NOFOLLOW_LINKS)) {
            try (FileSystem.WritableFile file = files.openForWriting(myid.toString())) {
                file.write(0, ByteBuffer.wrap(content.toByteArray()));
                file.force();
            }
            files.forceDirectory(myid.resolveSibling(".").toString());
        }
    }

    private static void setPermissions(Path directory, Set<PosixFilePermission> permissions) {
        try {
            Files.setPosixFilePermissions(directory, permissions);
        } catch (IOException | UnsupportedOperationException unsupported) {
            // The mount options of such a volume decide the permissions.
        }
    }
}
