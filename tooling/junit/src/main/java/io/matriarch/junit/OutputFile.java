package io.matriarch.junit;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;

/** The output of one test JVM. It is unbuffered, so that it survives a crash, and uses no channel, which an interrupt would close. */
final class OutputFile {
    static final int MAX_EXCERPT_BYTES = 64 * 1024;

    private final Path path;
    private final PrintStream stream;

    OutputFile(Path path) {
        this.path = path.toAbsolutePath();
        try {
            Files.createDirectories(this.path.getParent());
            stream = new PrintStream(new FileOutputStream(path.toFile()), true, Charset.defaultCharset());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path path() {
        return path;
    }

    PrintStream stream() {
        return stream;
    }

    long position() {
        return path.toFile().length();
    }

    /** Returns the output after the position, or its end if there is too much. */
    String since(long position) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            long end = file.length();
            long start = Math.max(position, end - MAX_EXCERPT_BYTES);
            byte[] bytes = new byte[(int) (end - start)];
            file.seek(start);
            file.readFully(bytes);
            return (start > position ? "[" + (start - position) + " bytes omitted]\n" : "")
                    + new String(bytes, Charset.defaultCharset());
        } catch (IOException e) {
            return "Cannot read the output: " + e;
        }
    }
}
