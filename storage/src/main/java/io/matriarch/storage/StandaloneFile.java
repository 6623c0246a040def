package io.matriarch.storage;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * The file {@code standalone}, which shows that no quorum is known to have the end of this history (ZAB-20).
 *
 * <pre>
 * 3 100000005 7958ed55            hexadecimal: the last epoch in which the server ran alone; the last shared zxid; a CRC-32
 * 3 100000005 member 56941869     the same for an ensemble of one
 * </pre>
 *
 * The word is {@code guessed} for {@link Kind#GUESSED}. The shared epoch precedes the CRC if it is not the epoch of the shared zxid.
 *
 * <p>The limits with ZooKeeper and older releases are in docs/reference/storage-faults.md.
 */
final class StandaloneFile {
    static final String NAME = "standalone";

    private static final int HEX = 16;
    private static final String MEMBER = "member";
    private static final String GUESSED = "guessed";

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
        if (stored.epoch() >= currentEpoch || stored.covers(last)) {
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

    StandaloneMark read(Notices notices) throws IOException {
        String line = file.read();
        if (line == null) {
            return StandaloneMark.NONE;
        }
        String[] words = line.split(" ", -1);
        if (words.length >= 3) {
            Kind kind = switch (words[2]) {
                case MEMBER -> Kind.ONLY_MEMBER;
                case GUESSED -> Kind.GUESSED;
                default -> Kind.STANDALONE;
            };
            try {
                StandaloneMark mark = new StandaloneMark(
                        Long.parseLong(words[0], HEX), new Zxid(Long.parseUnsignedLong(words[1], HEX)), kind);
                if (words.length > (kind == Kind.STANDALONE ? 3 : 4)) {
                    long sharedEpoch = Long.parseLong(words[words.length - 2], HEX);
                    mark = new StandaloneMark(mark.epoch(), mark.sharedUpTo(), kind, sharedEpoch);
                }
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
                + switch (mark.kind()) {
                    case STANDALONE -> "";
                    case ONLY_MEMBER -> " " + MEMBER;
                    case GUESSED -> " " + GUESSED;
                };
        if (mark.sharedEpoch() > Math.max(0, mark.sharedUpTo().epoch())) {
            text += " " + Long.toHexString(mark.sharedEpoch());
        }
        CRC32 crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.US_ASCII));
        return text + " " + Long.toHexString(crc.getValue());
    }
}
