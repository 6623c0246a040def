package io.matriarch.core.request.connection;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.SessionWriter;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the host which client is behind a session, because the transaction log holds only session ids. A connection is reported with
 * its first write and with the first write after it has authenticated again. Sessions that only read cost nothing.
 */
public final class WriterReports {
    /** A connection that keeps writing is reported again after this time, because the host's bounded record may have dropped it. */
    private static final long REPEAT_NANOS = 60_000_000_000L;

    private final boolean isEnabled;
    private final AccessControl access;
    private final Database database;
    private final EffectSink out;

    /** The identities and the time of the last report for one connection. */
    static final class LastReport {
        private @Nullable List<Id> identities;
        private long nanos;
    }

    public WriterReports(boolean isEnabled, AccessControl access, Database database, EffectSink out) {
        this.isEnabled = isEnabled;
        this.access = access;
        this.database = database;
        this.out = out;
    }

    /** Handles a write that is about to be forwarded to the leader. */
    @SuppressWarnings("ReferenceEquality") // authentication replaces the list
    public void forwarded(QueuedRequest write) {
        if (!isEnabled) {
            return;
        }
        ClientConnection link = write.link();
        LastReport last = link.writerReport();
        boolean isRepeat = last.identities == write.identities();
        // A session that closes before it has written has no ephemeral znodes to delete.
        boolean isReader = write.opcode() == OpCode.CLOSE_SESSION && last.identities == null;
        if (isReader || (isRepeat && write.receivedNanos() - last.nanos < REPEAT_NANOS)) {
            return;
        }
        out.emit(new Effect.RecordWriter(new SessionWriter(
                link.sessionId(),
                link.address(),
                access.shown(write.identities()),
                database.tree().lastApplied(),
                write.xid(),
                isRepeat,
                last.nanos)));
        last.identities = write.identities();
        last.nanos = write.receivedNanos();
    }
}
