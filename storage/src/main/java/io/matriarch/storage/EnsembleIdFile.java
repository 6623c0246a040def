package io.matriarch.storage;

import io.matriarch.wire.EnsembleId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32;

/** The file {@code ensembleId}: the identity of the ensemble that the history in this directory belongs to (ZAB-20). */
final class EnsembleIdFile {
    static final String NAME = "ensembleId";

    private static final int HEX = 16;

    private final AtomicFile file;

    EnsembleIdFile(FileSystem files, DataDirLayout layout) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), NAME);
    }

    /** Reads the ID. A damaged file counts as missing, so that it cannot lock the server out of its own ensemble. */
    EnsembleId read(Notices notices) throws IOException {
        String line = file.read();
        if (line == null) {
            return EnsembleId.NONE;
        }
        try {
            EnsembleId id = new EnsembleId(Long.parseUnsignedLong(line.replaceFirst(" .*", ""), HEX));
            if (line.equals(format(id))) {
                return id;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a wrong checksum.
        }
        notices.add(
                "ignored " + file.path() + ", which is damaged; this server will get the ensemble ID from its leader");
        return EnsembleId.NONE;
    }

    /** Durable on return. */
    void write(EnsembleId id) throws IOException {
        if (id.isKnown()) {
            file.replace(format(id));
        } else {
            file.delete();
        }
    }

    /** The ID and its CRC-32, both in hexadecimal. */
    private static String format(EnsembleId id) {
        CRC32 crc = new CRC32();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(id.value()).array());
        return id + " " + Long.toHexString(crc.getValue());
    }
}
