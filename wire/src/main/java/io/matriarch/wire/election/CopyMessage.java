package io.matriarch.wire.election;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.EnsembleSecret;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message with which a voter that may not vote copies another voter's history, on the election port (ZAB-21). A request is sent only to a
 * server whose {@link HistoryClaim} says that it gives copies. Each request has one response.
 *
 * <pre>
 * "MCPY" int | kind int | id long, and then:
 * 0 request: first boolean
 * 1 piece:   index int | if 0: header | count int | count buffers of the snapshot | count int | count transactions
 *            | if 0, and the sender has one: session secret string (ZAB-23)
 * 2 refusal: nothing
 * header:    currentEpoch long | snapshot zxid long | last logged long | tree bytes long | provenance | configuration string
 * </pre>
 */
public sealed interface CopyMessage extends RepairMessage {
    int MAGIC = 0x4D435059;

    /** The number of requests that may be in flight. A host may drop the responses to more. */
    int WINDOW = 8;

    /** The requester's number for one attempt. */
    long id();

    /** Starts a copy, or requests its next piece. */
    record Request(long id, boolean isFirst) implements CopyMessage {
        static final int KIND = 0;

        @Override
        public void encode(JuteWriter out) {
            start(KIND, id, out);
            out.writeBoolean(isFirst);
        }
    }

    /**
     * The next part of the history.
     *
     * @param index counts the pieces of one attempt, from 0
     * @param header null except in the first piece
     * @param snapshot the next pieces of the snapshot, which are encoded as after SNAP (ZAB-9)
     * @param records the next transactions after the snapshot
     */
    record Piece(long id, int index, @Nullable Header header, List<SnapshotPiece> snapshot, List<Bytes> records)
            implements CopyMessage {
        static final int KIND = 1;

        @Override
        public boolean isResponse() {
            return true;
        }

        @Override
        public void encode(JuteWriter out) {
            start(KIND, id, out);
            out.writeInt(index);
            if (header != null) {
                header.encode(out);
            }
            out.writeInt(snapshot.size());
            for (SnapshotPiece piece : snapshot) {
                out.writeInt(Math.toIntExact(SnapshotEncoder.sizeForWire(piece)));
                SnapshotEncoder.encodeForWire(piece, out);
            }
            RecordList.encode(records, out);
            if (header != null && header.secret.hasValue()) {
                out.writeString(header.secret.text());
            }
        }
    }

    /** The response of a server that cannot start or continue the copy. */
    record Refusal(long id) implements CopyMessage {
        static final int KIND = 2;

        @Override
        public boolean isResponse() {
            return true;
        }

        @Override
        public void encode(JuteWriter out) {
            start(KIND, id, out);
        }
    }

    /**
     * The sender's history at the start of the copy.
     *
     * @param treeBytes the heap that the sender's tree takes
     * @param configuration the text of the sender's last seen configuration
     */
    record Header(
            long currentEpoch,
            Zxid snapshotZxid,
            Zxid lastLogged,
            long treeBytes,
            Provenance provenance,
            String configuration,
            EnsembleSecret secret) {
        Header with(EnsembleSecret other) {
            return new Header(currentEpoch, snapshotZxid, lastLogged, treeBytes, provenance, configuration, other);
        }

        private void encode(JuteWriter out) {
            out.writeLong(currentEpoch);
            out.writeLong(snapshotZxid.value());
            out.writeLong(lastLogged.value());
            out.writeLong(treeBytes);
            provenance.encode(out);
            out.writeString(configuration);
        }

        static Header decode(JuteReader in) {
            return new Header(
                    in.readLong(),
                    new Zxid(in.readLong()),
                    new Zxid(in.readLong()),
                    in.readLong(),
                    Provenance.decode(in),
                    in.readString("configuration"),
                    EnsembleSecret.NONE);
        }
    }

    private static void start(int kind, long id, JuteWriter out) {
        out.writeInt(MAGIC);
        out.writeInt(kind);
        out.writeLong(id);
    }
}
