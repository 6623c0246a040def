package io.matriarch.keys.internal;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The size limit of each kind of file that is read whole. The limits are listed in docs/reference/logs.md. */
public enum FileLimit {
    /** A password, a secret or a server ID. */
    VALUE(64, "a file that holds one value"),
    /** Settings in any format, such as zoo.cfg, a JAAS file, a context or ensemble.json. */
    SETTINGS(1024, "a file of settings"),
    /** Keys and certificates. The trust store of a JDK has less than 1 MB. */
    KEY_STORE(8 * 1024, "a file of keys and certificates");

    private final int kilobytes;
    private final String kind;

    FileLimit(int kilobytes, String kind) {
        this.kilobytes = kilobytes;
        this.kind = kind;
    }

    /**
     * Returns the content of a file. Reads at most one byte beyond the limit, because a pipe or a device reports no size.
     *
     * @throws IOException if the file cannot be read, or a {@link TooLargeException} if it exceeds the limit
     */
    public byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(kilobytes * 1024 + 1);
            check(file.toString(), content.length);
            return content;
        }
    }

    /** Refuses a file that exceeds the limit, before other code reads it. Accepts a name that is not that of a regular file. */
    public void check(String fileName) throws TooLargeException {
        File file = new File(fileName);
        check(fileName, file.isFile() ? file.length() : 0);
    }

    private void check(String fileName, long sizeBytes) throws TooLargeException {
        if (sizeBytes > kilobytes * 1024L) {
            String limit = kilobytes < 1024 ? kilobytes + " KB" : kilobytes / 1024 + " MB";
            throw new TooLargeException(fileName + " is larger than " + limit + ", the limit for " + kind);
        }
    }

    /** Thrown for a file that exceeds its limit. The message names both. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(String message) {
            super(message);
        }
    }
}
