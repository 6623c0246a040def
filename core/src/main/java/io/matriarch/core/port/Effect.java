package io.matriarch.core.port;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.KeeperMembers;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** An action that the core requests from its host. The host must start effects in the order in which they are emitted. */
public sealed interface Effect {

    /** Calls the handler method for this type of effect. */
    void performOn(Handler handler);

    // --- election port -------------------------------------------------------------------------------------------

    /**
     * Sends {@code notification} to {@code to}, connecting first if necessary. Delivery is not guaranteed, and a newer notification
     * replaces an undelivered one for the same peer.
     */
    record SendNotification(ServerId to, Notification notification) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Sends a datagram from this server's configured address to that of {@code to}. It may be lost or duplicated. */
    record SendDatagram(ServerId to, Bytes body) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Sends a datagram to the source address of an {@link Event.DatagramReceived}. */
    record AnswerDatagram(String address, Bytes body) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Sends a repair message over the election connection to {@code to}. It is dropped if there is no connection. */
    record SendRepair(ServerId to, RepairMessage message) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    // --- quorum port ---------------------------------------------------------------------------------------------

    /** Starts accepting learners on the quorum port ({@link Event.LearnerLinkUp}). */
    record ListenForLearners() implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Stops listening on the quorum port. Accepted connections are closed by separate effects. */
    record StopListening() implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Connects to the quorum port of {@code leader}. The host reports LeaderLinkUp or LinkDown for {@code link}. */
    record ConnectToLeader(LinkId link, ServerId leader) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Starts accepting observers on the observer master port ({@link Event.ObserverLinkUp}). */
    record ListenForObservers() implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Stops listening on the observer master port. Accepted connections are closed by separate effects. */
    record StopListeningForObservers() implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Connects to the observer master port of the follower {@code master}. The host reports LeaderLinkUp or LinkDown. */
    record ConnectToObserverMaster(LinkId link, ServerId master) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Probes the machine at the other end of the outgoing connection {@code link}, by opening a second connection to the same port and
     * closing it immediately. The host reports MachineAnswered if the machine responds, and nothing otherwise (ZAB-R29).
     */
    record ProbeHost(LinkId link) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    record SendPacket(LinkId link, QuorumPacket packet) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Sends a chunk of the snapshot that follows a SNAP packet. The host reports LinkWritable once the chunk is written. */
    record SendSnapshotPiece(LinkId link, SnapshotPiece piece) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Requests a LinkWritable event once all data sent so far on this peer or client connection is written. */
    record AwaitWritable(LinkId link) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Closes a connection of any kind. No LinkDown follows.
     *
     * @param discardsOutput whether the host must free the output that a client has not read, instead of sending it first
     */
    record CloseLink(LinkId link, String reason, boolean discardsOutput) implements Effect {
        /** Closes the connection after the data already sent. */
        public CloseLink(LinkId link, String reason) {
            this(link, reason, false);
        }

        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    // --- client port ---------------------------------------------------------------------------------------------

    record SendConnectResponse(LinkId link, ConnectResponse response) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Sends a response, or a watch notification (a Reply with xid -1). */
    record SendReply(LinkId link, Reply reply) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Stops reading from this client until {@link ResumeReads}. Frames that were already read may still be delivered. */
    record PauseReads(LinkId link) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    record ResumeReads(LinkId link) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Lets the host read the request of {@link Event.RequestArriving}. */
    record AdmitRequest(LinkId link) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Adds a client to the host's session record. Emitted only if writer reports are enabled. */
    record RecordWriter(SessionWriter writer) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Writes a record to the audit log. Emitted only if auditing is enabled. */
    record Audit(AuditedChange change) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * Verifies a client's credentials. The host reports {@link Event.ProofJudged}. If the scheme needs several exchanges, the next one
     * starts only after that event.
     *
     * @param scheme an authentication scheme that the host supports
     * @param proof the credentials or token; null if the client sent none
     */
    record JudgeProof(LinkId link, String scheme, @Nullable Bytes proof) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    // --- operator ------------------------------------------------------------------------------------------------

    /**
     * Reports the result of a TransferRequested event.
     *
     * @param isDone whether, as far as this server can tell, leadership has passed to the target
     * @param text a human-readable description of the result
     */
    record TransferAnswered(long ticket, boolean isDone, String text) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Asks the oracle whether this server, one of two, may continue alone. The host always reports OracleAnswered. */
    record AskOracle() implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    // --- storage: the ordered write queue ------------------------------------------------------------------------

    /** An effect that the host passes to its storage. */
    sealed interface ToStorage extends Effect {
        @Override
        default void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /**
     * A write that acknowledgments depend on. The host performs these writes in order, may batch their fsyncs, and reports {@link
     * Event.Stored}.
     */
    sealed interface StorageEffect extends ToStorage {
        /** The sequence number of the write. Tickets are consecutive and start at 1 in each process. */
        long ticket();
    }

    /** Appends {@code entry}. {@code verified} is an earlier transaction whose digest matched the tree, or {@link Zxid#NONE}. */
    record Append(long ticket, LogEntry entry, Zxid verified) implements StorageEffect {
        public Append(long ticket, LogEntry entry) {
            this(ticket, entry, Zxid.NONE);
        }
    }

    /** Removes all log records after {@code to}, and invalidates snapshots that may contain later transactions (DISK-R9). */
    record Truncate(long ticket, Zxid to) implements StorageEffect {}

    record StoreAcceptedEpoch(long ticket, long epoch) implements StorageEffect {}

    record StoreCurrentEpoch(long ticket, long epoch) implements StorageEffect {}

    /**
     * Makes the completely written snapshot {@code snapshotId} the base of the database at {@code zxid}. Storage fsyncs and renames it, and
     * ensures that no older log record is replayed on top of it (DISK-R16). It always keeps a copy of the replaced history (DISK-R23).
     *
     * @param isConflicting whether that history is known to differ from the snapshot, so that the operator is warned
     */
    record InstallSnapshot(long ticket, long snapshotId, Zxid zxid, boolean isConflicting) implements StorageEffect {
        /** Replaces a history that is not known to conflict. */
        public InstallSnapshot(long ticket, long snapshotId, Zxid zxid) {
            this(ticket, snapshotId, zxid, false);
        }
    }

    /** Makes the next append start a new log file. */
    record RollLog(long ticket) implements StorageEffect {}

    /** Stores the last known support of each server for Keeper's operations (KEEPER-6). */
    record StoreKeeperMembers(long ticket, KeeperMembers members) implements StorageEffect {}

    /** Stores or removes the ensemble's secret for session passwords (ZAB-23). */
    record StoreSessionSecret(long ticket, EnsembleSecret secret) implements StorageEffect {}

    /** Stores the ID of the ensemble that the history belongs to (ZAB-20). */
    record StoreEnsembleId(long ticket, EnsembleId ensemble) implements StorageEffect {}

    /** Stores or removes the mark of a history that no other server has (ZAB-20). */
    record StoreStandaloneMark(long ticket, HistoryOrigin.StandaloneMark mark) implements StorageEffect {}

    /** Stores the identity of the data directory and the provenance of its history (ZAB-21). */
    record StoreAdmissions(long ticket, HistoryOrigin.DirectoryRecord record) implements StorageEffect {}

    /** Removes the history, its ensemble ID and currentEpoch, so that the next reload finds a new database (ZAB-20). */
    record DiscardHistory(long ticket, boolean hadZnodes) implements StorageEffect {}

    /**
     * Stores the committed and the last proposed configuration (ZAB-14). The host also applies them immediately: it connects to the members
     * of both, and prefers the addresses in {@code lastSeen}.
     *
     * @param lastSeen equal to or newer than {@code committed}
     */
    record StoreConfiguration(long ticket, Configuration committed, Configuration lastSeen) implements StorageEffect {}

    // --- storage: operations without a ticket --------------------------------------------------------------------

    /**
     * Writes the next chunk of a snapshot to a temporary file, which the first chunk creates. The host reports SnapshotPieceWritten. No
     * acknowledgment depends on this write.
     *
     * @param isIncoming whether the snapshot comes from another server, so that this server logs nothing meanwhile
     */
    record WriteSnapshot(long snapshotId, Zxid zxid, SnapshotPiece piece, boolean isIncoming) implements ToStorage {
        /** Writes a chunk of a snapshot that shares the disk with the log. */
        public WriteSnapshot(long snapshotId, Zxid zxid, SnapshotPiece piece) {
            this(snapshotId, zxid, piece, false);
        }
    }

    /** Fsyncs and renames a complete snapshot of this server's tree at {@code zxid}. The host reports SnapshotFinished. */
    record FinishSnapshot(long snapshotId, Zxid zxid) implements ToStorage {}

    /** Discards an incomplete snapshot. */
    record AbandonSnapshot(long snapshotId) implements ToStorage {}

    /**
     * Reads the next batch of log entries in the range ({@code after}, {@code upTo}]. The host reports {@link Event.LogRead}. The first
     * effect with a given {@code readId} starts the read, and later ones continue it until it is complete or canceled by {@link
     * EndLogRead}.
     *
     * @param sizeFactor the read is UNAVAILABLE if the range exceeds this multiple of the latest snapshot's size; 0 for no limit
     */
    record ReadLog(long readId, Zxid after, Zxid upTo, double sizeFactor) implements ToStorage {}

    /** Cancels a log read. A result that is already in flight may still arrive. */
    record EndLogRead(long readId) implements ToStorage {}

    /** Recovers the database from disk again, after all queued writes. The host reports Reloaded. */
    record ReloadDatabase() implements ToStorage {}

    /** Like {@link WriteSnapshot}, for the piece {@code index} of {@code znodes}. */
    record CopyZnodes(long snapshotId, Zxid zxid, StoredZnodes znodes, int index) implements ToStorage {}

    /** Reads the records that {@code peer} requests. The host reports {@link Event.RepairRead}. */
    record ReadForRepair(ServerId peer, RepairMessage.Request request) implements ToStorage {}

    /** Repairs the log with a peer's response. The host reports {@link Event.RepairApplied}. */
    record ApplyRepair(ServerId peer, RepairMessage.Response response) implements ToStorage {}

    // --- other ---------------------------------------------------------------------------------------------------

    record Trace(TraceEvent event) implements Effect {
        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** Stops the server. {@code reason} gives the problem, its location and the fix. No effect follows. */
    record Halt(String reason, boolean isClean, boolean isOfDamage) implements Effect {
        /** A halt for any reason other than unrepairable damage. */
        public Halt(String reason, boolean isClean) {
            this(reason, isClean, false);
        }

        @Override
        public void performOn(Handler handler) {
            handler.on(this);
        }
    }

    /** A visitor with one method per type of effect, so that a new type does not compile until every host handles it. */
    interface Handler {
        void on(SendNotification effect);

        void on(SendDatagram effect);

        void on(SendRepair effect);

        void on(AnswerDatagram effect);

        void on(ListenForLearners effect);

        void on(StopListening effect);

        void on(ConnectToLeader effect);

        void on(ListenForObservers effect);

        void on(StopListeningForObservers effect);

        void on(ConnectToObserverMaster effect);

        void on(ProbeHost effect);

        void on(SendPacket effect);

        void on(SendSnapshotPiece effect);

        void on(AwaitWritable effect);

        void on(CloseLink effect);

        void on(SendConnectResponse effect);

        void on(SendReply effect);

        void on(PauseReads effect);

        void on(ResumeReads effect);

        void on(AdmitRequest effect);

        void on(Audit effect);

        void on(RecordWriter effect);

        void on(JudgeProof effect);

        void on(ToStorage effect);

        void on(TransferAnswered effect);

        void on(AskOracle effect);

        void on(Trace effect);

        void on(Halt effect);
    }
}
