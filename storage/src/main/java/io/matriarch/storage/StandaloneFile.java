package io.matriarch.storage;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * The file {@code standalone}, which shows that no other server has the end of this history (ZAB-22).
 *
 * <pre>
 * 3 100000005 7958ed55            hexadecimal: the last epoch in which the server ran alone; the last shared zxid; a CRC-32
 * 3 100000005 member 56941869     the same for an ensemble of one
 * </pre>
 */
final class StandaloneFile {
    static final String NAME = "standalone";

    private static final int HEX = 16;
    private static final String MEMBER = "member";

    private final AtomicFile file;

    StandaloneFile(FileSystem files, DataDirLayout layout) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), NAME);
    }

    /**
     * Returns the mark of a history. ZooKeeper and older releases write none, so other signs identify their standalone histories.
     *
     * @param isOfOlderStandalone whether an earlier release wrote the history last, with no ensemble ID and no sign of an election
     */
    StandaloneMark markOf(Zxid last, long currentEpoch, boolean isOfOlderStandalone, Notices notices)
            throws IOException {
        StandaloneMark stored = read(notices);
        if (stored.epoch() >= currentEpoch) {
            return stored;
        } else if (currentEpoch == 0) {
            // Compat: only a standalone ZooKeeper server writes transactions in epoch 0.
            return last.isAfter(Zxid.ZERO) ? new StandaloneMark(0, Zxid.ZERO, Kind.STANDALONE) : StandaloneMark.NONE;
        }
        return isOfOlderStandalone ? new StandaloneMark(currentEpoch, Zxid.ZERO, Kind.GUESSED) : StandaloneMark.NONE;
    }

    /** Durable on return. */
    void write(StandaloneMark mark) throws IOException {
        if (mark.epoch() < 0) {
            file.delete();
        } else {
            file.replace(format(mark));
        }
    }

    private StandaloneMark read(Notices notices) throws IOException {
        String line = file.read();
        if (line == null) {
            return StandaloneMark.NONE;
        }
        String[] words = line.split(" ", -1);
        if (words.length >= 3) {
            Kind kind = words[2].equals(MEMBER) ? Kind.ONLY_MEMBER : Kind.STANDALONE;
            try {
                StandaloneMark mark = new StandaloneMark(
                        Long.parseLong(words[0], HEX), new Zxid(Long.parseUnsignedLong(words[1], HEX)), kind);
                if (line.equals(format(mark))) {
                    return mark;
                }
            } catch (NumberFormatException e) {
                // Reported below, like a wrong checksum.
            }
        }
        notices.add("ignored " + file.path()
                + ", which is damaged; if this data comes from a standalone server, start it standalone once"
                + " before it joins an ensemble");
        return StandaloneMark.NONE;
    }

    private static String format(StandaloneMark mark) {
        String text = Long.toHexString(mark.epoch()) + " "
                + Long.toHexString(mark.sharedUpTo().value())
                + (mark.kind() == Kind.ONLY_MEMBER ? " " + MEMBER : "");
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return text + " " + Long.toHexString(crc.getValue());
    }
}
