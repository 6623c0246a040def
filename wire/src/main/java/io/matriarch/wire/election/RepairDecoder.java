package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the repair messages of one connection. The pieces of a provisional copy carry one snapshot stream, as after SNAP (ZAB-9). A
 * message retains no part of its frame, so the caller can reuse its buffer.
 */
public final class RepairDecoder {
    private @Nullable Copy copy;

    /** The copy that this server has requested last. */
    private static final class Copy {
        final long id;
        final SnapshotDecoder snapshot = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, LogFormat.MAX_PAYLOAD_BYTES);
        int pieces;

        Copy(long id) {
            this.id = id;
        }
    }

    /** Notes a message that this server sends. Only a requested snapshot is decoded, because decoding takes memory. */
    public void sent(RepairMessage message) {
        if (message instanceof CopyMessage.Request request && request.isFirst()) {
            copy = new Copy(request.id());
        }
    }

    /**
     * Decodes a frame for which {@link RepairMessage#isOne} holds. A piece that does not continue the requested copy becomes a refusal.
     *
     * @throws MalformedException if the frame is incomplete or invalid
     */
    public RepairMessage decode(Bytes body) {
        JuteReader in = new JuteReader(body);
        int magic = in.readInt();
        if (magic == CopyMessage.MAGIC) {
            return decodeCopy(in);
        }
        Zxid before = new Zxid(in.readLong());
        Zxid other = new Zxid(in.readLong());
        return magic == RepairMessage.REQUEST_MAGIC
                ? new RepairMessage.Request(before, other)
                : new RepairMessage.Response(before, other, copyRecords(in));
    }

    private CopyMessage decodeCopy(JuteReader in) {
        int kind = in.readInt();
        long id = in.readLong();
        return switch (kind) {
            case CopyMessage.Request.KIND -> new CopyMessage.Request(id, in.readBoolean());
            case CopyMessage.Piece.KIND -> decodePiece(id, in);
            case CopyMessage.Refusal.KIND -> new CopyMessage.Refusal(id);
            default -> throw new MalformedException("copy message of unknown kind " + kind);
        };
    }

    private CopyMessage decodePiece(long id, JuteReader in) {
        int index = in.readInt();
        if (copy == null || copy.id != id || copy.pieces != index) {
            return new CopyMessage.Refusal(id);
        }
        copy.pieces++;
        CopyMessage.Header header = index == 0 ? CopyMessage.Header.decode(in) : null;
        List<SnapshotPiece> snapshot = new ArrayList<>();
        for (Bytes chunk : RecordList.decode(in)) {
            copy.snapshot.decode(chunk, snapshot::add);
        }
        List<Bytes> records = copyRecords(in);
        if (header != null && in.remaining() > 0) {
            header = header.with(EnsembleSecret.decode(in.readBuffer()));
        }
        return new CopyMessage.Piece(id, index, header, snapshot, records);
    }

    private static List<Bytes> copyRecords(JuteReader in) {
        List<Bytes> records = RecordList.decode(in);
        records.replaceAll(record -> Bytes.wrap(record.toByteArray()));
        return records;
    }
}
