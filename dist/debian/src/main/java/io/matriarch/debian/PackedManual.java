package io.matriarch.debian;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses manual pages and changelogs to {@code NAME.gz} like {@code gzip -9n}, as Debian policy requires. Written in Java,
 * so that building the package needs no other program.
 */
public final class PackedManual {
    /** The offset of the compression level in a gzip header (RFC 1952: XFL). */
    private static final int EFFORT_OFFSET = 8;

    private static final byte HIGHEST_EFFORT = 2;

    private PackedManual() {}

    /** Compresses each file. */
    public static void main(String... files) throws IOException {
        for (String file : files) {
            Path packed = Path.of(file + ".gz");
            try (OutputStream out = new HighestGzip(Files.newOutputStream(packed))) {
                Files.copy(Path.of(file), out);
            }
            // GZIPOutputStream never sets this flag.
            byte[] bytes = Files.readAllBytes(packed);
            bytes[EFFORT_OFFSET] = HIGHEST_EFFORT;
            Files.write(packed, bytes);
        }
    }

    private static final class HighestGzip extends GZIPOutputStream {
        HighestGzip(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
