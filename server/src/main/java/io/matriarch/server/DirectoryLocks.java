package io.matriarch.server;

import io.matriarch.server.internal.host.StopReason;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Locks a server's data directories with a lock file in each. Two servers that shared a directory would both append to its log, and the
 * second would truncate the first one's current write as a torn tail. The operating system releases the locks when the process exits for
 * any reason.
 */
public final class DirectoryLocks implements AutoCloseable {
    /** Compat: ZooKeeper ignores a file with this name. */
    private static final String FILE_NAME = "matriarch.lock";

    /** Compat: the PID file that ZooKeeper's zkServer.sh writes. */
    private static final String APACHE_PID_FILE = "zookeeper_server.pid";

    private static final int MAX_PID_BYTES = 20;

    private final List<FileChannel> channels = new ArrayList<>();

    private DirectoryLocks() {}

    /**
     * Locks both directories, which may be the same, and creates them if necessary.
     *
     * @throws ServerStartException if another server has locked a directory, or a directory is not writable
     */
    public static DirectoryLocks take(Path dataDir, Path dataLogDir) {
        DirectoryLocks locks = new DirectoryLocks();
        Path busy = locks.lockAll(dataDir, dataLogDir);
        if (busy != null) {
            throw new ServerStartException(
                    "another server uses " + busy + " (it holds " + FILE_NAME
                            + "); stop that server, or configure a different directory",
                    StopReason.EXIT_DATA_DIRECTORY);
        }
        return locks;
    }

    /**
     * Takes the locks as {@link #take} does, but holds nothing if a Matriarch server is using the directories.
     *
     * @throws ServerStartException if a ZooKeeper server uses them, or a directory cannot be written
     */
    public static DirectoryLocks takeIfFree(Path dataDir, Path dataLogDir) {
        DirectoryLocks locks = new DirectoryLocks();
        locks.lockAll(dataDir, dataLogDir);
        return locks;
    }

    /** Takes all locks or none. Returns the directory that another server has locked, or null on success. */
    private @Nullable Path lockAll(Path dataDir, Path dataLogDir) {
        Set<Path> directories = new LinkedHashSet<>(List.of(normal(dataDir)));
        directories.add(normal(dataLogDir));
        try {
            for (Path directory : directories) {
                if (!tryLock(directory)) {
                    close();
                    return directory;
                }
            }
            rejectRunningZooKeeper(dataDir);
            return null;
        } catch (ServerStartException e) {
            close();
            throw e;
        }
    }

    /**
     * Detects a running ZooKeeper server by its PID file, because ZooKeeper takes no lock. Ignores a PID that another program has reused,
     * and the PID of this process, which the same script may have started.
     */
    private static void rejectRunningZooKeeper(Path dataDir) {
        Path file = dataDir.resolve(APACHE_PID_FILE);
        String text;
        try (InputStream in = Files.newInputStream(file)) {
            text = new String(in.readNBytes(MAX_PID_BYTES), StandardCharsets.US_ASCII).strip();
        } catch (IOException none) {
            return;
        }
        if (!text.matches("[0-9]{1,18}")) {
            return;
        }
        boolean isApache = ProcessHandle.of(Long.parseLong(text))
                .filter(process -> !process.equals(ProcessHandle.current()))
                .flatMap(process -> process.info().commandLine())
                .filter(command -> command.contains("org.apache.zookeeper.server"))
                .isPresent();
        if (isApache) {
            throw new ServerStartException(
                    "an Apache ZooKeeper server (process " + text + ", according to " + file + ") uses " + dataDir
                            + "; stop it and wait for it to exit",
                    StopReason.EXIT_DATA_DIRECTORY);
        }
    }

    private static Path normal(Path directory) {
        return directory.toAbsolutePath().normalize();
    }

    private boolean tryLock(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        try {
            Files.createDirectories(directory);
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            channels.add(channel);
            return !isTaken(channel);
        } catch (IOException e) {
            throw new ServerStartException(
                    "cannot lock " + file + ": " + e + "; the server needs write access to its data directory",
                    StopReason.EXIT_DATA_DIRECTORY,
                    e);
        }
    }

    private static boolean isTaken(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock == null;
        } catch (OverlappingFileLockException e) {
            // Another server in this JVM holds the lock.
            return true;
        }
    }

    @Override
    public void close() {
        try {
            for (FileChannel channel : channels) {
                channel.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
