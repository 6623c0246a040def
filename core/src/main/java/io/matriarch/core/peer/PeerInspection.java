package io.matriarch.core.peer;

import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.role.ObserverLink;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A live view of a peer with more detail than {@link PeerStatus}. It is valid only until the next step. */
public final class PeerInspection {
    private final ClientServiceMetrics clients;
    private final SessionPasswords passwords;
    private final DataTree tree;
    private final MemoryLimits memory;
    private final @Nullable SessionTracker tracker;
    private final IntSupplier longestLeaseMillis;

    private final List<ObserverLink> observers;
    private final List<Long> lagging;

    PeerInspection(
            ClientServiceMetrics clients,
            SessionPasswords passwords,
            DataTree tree,
            MemoryLimits memory,
            @Nullable SessionTracker tracker,
            IntSupplier longestLeaseMillis,
            List<ObserverLink> observers,
            List<Long> lagging) {
        this.clients = clients;
        this.passwords = passwords;
        this.tree = tree;
        this.memory = memory;
        this.tracker = tracker;
        this.longestLeaseMillis = longestLeaseMillis;
        this.observers = observers;
        this.lagging = lagging;
    }

    /** Metrics on this server's clients, their watches, and its local sessions. */
    public ClientServiceMetrics clients() {
        return clients;
    }

    /** The session passwords that this server issues and accepts. */
    public SessionPasswords passwords() {
        return passwords;
    }

    /** The up-to-date observers that are connected to this server. */
    public List<ObserverLink> observers() {
        return observers;
    }

    /** The IDs of the learners that are at least half a tick behind; empty unless this server is the leader. */
    public List<Long> lagging() {
        return lagging;
    }

    /** The memory limits in effect. The caller must not modify them. */
    public MemoryLimits memory() {
        return memory;
    }

    /** The live tree. The caller must not modify it. */
    public DataTree tree() {
        return tree;
    }

    /** The wait for old leases that a restore would start now; 0 unless this server is the leader. Visits every owner of a znode. */
    public int longestLeaseMillis() {
        return longestLeaseMillis.getAsInt();
    }

    /** The global sessions by expiration time; null unless this server is the leader, which alone tracks expiration. */
    public @Nullable List<Expiry> expiries() {
        return tracker == null ? null : tracker.expiries();
    }
}
