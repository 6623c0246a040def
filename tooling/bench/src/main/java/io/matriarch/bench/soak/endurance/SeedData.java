package io.matriarch.bench.soak.endurance;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotFormat;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.Adler32;

/** The ensemble's first database. For each cycle, it has znodes whose counters are just before a wrap. */
final class SeedData {
    /** The changes that take a seeded counter to its last value. */
    static final int HEADROOM = 2;

    /** Clients see twice the stored child version, less the number of children. Their value overflows at this stored one. */
    private static final int CHILD_VERSION_OVERFLOW = 1 << 30;

    private static final String ROOT = "/wraps";
    private static final long ZXID = 1L << 32;

    /** The seeded znodes of a cycle. */
    enum Znode {
        /** Its data and ACL versions go from the highest to the lowest value. */
        OVERFLOW(Integer.MAX_VALUE - HEADROOM, 0),
        /** Its data and ACL versions pass -1, which means "any version" in a request. */
        ZERO(-1 - HEADROOM, 0),
        CHILDREN(0, CHILD_VERSION_OVERFLOW - HEADROOM),
        SEQUENCE(0, Integer.MAX_VALUE - HEADROOM),
        FLEET_COUNTER(Integer.MAX_VALUE - HEADROOM, 0),
        FLEET_LOCK(0, CHILD_VERSION_OVERFLOW - HEADROOM);

        final int version;
        private final int childVersion;

        Znode(int version, int childVersion) {
            this.version = version;
            this.childVersion = childVersion;
        }

        String path(int cycle) {
            return ROOT + "/" + name().toLowerCase(Locale.ROOT) + "-" + cycle;
        }
    }

    private SeedData() {}

    /** Writes a snapshot to a new directory, for cycles that are numbered from 1. */
    static Path write(Path directory, int cycles) throws IOException {
        List<NodeRecord> nodes = new ArrayList<>();
        for (String path : List.of("", "/zookeeper", "/zookeeper/quota", "/zookeeper/config", ROOT)) {
            nodes.add(node(path, 0, 0, 0));
        }
        for (int cycle = 1; cycle <= cycles; cycle++) {
            for (Znode znode : Znode.values()) {
                nodes.add(node(znode.path(cycle), Long.BYTES, znode.version, znode.childVersion));
            }
        }
        JuteWriter out = new JuteWriter(1 << 16);
        SnapshotFormat.encodeHeader(out);
        SnapshotEncoder.encode(new SnapshotPiece.Tables(Map.of(), Map.of()), out);
        SnapshotEncoder.encodeNodes(nodes, out);
        SnapshotEncoder.encode(SnapshotPiece.End.BARE, out);
        Adler32 checksum = new Adler32();
        checksum.update(out.array(), 0, out.length());
        SnapshotFormat.encodeSeal(out, checksum.getValue());
        Path files = Files.createDirectories(directory.resolve("version-2"));
        Files.write(files.resolve("snapshot." + Long.toHexString(ZXID)), Arrays.copyOf(out.array(), out.length()));
        return files;
    }

    private static NodeRecord node(String path, int dataBytes, int version, int childVersion) {
        Bytes data = Bytes.wrap(new byte[dataBytes]);
        return new NodeRecord(
                path, data, NodeRecord.OPEN_ACL_ID, ZXID, ZXID, 0, 0, version, childVersion, version, 0, ZXID);
    }
}
