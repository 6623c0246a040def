package io.matriarch.core.request.connection;

import io.matriarch.core.database.OverloadLog;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.acl.ClientIdentities;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.table.LongTable;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Id;
import io.matriarch.wire.text.Hex;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tracks the client connections of one server by id and by session, and closes them. */
public final class ClientConnections {

    private final WatchTable watches;
    private final OrphanedWrites orphans;
    private final RequestAdmission admission;
    private final SendWindow window;
    private final EffectSink out;
    private final RefusalLog refusals;
    private final SessionLog sessionLog;
    private final LongTable<ClientConnection> links = new LongTable<>();
    private final LongTable<ClientConnection> bySession = new LongTable<>();

    private final WatchClaims claims = new WatchClaims();

    private List<Id> lastIdentities = List.of();
    private long identityBytes;

    public ClientConnections(
            WatchTable watches,
            OrphanedWrites orphans,
            RequestAdmission admission,
            SendWindow window,
            OverloadLog overload,
            EffectSink out) {
        this.watches = watches;
        this.orphans = orphans;
        this.admission = admission;
        this.window = window;
        this.out = out;
        this.refusals = new RefusalLog(overload, out);
        this.sessionLog = new SessionLog(out);
    }

    public ClientConnection add(Now now, Event.ClientLinkUp client, boolean hasLinearizableReads) {
        ClientConnection link = new ClientConnection(now, client, admission.backlog(), hasLinearizableReads);
        link.identities().deduplicate(lastIdentities);
        lastIdentities = link.identities().list();
        links.putLong(link.id().value(), link);
        window.memory().setConnections(links.size());
        return link;
    }

    public @Nullable ClientConnection get(LinkId id) {
        return links.get(id.value());
    }

    boolean isEmpty() {
        return links.size() == 0;
    }

    /** Returns a view of all connections. */
    public Collection<ClientConnection> all() {
        return Collections.unmodifiableCollection(links.values());
    }

    /** Returns a copy of all connections, for a caller that closes some while iterating. */
    public List<ClientConnection> copy() {
        return List.copyOf(links.values());
    }

    /** Returns the connection of the session, or null if the session is not connected to this server. */
    public @Nullable ClientConnection of(long sessionId) {
        return bySession.get(sessionId);
    }

    /** Registers {@code link} as the connection of its session. */
    void established(ClientConnection link) {
        bySession.putLong(link.sessionId(), link);
        sessionLog.forget(link.sessionId());
    }

    public RequestAdmission admission() {
        return admission;
    }

    public SessionLog sessionLog() {
        return sessionLog;
    }

    public RefusalLog refusals() {
        return refusals;
    }

    /** Unregisters a session that has ended. Returns its connection, which stays open. */
    public @Nullable ClientConnection release(long sessionId) {
        claims.ended(sessionId);
        return bySession.remove(sessionId);
    }

    public WatchClaims claims() {
        return claims;
    }

    /** The heap use of the watches and identities of a connection. */
    long stateBytes(ClientConnection link) {
        return watches.heapBytes(link.id()) + link.identities().heapBytes();
    }

    /** Records the current claim of the session of {@code link}, if it has one. */
    void noteClaim(ClientConnection link) {
        if (bySession.get(link.sessionId()) == link) {
            claims.note(link, stateBytes(link));
        }
    }

    /** Adds identities to a connection. Returns false and closes it if it would have too many. */
    boolean addIdentities(Now now, ClientConnection link, List<Id> gained) {
        long bytesBefore = link.identities().heapBytes();
        if (!link.identities().add(gained)) {
            refuse(now, link, Cause.IDENTITIES, "its identities exceed " + ClientIdentities.MAX_BYTES + " bytes");
            return false;
        }
        identityBytes += link.identities().heapBytes() - bytesBefore;
        return true;
    }

    /** The estimated heap use of the identities of all connections. */
    long identityBytes() {
        return identityBytes;
    }

    /** Sends the queued replies and then closes the connection. */
    public void close(ClientConnection link, String reason) {
        if (link.isOpen()) {
            window.flush(link.output());
            remove(link, reason);
            out.emit(new Effect.CloseLink(link.id(), reason, link.output().isEvicted()));
        }
    }

    /** Like {@link #close}, and logs the reason. */
    public void refuse(Now now, ClientConnection link, Cause cause, String reason) {
        refusals.refused(now, link.address(), cause, reason);
        close(link, reason);
    }

    /** Closes the connection of a session that has moved, unless that connection is {@code except}. */
    public void closeOf(long sessionId, @Nullable ClientConnection except, String where) {
        ClientConnection link = bySession.get(sessionId);
        if (link != null && link != except) {
            close(link, "session " + Hex.of(sessionId) + " moved to another " + where);
        }
    }

    /** Removes all state of a connection, except for writes that may still become transactions. */
    public void remove(ClientConnection link, String reason) {
        noteClaim(link);
        links.remove(link.id().value());
        window.memory().setConnections(links.size());
        watches.removeLink(link.id(), window.turns().budget().freeUnits());
        identityBytes -= link.identities().heapBytes();
        if (bySession.get(link.sessionId()) == link) {
            bySession.remove(link.sessionId());
            if (!link.isClosing()) {
                sessionLog.disconnected(link, reason);
            }
        }
        if (link.requests().hasUnresolved()) {
            orphans.keep(link);
        }
        admission.closed(link);
        link.close();
        window.drop(link.output());
    }
}
