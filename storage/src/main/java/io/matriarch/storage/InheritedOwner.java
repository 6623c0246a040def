package io.matriarch.storage;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.matriarch.storage.FileSystem.WritableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a service's directories usable after a run with sudo: whatever root creates in them gets the owner and the group of its parent
 * directory. Existing files never change their owner, so a link cannot make root give away another file.
 */
public final class InheritedOwner {
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private InheritedOwner() {}

    /** Applies the rule to everything that is created through {@code platform}, whose paths must be this machine's. */
    public static FileSystem on(FileSystem platform) {
        return IS_ROOT ? new InheritingFileSystem(platform) : platform;
    }

    /**
     * Creates a file of diagnostic records and its directory, unless they exist. If another user has left them unwritable, the directory is
     * first renamed to {@code aside.NAME.N}, because its files cannot be deleted. A removed parent directory is not created again.
     */
    public static void prepareRecordFile(Path directory, String name, FileAttribute<?>... attributes)
            throws IOException {
        Path file = directory.resolve(name);
        if (Files.isDirectory(directory, NOFOLLOW_LINKS) && (isUnwritable(directory) || isUnwritable(file))) {
            String prefix = DataDirLayout.ASIDE_PREFIX + directory.getFileName() + ".";
            int number = 1;
            while (Files.exists(directory.resolveSibling(prefix + number))) {
                number++;
            }
            // Without this option, the JDK refuses to rename a directory that the user cannot write to.
            Files.move(directory, directory.resolveSibling(prefix + number), StandardCopyOption.ATOMIC_MOVE);
        }
        if (!Files.isDirectory(directory)) {
            inherit(Files.createDirectory(directory));
        }
        createFile(file, attributes);
    }

    private static boolean isUnwritable(Path path) {
        return !Files.isWritable(path) && Files.exists(path);
    }

    private static void createFile(Path file, FileAttribute<?>... attributes) throws IOException {
        try {
            if (!Files.exists(file)) {
                inherit(Files.createFile(file, attributes));
            }
        } catch (FileAlreadyExistsException notCreatedHere) {
            // It keeps its owner.
        }
    }

    private static void inherit(Path created) {
        Path parent = created.resolveSibling(".");
        try {
            int uid = IS_ROOT ? (int) Files.getAttribute(parent, "unix:uid") : 0;
            if (uid != 0) {
                Files.setAttribute(created, "unix:uid", uid, NOFOLLOW_LINKS);
                Files.setAttribute(created, "unix:gid", Files.getAttribute(parent, "unix:gid"), NOFOLLOW_LINKS);
                if (!Files.isWritable(created)) {
                    // In a container, root can lack the capability to write the files of other users.
                    Files.setAttribute(created, "unix:uid", 0, NOFOLLOW_LINKS);
                }
            }
        } catch (IOException | UnsupportedOperationException noOwners) {
            // The mount options of such a volume decide the owner.
        }
    }

    private static final class InheritingFileSystem extends ForwardingFileSystem {
        InheritingFileSystem(FileSystem platform) {
            super(platform);
        }

        @Override
        public void createDirectories(String directory) throws IOException {
            Path path = Path.of(directory).toAbsolutePath();
            Deque<Path> missing = new ArrayDeque<>();
            for (Path at = path; at != null && Files.notExists(at, NOFOLLOW_LINKS); at = at.getParent()) {
                missing.push(at);
            }
            super.createDirectories(directory);
            missing.forEach(InheritedOwner::inherit);
        }

        @Override
        public WritableFile openForWriting(String path) throws IOException {
            Path file = Path.of(path);
            createFile(file, DataPermissions.forFile(file));
            return super.openForWriting(path);
        }

        @Override
        public @Nullable Closeable tryLock(String path) throws IOException {
            createFile(Path.of(path));
            return super.tryLock(path);
        }
    }
}
