package io.matriarch.server.history;

import io.matriarch.storage.InheritedOwner;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The record's two files. The newer one replaces the older one when it is full. Only their owner may read them, because a session id is
 * enough to take over a live session.
 */
public final class SessionRecordFiles {
    /** The directory's name in dataDir. Compat: ZooKeeper reads only {@code version-2}, {@code myid} and a few other names there. */
    public static final String DIRECTORY = "session-record";

    static final String NEWER = "sessions.txt";
    static final String OLDER = "sessions.1.txt";

    private final Path directory;

    /** Locates the record of the server whose data directory is {@code dataDir}. */
    public SessionRecordFiles(Path dataDir) {
        this.directory = dataDir.resolve(DIRECTORY);
    }

    /** Passes each intact entry to {@code consumer}, oldest first. Works while the server writes, and if there is no record. */
    public void read(Consumer<SessionClient> consumer) throws IOException {
        // The newer file is opened first: a rotation in between then repeats entries instead of hiding them.
        try (BufferedReader newer = open(NEWER);
                BufferedReader older = open(OLDER)) {
            for (BufferedReader in : List.of(older, newer)) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    SessionClient entry = SessionClient.parse(line);
                    if (entry != null) {
                        consumer.accept(entry);
                    }
                }
            }
        }
    }

    private BufferedReader open(String name) throws IOException {
        try {
            return Files.newBufferedReader(directory.resolve(name), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            return new BufferedReader(BufferedReader.nullReader());
        }
    }

    Path directory() {
        return directory;
    }

    /** Returns the size of the newer file. */
    long sizeBytes() throws IOException {
        try {
            return Files.size(directory.resolve(NEWER));
        } catch (NoSuchFileException e) {
            return 0;
        }
    }

    /** Drops the older file and starts a new one. */
    void rotate() throws IOException {
        Files.move(directory.resolve(NEWER), directory.resolve(OLDER), StandardCopyOption.REPLACE_EXISTING);
    }

    /** Appends to the newer file. The file is opened each time, so that an operator can delete it. */
    void append(CharSequence text) throws IOException {
        FileAttribute<?>[] ownerOnly =
                directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                        ? new FileAttribute<?>[] {
                            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                        }
                        : new FileAttribute<?>[0];
        InheritedOwner.prepareRecordFile(directory, NEWER, ownerOnly);
        Set<StandardOpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        try (FileChannel out = FileChannel.open(directory.resolve(NEWER), options, ownerOnly)) {
            ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
        }
    }
}
