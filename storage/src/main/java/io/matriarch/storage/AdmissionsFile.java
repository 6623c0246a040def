package io.matriarch.storage;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Provenance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code admissions} (ZAB-21). Its line has three hexadecimal words: the identity of this data directory, the {@link Provenance}
 * in its wire format, and a CRC-32. The word {@code copy} precedes the CRC while the history is a provisional copy.
 */
final class AdmissionsFile {
    static final String NAME = "admissions";

    private static final HexFormat HEX = HexFormat.of();

    private final AtomicFile file;

    AdmissionsFile(FileSystem files, DataDirLayout layout) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), NAME);
    }

    /** Returns null if the file is missing or damaged. That is safe, because every voter then counts as admitted. */
    @Nullable
    DirectoryRecord read(Notices notices) throws IOException {
        String line = file.read();
        if (line == null) {
            return null;
        }
        String[] words = line.split(" ", -1);
        try {
            if (words.length == 3 || words.length == 4) {
                DirectoryRecord record = new DirectoryRecord(
                        HexFormat.fromHexDigitsToLong(words[0]),
                        Provenance.decode(new JuteReader(Bytes.wrap(HEX.parseHex(words[1])))),
                        words.length == 4);
                if (line.equals(format(record))) {
                    return record;
                }
            }
        } catch (IllegalArgumentException | MalformedException e) {
            // Reported below, like a wrong checksum.
        }
        notices.add("ignored " + file.path()
                + ", which is damaged; this server will get the admitted voters from its leader");
        return null;
    }

    /** Durable on return. */
    void write(DirectoryRecord record) throws IOException {
        file.replace(format(record));
    }

    /** Records that voters may have joined unnoticed. Durable on return. */
    void markIncomplete() throws IOException {
        DirectoryRecord record = read(new Notices());
        if (record != null && record.provenance().admissions().isComplete()) {
            Provenance known = record.provenance();
            write(new DirectoryRecord(
                    record.directory(), known.with(known.admissions().incomplete()), record.isCopy()));
        }
    }

    void delete() throws IOException {
        if (file.read() != null) {
            file.delete();
        }
    }

    private static String format(DirectoryRecord record) {
        Bytes data = record.provenance().encode();
        String text = HEX.toHexDigits(record.directory()) + " "
                + HEX.formatHex(data.array(), data.offset(), data.offset() + data.length())
                + (record.isCopy() ? " copy" : "");
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return text + " " + Long.toHexString(crc.getValue());
    }
}
