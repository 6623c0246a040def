package io.matriarch.candidate.internal.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.UUID;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The identity of one election or lock in one database.
 *
 * @param path includes the chroot
 * @param row null for a lock, and if the table is not available
 */
record FenceKey(FenceTable table, String path, @Nullable Row row) {
    /**
     * A row of {@code matriarch_fence}.
     *
     * @param tableId the table's OID in PostgreSQL
     */
    record Row(String election, int tableId) {
        /** Names the row in the database's named locks. Instances of 0.3.0 use the same number. */
        int number() {
            return (int) (checksum(election) >>> 1);
        }
    }

    long hash() {
        return hash(table.schema() + "\n" + path);
    }

    static long hash(String text) {
        UUID digest = UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    static long checksum(String text) {
        CRC32 checksum = new CRC32();
        checksum.update(text.getBytes(UTF_8));
        return checksum.getValue();
    }
}
