package io.matriarch.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link FileSystem} backed by the operating system. On Windows, directories are not fsynced, so a power failure can undo a recent
 * creation, rename or deletion. Code that writes wraps it in a {@link TolerantFileSystem}. New files and directories have
 * {@link DataPermissions}.
 */
public final class RealFileSystem implements FileSystem {
    private static final Set<PosixFilePermission> OF_GROUP =
            Set.of(PosixFilePermission.GROUP_READ, PosixFilePermission.GROUP_WRITE, PosixFilePermission.GROUP_EXECUTE);

    private final java.nio.file.FileSystem platform;

    /** False on Windows, where Java cannot open a directory. It depends on the platform, not on a mount or on a failed attempt. */
    private final boolean canFsyncDirectories;

    /** Creates a file system for this machine's files. */
    public RealFileSystem() {
        this(FileSystems.getDefault());
    }

    RealFileSystem(java.nio.file.FileSystem platform) {
        this.platform = platform;
        this.canFsyncDirectories = platform.supportedFileAttributeViews().contains("posix");
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        Path path = platform.getPath(directory).toAbsolutePath();
        // The parents hold no data, and a service may have to pass through those that root has created.
        createDirectories(path, DataPermissions.forDirectory(path));
    }

    private void createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.getParent();
        if (parent != null) {
            createDirectories(parent);
        }
        // Unlike createDirectory, this accepts a directory that another process has just created.
        Files.createDirectories(directory, attributes);
        try {
            if (parent != null) {
                forceDirectory(parent);
            }
        } catch (IOException e) {
            // The caller learns of the missing support when it fsyncs the new directory.
            if (!OptionalOperation.DIRECTORY_FSYNC.isUnsupported(e)) {
                throw e;
            }
        }
    }

    @Override
    public List<String> list(String directory) throws IOException {
        Path path = platform.getPath(directory);
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.filter(Files::isRegularFile)
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Override
    public List<String> listDirectories(String directory, String prefix) throws IOException {
        try (Stream<Path> entries = Files.list(platform.getPath(directory))) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> name.startsWith(prefix) && isDirectory(directory + "/" + name))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public boolean isDirectory(String path) {
        return Files.isDirectory(platform.getPath(path));
    }

    @Override
    public boolean exists(String path) {
        return Files.isRegularFile(platform.getPath(path));
    }

    @Override
    public ReadableFile openForReading(String path) throws IOException {
        return new OpenFile(FileChannel.open(platform.getPath(path), StandardOpenOption.READ));
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new OpenFile(
                DataPermissions.open(platform.getPath(path), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(platform.getPath(from), platform.getPath(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void copyPermissions(String from, String to) throws IOException {
        PosixFileAttributeView target = Files.getFileAttributeView(platform.getPath(to), PosixFileAttributeView.class);
        if (target == null || !exists(from) || !exists(to)) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(platform.getPath(from), PosixFileAttributes.class);
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        permissions.addAll(wanted.permissions());
        if (!trySetGroup(target, wanted.group())) {
            // Do not grant the original group's permissions to a different group.
            permissions.removeAll(OF_GROUP);
        }
        target.setPermissions(permissions);
        if (!target.readAttributes().owner().equals(wanted.owner())) {
            trySetOwner(target, wanted.owner());
        }
    }

    @Override
    public boolean link(String from, String to) {
        try {
            Files.createLink(platform.getPath(to), platform.getPath(from));
            return true;
        } catch (IOException | UnsupportedOperationException cannot) {
            return false;
        }
    }

    private static boolean trySetGroup(PosixFileAttributeView file, GroupPrincipal group) throws IOException {
        if (file.readAttributes().group().equals(group)) {
            return true;
        }
        try {
            file.setGroup(group);
            return true;
        } catch (IOException mayNot) {
            return false;
        }
    }

    /** Changes the owner if possible. Only root may do so. */
    private static void trySetOwner(PosixFileAttributeView file, UserPrincipal owner) {
        try {
            file.setOwner(owner);
        } catch (IOException mayNot) {
            // The current user remains the owner. This process must be able to read the file anyway.
        }
    }

    @Override
    public void restrictToOwner(String path) throws IOException {
        Path file = platform.getPath(path);
        if (platform.supportedFileAttributeViews().contains("posix")) {
            Files.setPosixFilePermissions(
                    file, PosixFilePermissions.fromString(Files.isDirectory(file) ? "rwx------" : "rw-------"));
        }
    }

    @Override
    public @Nullable Closeable tryLock(String path) throws IOException {
        return LockFile.tryLock(platform.getPath(path));
    }

    @Override
    public boolean isSameDirectory(String first, String second) {
        Path one = platform.getPath(first);
        Path other = platform.getPath(second);
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public boolean isReadOnlyOrShared(String path) throws IOException {
        Path file = platform.getPath(path);
        boolean countsLinks = platform.supportedFileAttributeViews().contains("unix");
        return exists(path)
                && (!Files.isWritable(file)
                        || Files.isSymbolicLink(file)
                        || (countsLinks && (int) Files.getAttribute(file, "unix:nlink") > 1));
    }

    @Override
    public void delete(String path) throws IOException {
        Files.deleteIfExists(platform.getPath(path));
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        forceDirectory(platform.getPath(directory));
    }

    private void forceDirectory(Path directory) throws IOException {
        if (!canFsyncDirectories) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private record OpenFile(FileChannel channel) implements ReadableFile, WritableFile {
        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            return Math.max(0, channel.read(target, position));
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            long at = position;
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        }

        @Override
        public void truncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
