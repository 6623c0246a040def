package io.matriarch.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps other users away from stored data, which they could read regardless of ACLs. The umask, a default ACL or the operator still decides
 * the permissions of owner and group. New files get their mode when they are created, which also works on a volume without chmod.
 */
public final class DataPermissions {
    private static final int OF_OTHERS = 0b111;

    /** Includes the setgid bit, with which Kubernetes passes a volume's group on to new files. */
    private static final int OF_MODE = 0xFFF;

    private DataPermissions() {}

    /** Opens a file. If that creates it, other users have no access. */
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), forFile(file));
    }

    static FileAttribute<?>[] forFile(Path file) {
        return attributes(file, "rw-rw----");
    }

    static FileAttribute<?>[] forDirectory(Path directory) {
        return attributes(directory, "rwxrwx---");
    }

    private static FileAttribute<?>[] attributes(Path path, String permissions) {
        return hasModes(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /**
     * Removes the access of other users from the data in a dataDir or dataLogDir, whichever program wrote it. The directory itself stays as
     * it is, because it can be shared, and scripts read its myid and PID file. Warns if some data remains open.
     */
    public static void restrictExisting(Path parent, Consumer<String> warnings) {
        if (!hasModes(parent)) {
            return;
        }
        List<Path> open = new ArrayList<>();
        try {
            // The operator may have linked version-2 to another disk. No other link is followed.
            open.addAll(restrictTree(parent.resolve("version-2").toRealPath()));
            for (Path aside : entries(parent, "{aside.*,removed.[0-9]*T[0-9]*}")) {
                open.addAll(restrictTree(aside));
            }
        } catch (IOException unreadable) {
            // The server reports a directory that it needs and cannot read.
        }
        if (!open.isEmpty()) {
            warnings.accept("other users can access " + open.get(0) + ", and this process cannot change that; run"
                    + " 'chmod -R o= " + open.get(0) + "' as its owner, or change the mount options");
        }
    }

    /** Returns the paths that other users can still reach. */
    private static List<Path> restrictTree(Path path) {
        // Changing a mode closes a descriptor of the file, which would release its lock. Other users' tools must be
        // able to test the lock.
        if (Files.isSymbolicLink(path) || path.getFileName().toString().startsWith("matriarch.lock")) {
            return List.of();
        }
        boolean isRestricted = tryRestrict(path);
        if (!Files.isDirectory(path, NOFOLLOW_LINKS)) {
            return isRestricted ? List.of() : List.of(path);
        }
        boolean hasOpenEntries = false;
        try {
            for (Path entry : entries(path, "*")) {
                hasOpenEntries |= !restrictTree(entry).isEmpty();
            }
        } catch (IOException unreadable) {
            hasOpenEntries = true;
        }
        return !isRestricted && hasOpenEntries ? List.of(path) : List.of();
    }

    private static boolean tryRestrict(Path path) {
        try {
            int mode = modeOf(path);
            // Opening a pipe would block.
            boolean isData = Files.isRegularFile(path, NOFOLLOW_LINKS) || Files.isDirectory(path, NOFOLLOW_LINKS);
            if ((mode & OF_OTHERS) == 0 || !isData) {
                return true;
            }
            Files.setAttribute(path, "unix:mode", mode & ~OF_OTHERS, NOFOLLOW_LINKS);
            // Some volumes accept the call and ignore it.
            return (modeOf(path) & OF_OTHERS) == 0;
        } catch (NoSuchFileException purged) {
            return true;
        } catch (IOException mayNot) {
            return false;
        }
    }

    private static int modeOf(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode", NOFOLLOW_LINKS) & OF_MODE;
    }

    private static List<Path> entries(Path directory, String glob) throws IOException {
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
            List<Path> entries = new ArrayList<>();
            stream.forEach(entries::add);
            return entries;
        } catch (DirectoryIteratorException e) {
            throw new IOException(e);
        }
    }
}
