package io.matriarch.core.tree;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.disk.NodeRecord;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digest of one znode (DISK-9), version 2. It is the CRC-32 of the path, the data and these 60 bytes:
 *
 * <pre>
 * czxid, mzxid, pzxid, ctime, mtime long | version, cversion, aversion int | ephemeralOwner long
 * </pre>
 *
 * Znodes below {@code /zookeeper} have digest 0. Deviation: the path is always encoded as UTF-8, whereas ZooKeeper on an old JVM uses the
 * platform charset (DISK-R18). This class is not thread-safe.
 */
public final class NodeDigest {
    private static final String RESERVED_PREFIX = DataTree.ZOOKEEPER + "/";
    private static final int MAX_GATHERED_BYTES = 512;

    private final CRC32 crc = new CRC32();
    /** Buffers input for the checksum, because each update call costs as much as several hundred bytes of input. */
    private final JuteWriter gathered = new JuteWriter();

    /** Creates a reusable instance. */
    public NodeDigest() {}

    /** Returns the digest of a snapshot record. The root has the path {@code ""}. */
    public long of(NodeRecord node) {
        return of(node, StandardCharsets.UTF_8);
    }

    /** Returns the digest of a snapshot record with the path encoded in {@code charset}. */
    public long of(NodeRecord node, Charset charset) {
        if (node.path().startsWith(RESERVED_PREFIX)) {
            return 0;
        }
        begin(Bytes.wrap(node.path().getBytes(charset)), node.data());
        return withFields(
                node.czxid(),
                node.mzxid(),
                node.pzxid(),
                node.ctime(),
                node.mtime(),
                node.version(),
                node.cversion(),
                node.aversion(),
                node.ephemeralOwner());
    }

    /** The digest of {@code node}, whose path is {@code path} ("/" or "" for the root). */
    public long of(Znode node, String path) {
        if (path.startsWith(RESERVED_PREFIX)) {
            return 0;
        }
        begin(Bytes.utf8(node.parent == null ? "" : path), node.data());
        return withFields(
                node.czxid,
                node.mzxid(),
                node.pzxid(),
                node.ctime,
                node.mtime(),
                node.version(),
                node.createdChildren(),
                node.aversion(),
                node.owner());
    }

    private void begin(Bytes path, @Nullable Bytes data) {
        crc.reset();
        gathered.reset();
        if (path.length() > MAX_GATHERED_BYTES) {
            crc.update(path.array(), path.offset(), path.length());
        } else {
            gathered.writeRaw(path);
        }
        if (data != null && data.length() > MAX_GATHERED_BYTES) {
            crc.update(gathered.array(), 0, gathered.length());
            crc.update(data.array(), data.offset(), data.length());
            gathered.reset();
        } else if (data != null) {
            gathered.writeRaw(data);
        }
    }

    /** Adds the stat fields after the path and data, and returns the digest. */
    private long withFields(
            long czxid,
            long mzxid,
            long pzxid,
            long ctime,
            long mtime,
            int version,
            int cversion,
            int aversion,
            long owner) {
        gathered.writeLong(czxid);
        gathered.writeLong(mzxid);
        gathered.writeLong(pzxid);
        gathered.writeLong(ctime);
        gathered.writeLong(mtime);
        gathered.writeInt(version);
        gathered.writeInt(cversion);
        gathered.writeInt(aversion);
        gathered.writeLong(owner);
        crc.update(gathered.array(), 0, gathered.length());
        return crc.getValue();
    }
}
