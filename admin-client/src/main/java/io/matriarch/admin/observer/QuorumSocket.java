package io.matriarch.admin.observer;

import io.matriarch.admin.connection.Network;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.QuorumPacket;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** The learner side of a connection to a quorum port. Carries packets and at most one snapshot (ZAB-3, ZAB-9). Only one thread may read. */
final class QuorumSocket implements Closeable {
    private static final int CHUNK_BYTES = 1 << 16;
    private static final int MAX_IDS = 4096;

    private final Socket socket;
    private final Socket plain;
    private final Input bytes;
    private final DataInputStream in;
    private final OutputStream out;

    /** A buffered stream that can report its buffered bytes without a system call. */
    private static final class Input extends BufferedInputStream {
        Input(InputStream source) {
            super(source, CHUNK_BYTES);
        }

        boolean hasBuffered() {
            return pos < count;
        }
    }

    /** {@code plain} is the TCP socket below {@code socket}, or the same socket without TLS. */
    QuorumSocket(Socket socket, Socket plain) throws IOException {
        this.plain = plain;
        this.socket = socket;
        this.bytes = new Input(socket.getInputStream());
        this.in = new DataInputStream(bytes);
        this.out = socket.getOutputStream();
    }

    /** Sends and flushes one packet. Thread-safe. */
    void send(QuorumPacket packet) throws IOException {
        byte[] frame = packet.encode().toByteArray();
        synchronized (out) {
            out.write(frame);
            out.flush();
        }
    }

    /**
     * Reads the next packet.
     *
     * @throws MalformedException if the bytes are not a valid packet
     */
    QuorumPacket read() throws IOException {
        int type = in.readInt();
        long zxid = in.readLong();
        int length = in.readInt();
        Bytes data = length < 0 ? null : Bytes.wrap(readExactly(length));
        int ids = in.readInt();
        if (ids > MAX_IDS) {
            throw new MalformedException("a packet with " + ids + " ids");
        }
        for (int i = 0; i < 2 * ids; i++) {
            readExactly(Math.max(0, in.readInt()));
        }
        return QuorumPacket.of(type, zxid, data);
    }

    /**
     * Reads the snapshot that follows a SNAP packet.
     *
     * @param soFar receives the number of znodes read so far
     */
    DataTree readSnapshot(Zxid label, LongConsumer soFar) throws IOException {
        SnapshotDecoder decoder = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, Network.MAX_LENGTH_BYTES);
        DataTree.Loader loader = new DataTree.Loader();
        byte[] chunk = new byte[CHUNK_BYTES];
        long nodes = 0;
        int count = 0;
        while (!decoder.isDone()) {
            bytes.mark(CHUNK_BYTES);
            count = bytes.read(chunk, 0, chunk.length);
            if (count < 0) {
                throw new EOFException("the snapshot is truncated after " + nodes + " znodes");
            }
            decoder.feed(Bytes.wrap(Arrays.copyOf(chunk, count)));
            for (SnapshotPiece piece = decoder.next(); piece != null; piece = decoder.next()) {
                loader.accept(piece);
                if (piece instanceof SnapshotPiece.Nodes some) {
                    nodes += some.nodes().size();
                    soFar.accept(nodes);
                }
            }
        }
        bytes.reset();
        bytes.skipNBytes((long) count - decoder.rest().length());
        return loader.finish(label);
    }

    void setReadTimeout(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /** Returns whether unread bytes have arrived. */
    boolean hasInput() throws IOException {
        return bytes.hasBuffered()
                || bytes.available() > 0
                || plain.getInputStream().available() > 0;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** Allocates memory only as bytes arrive, so that a bogus length cannot cause a large allocation. */
    private byte[] readExactly(int length) throws IOException {
        if (length > Network.MAX_LENGTH_BYTES) {
            throw new MalformedException(
                    "a packet of " + length + " bytes exceeds the limit of " + Network.MAX_LENGTH_BYTES);
        }
        byte[] read = in.readNBytes(length);
        if (read.length < length) {
            throw new EOFException("the packet is truncated");
        }
        return read;
    }
}
