package io.matriarch.core.port;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An input to the core. {@code Peer.step} processes one event at a time and is the only entry point. */
public sealed interface Event {

    /** Calls the handler method for this type of event. */
    void deliverTo(Handler handler);

    /** Time has passed, and the core's deadline may have been reached. */
    record TimePassed() implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    // --- election port -------------------------------------------------------------------------------------------

    /** A notification arrived on an election connection. */
    record NotificationReceived(ServerId from, Notification notification) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** An election connection to {@code peer} was established. */
    record ElectionLinkUp(ServerId peer) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The election connection to {@code peer} was closed. */
    record ElectionLinkDown(ServerId peer) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A connection to the election port of {@code peer} was refused, so no process is listening there (ELECTION-F2). */
    record PeerRefused(ServerId peer) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * A datagram of a UDP election algorithm arrived.
     *
     * @param address the source address, for a reply; opaque to the core
     * @param from the member that is configured with exactly this address and port; null if there is none
     */
    record DatagramReceived(String address, @Nullable ServerId from, Bytes body) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    // --- quorum port ---------------------------------------------------------------------------------------------

    /**
     * A connection requested by {@link Effect.ConnectToLeader} or {@link Effect.ConnectToObserverMaster} was established. A failure is
     * reported as {@link LinkDown}.
     */
    record LeaderLinkUp(LinkId link) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A learner connected to the quorum port. */
    record LearnerLinkUp(LinkId link, String address) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** An observer connected to the observer master port. */
    record ObserverLinkUp(LinkId link, String address) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    record PacketReceived(LinkId link, QuorumPacket packet) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** Bytes of an incomplete packet are arriving slowly on a quorum connection. The host limits the event's rate. */
    record PacketArriving(LinkId link) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * The host checked whether it can listen on the quorum port, or failed to perform {@link Effect.ListenForLearners}.
     *
     * @param problem the cause and the fix; null if the port is available
     */
    record QuorumPortChecked(@Nullable String problem) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * The machine at the other end of {@code link} responded to a probe ({@link Effect.ProbeHost}).
     *
     * @param isRefused whether it refused the connection, so that no process is listening on the port
     */
    record HostResponded(LinkId link, boolean isRefused) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The next chunk of the snapshot that follows a SNAP packet. */
    record SnapshotPieceReceived(LinkId link, SnapshotPiece piece) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The connection has written its pending data and can accept more. */
    record LinkWritable(LinkId link) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A connection of any kind was closed or could not be opened. This is the last event for {@code link}. */
    record LinkDown(LinkId link, String reason) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    // --- client port ---------------------------------------------------------------------------------------------

    /** An event from or about a single client. */
    sealed interface OfClient extends Event {
        @Override
        default void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * A client connected.
     *
     * @param address its IP address, without the port
     * @param identities the identities established before its first byte, for example by a TLS certificate
     * @param issuedSeconds the Unix time at which the validity of its certificate starts, or {@link IsolationPolicy#NOT_ISSUED}
     */
    record ClientLinkUp(LinkId link, String address, List<Id> identities, long issuedSeconds) implements OfClient {
        /** Copies the list. */
        public ClientLinkUp {
            identities = List.copyOf(identities);
        }

        /** A client without a certificate. */
        public ClientLinkUp(LinkId link, String address, List<Id> identities) {
            this(link, address, identities, IsolationPolicy.NOT_ISSUED);
        }

        /** A client without identities. */
        public ClientLinkUp(LinkId link, String address) {
            this(link, address, List.of());
        }
    }

    /** A frame from a client, without its length prefix. The first is a ConnectRequest, and the rest are requests. */
    record ClientFrame(LinkId link, Bytes frame) implements OfClient {}

    /**
     * The result of {@link Effect.JudgeProof}.
     *
     * @param isAccepted whether this exchange succeeded; a scheme may need several
     * @param answer the token to return to the client; null if there is none
     * @param gained the client's identities, once they are established
     */
    record ProofJudged(
            LinkId link, boolean isAccepted, @Nullable Bytes answer, List<Id> gained) implements OfClient {
        /** Copies the list. */
        public ProofJudged {
            gained = List.copyOf(gained);
        }
    }

    /** The host closes this connection because of a limit. LinkDown follows. The session ends if its client could miss an event. */
    record ClientEvicted(LinkId link) implements OfClient {}

    /**
     * The next request is incomplete, or exceeds {@code Peer.requestCreditBytes()}. The host reads no more until {@link
     * Effect.AdmitRequest}. It then repeats this event as parts arrive, and ends with the {@link ClientFrame}.
     */
    record RequestArriving(LinkId link, RequestSize size, int receivedBytes) implements OfClient {}

    /** The socket of this connection has accepted no output for {@code millis}. Repeated every second while that lasts. */
    record ClientStalled(LinkId link, long millis) implements OfClient {}

    /** An operator requests closing this session, whichever server its client is connected to. */
    record SessionEndRequested(long sessionId) implements OfClient {}

    /** A test cuts this session's client off from this server until the session ends. */
    record SessionBlocked(long sessionId) implements OfClient {}

    // --- storage -------------------------------------------------------------------------------------------------

    /** Every storage effect with a ticket up to and including this one is durable. */
    record Stored(long ticket) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** An fsync has completed, perhaps in the middle of an effect that needs several. Says nothing about what is durable. */
    record DiskProgressed() implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** Another {@link Effect.WriteSnapshot} of this snapshot has completed, and the next may be emitted. */
    record SnapshotPieceWritten(long snapshotId) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A snapshot of this server's tree is complete and durable ({@link Effect.FinishSnapshot}). */
    record SnapshotFinished(long snapshotId, Zxid zxid) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * A batch of log entries ({@link Effect.ReadLog}).
     *
     * @param entries the next entries, contiguous with the previous batch; may be empty
     * @param progress whether more entries follow
     */
    record LogRead(long readId, List<LogEntry> entries, Progress progress) implements Event {
        /** The state of the read. */
        public enum Progress {
            /** More entries are available and must be requested. */
            MORE,
            /** The range has been read completely. */
            DONE,
            /** The log is not known to contain the range without gaps, or the range is too large. */
            UNAVAILABLE
        }

        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** The database was rebuilt from disk ({@link Effect.ReloadDatabase}). */
    record Reloaded(Recovered recovered) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A step of the repair protocol (DISK-12). */
    sealed interface OfRepair extends Event {
        @Override
        default void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A repair message arrived on an election connection. */
    record RepairReceived(ServerId from, RepairMessage message) implements OfRepair {}

    /** The result of {@link Effect.ReadForRepair}. */
    record RepairRead(ServerId peer, RepairMessage.Response response) implements OfRepair {}

    /**
     * The result of {@link Effect.ApplyRepair}.
     *
     * @param remaining the damage to repair next, unchanged if the response was of no use; null if the log is complete
     */
    record RepairApplied(ServerId peer, @Nullable Damage remaining) implements OfRepair {}

    /** A write, fsync or read failed, and the server halts. {@code what} names the file and the cause. */
    record StorageFailed(String what) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    // --- operator ------------------------------------------------------------------------------------------------

    /** The oracle's response ({@link Effect.AskOracle}). An oracle that cannot be read counts as no. */
    record OracleAnswered(boolean isYes) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * An operator requests a leadership transfer. The core emits exactly one TransferAnswered with this {@code ticket}.
     *
     * @param server the target; null for the most suitable server
     */
    record TransferRequested(long ticket, @Nullable ServerId server) implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** An operator requests a snapshot that is at least as recent as this event. It starts once the server is serving. */
    record SnapshotRequested() implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * An operator requests restoring {@code tree}, of which the core takes ownership. Only a leader accepts the request. The result is
     * traced as {@link TraceEvent.DatabaseRestored} or {@link TraceEvent.DatabaseNotRestored}.
     *
     * @param waitsForLeases whether new sessions wait until the leases of the former sessions have run out
     */
    record RestoreRequested(
            DataTree tree, boolean waitsForLeases, @Nullable StoredZnodes rest) implements Event {
        /** Requests a restore whose znodes are all in {@code tree}. */
        public RestoreRequested(DataTree tree, boolean waitsForLeases) {
            this(tree, waitsForLeases, null);
        }

        /** Requests a restore that waits for leases. */
        public RestoreRequested(DataTree tree) {
            this(tree, true);
        }

        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * An operator requests a graceful stop. Connections close and nothing more is acknowledged, but sessions stay alive. A leader first
     * transfers leadership if it can. A second request stops the server immediately.
     */
    record StopRequested() implements Event {
        @Override
        public void deliverTo(Handler handler) {
            handler.on(this);
        }
    }

    /** A visitor with one method per type of event, so that a new type does not compile until every handler handles it. */
    interface Handler {
        void on(TimePassed event);

        void on(NotificationReceived event);

        void on(ElectionLinkUp event);

        void on(ElectionLinkDown event);

        void on(PeerRefused event);

        void on(DatagramReceived event);

        void on(LeaderLinkUp event);

        void on(LearnerLinkUp event);

        void on(ObserverLinkUp event);

        void on(PacketReceived event);

        void on(PacketArriving event);

        void on(QuorumPortChecked event);

        void on(HostResponded event);

        void on(SnapshotPieceReceived event);

        void on(LinkWritable event);

        void on(LinkDown event);

        void on(OfClient event);

        void on(Stored event);

        void on(DiskProgressed event);

        void on(SnapshotPieceWritten event);

        void on(SnapshotFinished event);

        void on(LogRead event);

        void on(Reloaded event);

        void on(OfRepair event);

        void on(StorageFailed event);

        void on(OracleAnswered event);

        void on(TransferRequested event);

        void on(SnapshotRequested event);

        void on(RestoreRequested event);

        void on(StopRequested event);
    }
}
