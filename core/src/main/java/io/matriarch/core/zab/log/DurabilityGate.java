package io.matriarch.core.zab.log;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.HistoryOrigin;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.EnsembleSecret;
import io.matriarch.wire.quorum.KeeperMembers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Delays acknowledgments until the writes that they depend on are durable.
 *
 * <p>Every such write enters one ordered queue and receives the next ticket. A proposal is acknowledged, or counted by the leader itself,
 * when the gate reports that the log is durable up to it ({@link #onLogDurable}). Every other promise (ACKEPOCH, the ACK of NEWLEADER, and
 * the leader's own equivalents) is held by {@link #promise} or {@link #whenStored} until all earlier writes are durable. Callers therefore
 * cannot send a promise too early (ZAB-R1, ZAB-R2, ZAB-R14, ZAB-R19).
 *
 * <p>Invariant: {@code stored <= issued}. Neither decreases, and all writes with a ticket up to {@code stored} are durable.
 */
public final class DurabilityGate {
    private final EffectSink out;
    private final Deque<Held> held = new ArrayDeque<>();
    private final Deque<Appended> appended = new ArrayDeque<>();
    private @Nullable Consumer<Zxid> logListener;
    private long issued;
    private long stored;
    private long waitingBytes;
    /** The ticket of the last snapshot installation. */
    private long installTicket;

    /** An action that waits for {@code ticket}. A probe only tests that the disk is alive, and promises nothing about durability. */
    private record Held(long ticket, Runnable promise, boolean isProbe) {}

    private record Appended(long ticket, Zxid zxid, int sizeBytes) {}

    public DurabilityGate(EffectSink out) {
        this.out = out;
    }

    public void append(LogEntry entry) {
        append(entry, Zxid.NONE);
    }

    /** Also records {@code verified}, a transaction whose digest matched the tree, for the next recovery (DISK-R17). */
    void append(LogEntry entry, Zxid verified) {
        out.emit(new Effect.Append(++issued, entry, verified));
        appended.addLast(new Appended(issued, entry.zxid(), entry.payload().length()));
        waitingBytes += entry.payload().length();
    }

    public void truncate(Zxid to) {
        out.emit(new Effect.Truncate(++issued, to));
    }

    public void storeAcceptedEpoch(long epoch) {
        out.emit(new Effect.StoreAcceptedEpoch(++issued, epoch));
    }

    public void storeCurrentEpoch(long epoch) {
        out.emit(new Effect.StoreCurrentEpoch(++issued, epoch));
    }

    public void storeEnsembleId(EnsembleId ensemble) {
        out.emit(new Effect.StoreEnsembleId(++issued, ensemble));
    }

    public void storeAdmissions(HistoryOrigin.DirectoryRecord record) {
        out.emit(new Effect.StoreAdmissions(++issued, record));
    }

    public void storeStandaloneMark(StandaloneMark mark) {
        out.emit(new Effect.StoreStandaloneMark(++issued, mark));
    }

    void discardHistory(boolean hadZnodes) {
        out.emit(new Effect.DiscardHistory(++issued, hadZnodes));
    }

    public void storeSessionSecret(EnsembleSecret secret) {
        out.emit(new Effect.StoreSessionSecret(++issued, secret));
    }

    public void storeKeeperMembers(KeeperMembers members) {
        out.emit(new Effect.StoreKeeperMembers(++issued, members));
    }

    public void installSnapshot(long snapshotId, Zxid zxid) {
        installSnapshot(snapshotId, zxid, false);
    }

    void installSnapshot(long snapshotId, Zxid zxid, boolean isConflicting) {
        installTicket = ++issued;
        out.emit(new Effect.InstallSnapshot(installTicket, snapshotId, zxid, isConflicting));
    }

    /** Whether a snapshot installation is in flight. It takes about ten fsyncs and reads the whole snapshot back. */
    public boolean isInstallingSnapshot() {
        return installTicket > stored;
    }

    public void rollLog() {
        out.emit(new Effect.RollLog(++issued));
    }

    void storeConfiguration(Configuration committed, Configuration lastSeen) {
        out.emit(new Effect.StoreConfiguration(++issued, committed, lastSeen));
    }

    /** Emits {@code effect} once all writes issued so far are durable, which may be immediately. */
    public void promise(Effect effect) {
        if (isDrained()) {
            out.emit(effect);
        } else {
            held.addLast(new Held(issued, () -> out.emit(effect), false));
        }
    }

    /** Runs {@code promise} once all writes issued so far are durable, which may be immediately. */
    public void whenStored(Runnable promise) {
        if (isDrained()) {
            promise.run();
        } else {
            held.addLast(new Held(issued, promise, false));
        }
    }

    /** Like {@link #whenStored}, for a promise that does not depend on the log. It runs at once if only appends are pending. */
    public void whenStateStored(Runnable promise) {
        if (issued - stored == appended.size()) {
            promise.run();
        } else {
            whenStored(promise);
        }
    }

    /**
     * Runs {@code probe} once the disk has shown that it is alive: everything issued so far is durable, or an fsync has completed.
     * For heartbeats only; nothing may be promised on this basis.
     */
    public void whenResponsive(Runnable probe) {
        if (isDrained()) {
            probe.run();
        } else {
            held.addLast(new Held(issued, probe, true));
        }
    }

    /** The host reports that an fsync has completed. Releases the probes and no promise. */
    public void progressed() {
        List<Held> probes = held.stream().filter(Held::isProbe).toList();
        held.removeIf(Held::isProbe);
        probes.forEach(probe -> probe.promise.run());
    }

    /** Sets the listener that receives the highest durable zxid, at most once per report from the host. Null removes it. */
    public void onLogDurable(@Nullable Consumer<Zxid> listener) {
        logListener = listener;
    }

    /** Records that all tickets up to {@code upTo} are durable. Releases held promises in order, then notifies the log listener. */
    public void stored(long upTo) {
        if (upTo > issued) {
            throw new IllegalStateException(
                    "ticket " + upTo + " reported as stored, but only " + issued + " were issued");
        }
        stored = Math.max(stored, upTo);
        while (!held.isEmpty() && held.peekFirst().ticket <= stored) {
            held.removeFirst().promise.run();
        }
        Zxid durable = null;
        while (!appended.isEmpty() && appended.peekFirst().ticket <= stored) {
            Appended entry = appended.removeFirst();
            durable = entry.zxid;
            waitingBytes -= entry.sizeBytes;
        }
        if (durable != null && logListener != null) {
            logListener.accept(durable);
        }
    }

    /** Discards all held promises and the log listener, because their role or connection has ended. */
    public void forgetPromises() {
        held.clear();
        logListener = null;
    }

    /** Whether a promise or the log listener is waiting for the disk. */
    public boolean hasPromises() {
        return !held.isEmpty() || logListener != null;
    }

    /** The payload size of the log entries that are not yet known to be durable. */
    public long waitingBytes() {
        return waitingBytes;
    }

    boolean isDrained() {
        return stored == issued;
    }
}
