package io.matriarch.keys.internal;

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
     * @throws IOException if the file cannot be read or exceeds the limit, in which case the message names the file and the limit
     */
    public byte[] read(Path file) throws IOException {
        int maxBytes = kilobytes * 1024;
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(maxBytes + 1);
            if (content.length > maxBytes) {
                String limit = kilobytes < 1024 ? kilobytes + " KB" : kilobytes / 1024 + " MB";
                throw new IOException(file + " is larger than " + limit + ", the limit for " + kind);
            }
            return content;
        }
    }
}
