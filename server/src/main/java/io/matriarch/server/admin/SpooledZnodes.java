package io.matriarch.server.admin;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.port.StoredZnodes;
import io.matriarch.core.table.LongTable;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.NodeOwner;
import io.matriarch.server.http.DiskReserve;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Keeps the znodes of an upload in a temporary file, and makes the checks that loading them would. Ephemeral znodes are dropped. */
final class SpooledZnodes implements StoredZnodes, AutoCloseable {
    private static final Set<String> RESERVED =
            Set.of("", "/zookeeper", "/zookeeper/quota", DataTree.CONFIG, IsolationPolicy.PATH);
    /** Precedes each stored piece, because the decoder requires a root. */
    private static final NodeRecord ROOT = new NodeRecord("", null, NodeRecord.OPEN_ACL_ID, 0, 0, 0, 0, 0, 0, 0, 0, 0);
    /** Duplicates are searched in this many passes, each of which holds a part of the hashes. */
    private static final int PASSES = 16;

    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    /** An encoded piece, which the hashes of its {@code count} paths follow. */
    private record Extent(long offset, int length, int count) {}

    private final Path file;
    private final FileChannel channel;
    private final List<Extent> extents = new ArrayList<>();
    private final Queue<SnapshotPiece.MoreAcls> acls = new ArrayDeque<>();
    private final LongTable<Long> aclIds = new LongTable<>();
    private int aclCount;
    private final Set<String> reservedPaths = new HashSet<>();
    /** The last path that was kept. All its ancestors exist. */
    private String lastPath = "";

    SpooledZnodes(Path file) throws IOException {
        this.file = file;
        aclIds.put(NodeRecord.OPEN_ACL_ID, Long.valueOf(NodeRecord.OPEN_ACL_ID));
        this.channel = FileChannel.open(
                file,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Stores the znodes of {@code piece}, and returns the part that the caller must load. */
    SnapshotPiece take(SnapshotPiece piece) {
        if (piece instanceof SnapshotPiece.WithAcls part) {
            Map<Long, List<Acl>> renumbered = new LinkedHashMap<>();
            part.acls().forEach((id, acl) -> {
                long newId = FIRST_ACL_ID + aclCount++;
                aclIds.putIfAbsent(id, newId);
                renumbered.put(newId, acl);
            });
            acls.add(new SnapshotPiece.MoreAcls(renumbered));
        }
        if (!(piece instanceof SnapshotPiece.Nodes nodes)) {
            return piece;
        }
        List<NodeRecord> reserved = new ArrayList<>();
        List<NodeRecord> others = new ArrayList<>();
        for (NodeRecord node : nodes.nodes()) {
            boolean isEphemeral = NodeOwner.sessionOf(node.ephemeralOwner()) != 0;
            if (RESERVED.contains(node.path())) {
                if (isEphemeral) {
                    throw new MalformedException("the reserved znode " + node.path() + " is ephemeral");
                }
                reservedPaths.add(node.path());
                reserved.add(node);
            } else if (!isEphemeral) {
                others.add(checked(node));
            }
        }
        try {
            if (!others.isEmpty()) {
                append(others);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SnapshotPiece.Nodes(reserved);
    }

    private NodeRecord checked(NodeRecord node) {
        String path = node.path();
        int end = path.lastIndexOf('/');
        if (end < 0
                || !(reservedPaths.contains(path.substring(0, end))
                        || (lastPath + "/").regionMatches(0, path, 0, end + 1))) {
            throw new MalformedException("znode " + path + " does not follow its parent in depth-first order");
        }
        lastPath = path;
        Long aclId = aclIds.get(node.aclId());
        if (aclId == null) {
            throw new MalformedException("znode " + path + " refers to an ACL that is not in the snapshot");
        }
        return new NodeRecord(
                path,
                node.data(),
                aclId,
                node.czxid(),
                node.mzxid(),
                node.ctime(),
                node.mtime(),
                node.version(),
                node.cversion(),
                node.aversion(),
                node.ephemeralOwner(),
                node.pzxid());
    }

    @SuppressWarnings("NullAway") // the absolute path of a file has a parent
    private void append(List<NodeRecord> nodes) throws IOException {
        JuteWriter out = new JuteWriter();
        SnapshotEncoder.encode(new SnapshotPiece.Tables(Map.of(), Map.of()), out);
        SnapshotEncoder.encodeNodes(List.of(ROOT), out);
        SnapshotEncoder.encodeNodes(nodes, out);
        nodes.forEach(node -> out.writeLong(hash(node.path())));
        Bytes bytes = out.toBytes();
        DiskReserve.require(file.toAbsolutePath().getParent(), bytes.length());
        extents.add(new Extent(channel.position(), bytes.length() - Long.BYTES * nodes.size(), nodes.size()));
        ByteBuffer buffer = ByteBuffer.wrap(bytes.array(), bytes.offset(), bytes.length());
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    /** Frees what only {@link #take} needs, because the tree is loaded while this object exists. Throws if a path occurs twice. */
    void finish() throws IOException {
        aclIds.clear();
        for (int pass = 0; pass < PASSES; pass++) {
            LongStream.Builder part = LongStream.builder();
            for (Extent extent : extents) {
                ByteBuffer hashes = readAt(extent.offset + extent.length, Long.BYTES * extent.count);
                while (hashes.hasRemaining()) {
                    long hash = hashes.getLong();
                    if (Math.floorMod(hash, PASSES) == pass) {
                        part.add(hash);
                    }
                }
            }
            long[] sorted = part.build().sorted().toArray();
            for (int i = 1; i < sorted.length; i++) {
                if (sorted[i] == sorted[i - 1]) {
                    throw new MalformedException("the snapshot has a znode twice");
                }
            }
        }
    }

    @Override
    public int aclCount() {
        return aclCount;
    }

    @Override
    public SnapshotPiece.@Nullable MoreAcls takeAcls() {
        return acls.poll();
    }

    @Override
    public int pieceCount() {
        return extents.size();
    }

    @Override
    public SnapshotPiece.@Nullable Nodes read(int index) {
        Extent extent = extents.get(index);
        SnapshotDecoder decoder = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, extent.length);
        try {
            decoder.feed(Bytes.wrap(readAt(extent.offset, extent.length).array()));
        } catch (ClosedChannelException canceled) {
            return null;
        } catch (IOException e) {
            throw new StorageException("reading " + file + " failed: " + e + "; check the disk", e);
        }
        List<NodeRecord> records = new ArrayList<>();
        for (SnapshotPiece piece = decoder.next(); piece != null; piece = decoder.next()) {
            if (piece instanceof SnapshotPiece.Nodes nodes) {
                records.addAll(nodes.nodes());
            }
        }
        if (records.size() != extent.count + 1) {
            throw new StorageException(file + " has changed since it was written; check the disk");
        }
        return new SnapshotPiece.Nodes(records.subList(1, records.size()));
    }

    private ByteBuffer readAt(long offset, int length) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(length);
        while (buffer.hasRemaining()) {
            if (channel.read(buffer, offset + buffer.position()) < 0) {
                throw new EOFException(file.toString());
            }
        }
        return buffer.flip();
    }

    /** Deletes the file. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            // The outcome of the restore does not depend on this, and the next start deletes the file.
        }
    }

    private static long hash(String path) {
        long hash = ODD_MULTIPLIER;
        for (int i = 0; i < path.length(); i++) {
            hash = (hash ^ path.charAt(i)) * ODD_MULTIPLIER;
            hash ^= hash >>> Integer.SIZE;
        }
        return hash;
    }
}
