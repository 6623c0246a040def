package io.matriarch.core.zab.role;

import io.matriarch.core.port.LinkId;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.QuorumPacket;

/** Handles the events of quorum connections. The main implementations are the leader, the learner and the observer master. */
public interface LinkOwner {
    /** Ignores events that were in flight when their connection was closed. */
    LinkOwner NOBODY = new LinkOwner() {};

    default void received(LinkId link, QuorumPacket packet) {}

    /** Called repeatedly while an incomplete packet is arriving slowly. */
    default void packetArriving(LinkId link) {}

    /** Handles the next chunk of the snapshot that follows a SNAP packet. */
    default void snapshotPieceReceived(LinkId link, SnapshotPiece piece) {}

    /** Handles a probe response. {@code isRefused} means that the machine is up but no process is listening. */
    default void machineAnswered(LinkId link, boolean isRefused) {}

    /** Called when the connection has written its pending data. */
    default void linkWritable(LinkId link) {}

    /** Called when the connection was closed or could not be opened. */
    default void linkDown(LinkId link, String reason) {}
}
