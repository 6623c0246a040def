package io.matriarch.server.journal;

import io.matriarch.storage.InheritedOwner;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The journal's two files: {@code journal.jsonl}, which is rotated to {@code journal.1.jsonl} when it is full. A line that a crash left
 * incomplete is kept, and the next entry starts on a new line.
 *
 * <p>Not thread-safe. The files are never fsynced, because no guarantee depends on them.
 *
 * <p>Each line is one JSON object. The journal has votes, epochs and zxids, but nothing about clients or their data.
 */
final class JournalFiles {
    /** The directory's name in dataDir. Compat: ZooKeeper reads only {@code version-2}, {@code myid} and a few other names there. */
    static final String DIRECTORY = "election-journal";

    /** The size at which a file is rotated. */
    static final long MAX_FILE_BYTES = 4L << 20;

    static final String NEWER = "journal.jsonl";
    static final String OLDER = "journal.1.jsonl";

    private final Path directory;
    private final long maxFileBytes;
    private @Nullable FileChannel channel;

    JournalFiles(Path directory, long maxFileBytes) {
        this.directory = directory;
        this.maxFileBytes = maxFileBytes;
    }

    /**
     * Appends lines.
     *
     * @param head the line to write first in a new file
     */
    void append(String head, List<String> lines) throws IOException {
        try {
            FileChannel out = opened(head);
            if (out.size() >= maxFileBytes) {
                out = next(head);
            }
            write(out, String.join("\n", lines) + "\n");
        } catch (IOException e) {
            close(); // the next attempt reopens the file, in case the directory was replaced
            throw e;
        }
    }

    /** Returns the newest complete lines, at most {@code maxBytes} in total. */
    String tail(long maxBytes) throws IOException {
        String newer = tailOf(directory.resolve(NEWER), maxBytes);
        long left = maxBytes - newer.length();
        return left <= 0 ? newer : tailOf(directory.resolve(OLDER), left) + newer;
    }

    void close() {
        FileChannel open = channel;
        channel = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            // The data has already been passed to the operating system, so there is nothing to recover.
            channel = null;
        }
    }

    private FileChannel opened(String head) throws IOException {
        FileChannel open = channel;
        if (open == null) {
            InheritedOwner.prepareRecordFile(directory, NEWER);
            Path file = directory.resolve(NEWER);
            boolean isTorn = isTorn(file);
            open = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            channel = open;
            write(open, isTorn ? "\n" : "");
            if (open.size() == 0) {
                write(open, head + "\n");
            }
        }
        return open;
    }

    private FileChannel next(String head) throws IOException {
        close();
        Files.move(directory.resolve(NEWER), directory.resolve(OLDER), StandardCopyOption.REPLACE_EXISTING);
        return opened(head);
    }

    private static void write(FileChannel out, String text) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            out.write(bytes);
        }
    }

    private static boolean isTorn(Path file) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            if (in.length() == 0) {
                return false;
            }
            in.seek(in.length() - 1);
            return in.read() != '\n';
        }
    }

    private static String tailOf(Path file, long maxBytes) throws IOException {
        if (!Files.exists(file)) {
            return "";
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long from = Math.max(0, in.length() - maxBytes);
            byte[] bytes = new byte[(int) (in.length() - from)];
            in.seek(from);
            in.readFully(bytes);
            // The file may contain arbitrary bytes. ISO 8859-1 maps each byte to one character.
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            int firstWhole = from == 0 ? 0 : text.indexOf('\n') + 1;
            return text.substring(firstWhole, text.lastIndexOf('\n') + 1);
        }
    }
}
