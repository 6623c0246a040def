package io.matriarch.bench.join;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.zip.Adler32;
import java.util.zip.CheckedOutputStream;

/** A snapshot file of a large tree that both implementations can load. Writing it is much faster than creating the znodes. */
final class GeneratedSnapshot {
    /** The size of a record without its data, with a path of typical length. */
    static final int RECORD_BYTES = 90;

    private static final int CHILDREN = 1000;
    private static final int EPOCH = 1;
    private static final long FIRST_ZXID = (long) EPOCH << 32;
    private static final long TIME_MILLIS = 1_700_000_000_000L;
    private static final int FLUSH_BYTES = 1 << 20;

    private final Path file;
    private final long lastZxid;

    private GeneratedSnapshot(Path file, long lastZxid) {
        this.file = file;
        this.lastZxid = lastZxid;
    }

    /** Writes this number of znodes below the root, as parents with up to 1,000 children each. */
    static GeneratedSnapshot write(Path file, int znodes, int dataBytes) throws IOException {
        Bytes data = Bytes.utf8("x".repeat(dataBytes));
        JuteWriter buffer = new JuteWriter(FLUSH_BYTES);
        int parents = (znodes + CHILDREN) / (CHILDREN + 1);
        long zxid = FIRST_ZXID;
        try (OutputStream plain = Files.newOutputStream(file);
                CheckedOutputStream out = new CheckedOutputStream(plain, new Adler32())) {
            SnapshotFormat.encodeHeader(buffer);
            SnapshotEncoder.encode(new SnapshotPiece.Tables(Map.of(), Map.of()), buffer);
            node("", data, 0, parents, FIRST_ZXID + 1 + (parents - 1L) * (CHILDREN + 1), buffer);
            for (int parent = 0; parent < parents; parent++) {
                int children = Math.min(CHILDREN, znodes - parent * (CHILDREN + 1) - 1);
                String path = "/tree" + parent;
                zxid++;
                node(path, data, zxid, children, zxid + children, buffer);
                for (int child = 0; child < children; child++) {
                    zxid++;
                    node(path + "/c" + child, data, zxid, 0, zxid, buffer);
                    if (buffer.length() >= FLUSH_BYTES) {
                        flush(buffer, out);
                    }
                }
            }
            SnapshotEncoder.encode(SnapshotPiece.End.BARE, buffer);
            flush(buffer, out);
            SnapshotFormat.encodeSeal(buffer, out.getChecksum().getValue());
            flush(buffer, out);
        }
        fsync(file);
        return new GeneratedSnapshot(file, zxid);
    }

    /** Makes this snapshot the content of a server's data directory. */
    void installIn(Path dataDirectory) throws IOException {
        Path directory = Files.createDirectories(dataDirectory.resolve("version-2"));
        // A hard link is not enough, because a ZooKeeper leader overwrites the snapshot that it has loaded.
        fsync(Files.copy(file, directory.resolve("snapshot." + Long.toHexString(lastZxid))));
        Files.writeString(directory.resolve("acceptedEpoch"), Integer.toString(EPOCH));
        Files.writeString(directory.resolve("currentEpoch"), Integer.toString(EPOCH));
    }

    private static void node(String path, Bytes data, long zxid, int children, long pzxid, JuteWriter out) {
        NodeRecord node = new NodeRecord(
                path, data, NodeRecord.OPEN_ACL_ID, zxid, zxid, TIME_MILLIS, TIME_MILLIS, 0, children, 0, 0, pzxid);
        SnapshotEncoder.encodeNodes(List.of(node), out);
    }

    private static void flush(JuteWriter buffer, OutputStream out) throws IOException {
        out.write(buffer.array(), 0, buffer.length());
        buffer.reset();
    }

    /** Otherwise the kernel would write the file back during the measurement. */
    private static void fsync(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }
}
