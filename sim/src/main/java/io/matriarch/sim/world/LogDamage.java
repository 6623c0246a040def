package io.matriarch.sim.world;

import io.matriarch.core.port.LogEntry;
import io.matriarch.sim.disk.DiskFileSystem;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.storage.LogScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Damages the files of a server that is down. */
final class LogDamage {
    /** The ways to corrupt a record. */
    enum Kind {
        FLIPPED_BIT,
        ZEROS,
        GARBAGE
    }

    /** The place of an intact record. */
    record Place(String path, Zxid zxid, int offset, int sizeBytes) {}

    private final SimHost host;
    private final RandomSource random;

    /** First makes the high-water mark (the file named "durable") persistent, as the kernel does within seconds of the last write. */
    LogDamage(SimHost host, RandomSource random) {
        this.host = host;
        this.random = random;
        String marks = HostStorage.EPOCH_DIRECTORY + "/durable";
        host.disk().overwrite(marks, host.disk().seenContent(marks));
        host.serverChecks().filesDamaged();
    }

    /** The paths of the logs or the snapshots, by their name's prefix. */
    List<String> files(String prefix) {
        return host.disk().durableImage().keySet().stream()
                .filter(path -> path.startsWith(HostStorage.EPOCH_DIRECTORY + "/" + prefix)
                        && host.disk().seenContent(path) != null)
                .toList();
    }

    /** All intact records, oldest first. */
    List<Place> records() {
        List<Place> places = new ArrayList<>();
        for (String path : files("log.")) {
            try {
                LogScan.read(new DiskFileSystem(host.disk()), StoredFile.at(path), new LogScan.Visitor() {
                    @Override
                    public boolean takeRecord(LogEntry entry, long offset, int sizeBytes) {
                        return places.add(new Place(path, entry.zxid(), (int) offset, sizeBytes));
                    }

                    @Override
                    public void takeDamage(LogScan.Damage damage) {
                        // Damage from an earlier fault.
                    }
                });
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        places.sort(Comparator.comparing(Place::zxid));
        return places;
    }

    void corrupt(Place record, Kind kind) {
        byte[] bytes = read(record.path());
        int end = record.offset() + record.sizeBytes();
        switch (kind) {
            case FLIPPED_BIT ->
                bytes[record.offset() + random.below(record.sizeBytes())] ^= (byte) (1 << random.below(Byte.SIZE));
            case ZEROS -> Arrays.fill(bytes, record.offset(), end, (byte) 0);
            case GARBAGE -> {
                for (int i = record.offset(); i < end; i++) {
                    bytes[i] = (byte) random.below(256);
                }
            }
        }
        host.disk().overwrite(record.path(), Bytes.wrap(bytes));
    }

    /** Flips a bit in the middle of a file. */
    void corrupt(String path) {
        byte[] bytes = read(path);
        bytes[bytes.length / 2] ^= (byte) (1 << random.below(Byte.SIZE));
        host.disk().overwrite(path, Bytes.wrap(bytes));
    }

    /** Cuts a log directly before {@code record}. */
    void cutBefore(Place record) {
        host.disk().overwrite(record.path(), Bytes.wrap(Arrays.copyOf(read(record.path()), record.offset())));
    }

    void delete(String path) {
        host.disk().overwrite(path, null);
    }

    private byte[] read(String path) {
        return Objects.requireNonNull(host.disk().seenContent(path)).toByteArray();
    }
}
