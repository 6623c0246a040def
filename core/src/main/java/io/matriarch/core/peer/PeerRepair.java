package io.matriarch.core.peer;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Repairs a damaged log with records from peers before the election, and serves records to damaged peers (DISK-12).
 *
 * <p>Only servers that are looking take part. If a leader exists, the damaged server joins it and receives a snapshot instead.
 */
final class PeerRepair implements Component {
    private static final int RETRY_MILLIS = 1_000;
    private static final int WARN_MILLIS = 60_000;

    /** Other damaged servers need time to get their responses, and perhaps records, from this one before it stops. */
    private static final int GRACE_MILLIS = 5_000;

    private final ZabContext zab;
    private final History history;
    private final Shutdown shutdown;

    /** The last notification from each member. */
    private final Map<ServerId, Notification> heard = new TreeMap<>();

    /** Members that could not help with the current request. */
    private final Set<ServerId> unable = new TreeSet<>();

    /** Members whose requested records storage is currently reading. */
    private final Set<ServerId> served = new TreeSet<>();

    /** Members that have not sent a notification since they reconnected. */
    private final Set<ServerId> unconfirmed = new TreeSet<>();

    private int applying;
    private long retryNanos;
    private long warnNanos;
    private long giveUpNanos = Long.MAX_VALUE;

    PeerRepair(ZabContext zab, Shutdown shutdown) {
        this.shutdown = shutdown;
        this.zab = zab;
        this.history = zab.history();
        this.retryNanos = zab.now().nanos();
        this.warnNanos = zab.now().nanos();
    }

    /** Records which members can be asked for records. Called in every role. */
    void heard(ServerId from, Notification n) {
        if (zab.membership().lastSeen().member(from) != null) {
            boolean isNew = unconfirmed.remove(from) || !heard.containsKey(from);
            heard.put(from, n);
            if (isNew && canExchange(from)) {
                retryNanos = zab.now().nanos();
            }
        }
    }

    /** A new connection may lead to other software, so no repair message is sent over it before a notification arrives. */
    void reconnected(ServerId peer) {
        if (heard.containsKey(peer)) {
            unconfirmed.add(peer);
        }
    }

    /** Handles a repair event. Once the log is complete, the history is reloaded, and the election restarts with it. */
    void take(Event.OfRepair event, Role role) {
        if (event instanceof Event.RepairRead read) {
            served.remove(read.peer());
            if (canExchange(read.peer()) && !unconfirmed.contains(read.peer())) {
                zab.out().emit(new Effect.SendRepair(read.peer(), read.response()));
            }
        } else if (event instanceof Event.RepairApplied applied) {
            applying--;
            if (isActive() && applied(applied) && role instanceof Looking looking) {
                looking.withdraw("the log is repaired");
                history.reload(zab.out());
            }
        } else if (event instanceof Event.RepairReceived received
                && role instanceof Looking
                && canExchange(received.from())) {
            received(received.from(), received.message());
        }
    }

    private void received(ServerId from, RepairMessage message) {
        if (message instanceof RepairMessage.Request request) {
            if (served.add(from)) {
                zab.out().emit(new Effect.ReadForRepair(from, request));
            }
        } else if (message instanceof RepairMessage.Response response && isNeeded(response)) {
            if (!response.records().isEmpty() || !response.predecessor().equals(Zxid.NONE)) {
                if (applying < zab.verifier().voters().size()) {
                    applying++;
                    zab.out().emit(new Effect.ApplyRepair(from, response));
                }
            } else {
                unable.add(from);
            }
        }
    }

    private boolean applied(Event.RepairApplied applied) {
        Damage remaining = applied.remaining();
        if (remaining != null && remaining.equals(history.damage())) {
            unable.add(applied.peer());
            return false;
        }
        unable.clear();
        giveUpNanos = Long.MAX_VALUE;
        retryNanos = zab.now().nanos();
        if (remaining != null) {
            history.repairedUpTo(remaining);
        }
        return remaining == null;
    }

    /** Sends requests while this server is looking, and halts it if no repair is possible. */
    @Override
    public void endStep(Role role) {
        Now now = zab.now();
        Damage damage = history.damage();
        if (damage == null || !isActive() || !(role instanceof Looking) || !now.isAtOrAfter(retryNanos)) {
            return;
        }
        retryNanos = now.plusMillis(RETRY_MILLIS);
        if (now.isAtOrAfter(warnNanos)) {
            warnNanos = now.plusMillis(WARN_MILLIS);
            zab.out()
                    .trace(new TraceEvent.Warning(
                            TraceEvent.Topic.STORAGE,
                            damage.description()
                                    + ". This server does not vote or serve until a peer or a leader has repaired it"));
        }
        RepairMessage.Request need = damage.need();
        for (ServerId peer : heard.keySet()) {
            if (need != null && canExchange(peer) && !unconfirmed.contains(peer)) {
                zab.out().emit(new Effect.SendRepair(peer, need));
            }
        }
        giveUpNanos = isHopeless(damage) ? Math.min(giveUpNanos, now.plusMillis(GRACE_MILLIS)) : Long.MAX_VALUE;
        if (now.isAtOrAfter(giveUpNanos)) {
            String reason = damage.description()
                    + ". No other server can supply it, and the undamaged voters are not a quorum. " + damage.advice();
            shutdown.halt(new Effect.Halt(reason, false, true));
        }
    }

    @Override
    public long deadlineNanos(Role role) {
        return role instanceof Looking && isActive() ? retryNanos : Long.MAX_VALUE;
    }

    /** Whether every voter has responded, no member can help, and the undamaged voters cannot elect a leader. */
    private boolean isHopeless(Damage damage) {
        for (ServerId voter : zab.verifier().voters()) {
            if (!voter.equals(zab.self()) && !heard.containsKey(voter)) {
                return false;
            }
        }
        for (ServerId peer : heard.keySet()) {
            if (damage.need() != null && canExchange(peer) && !unable.contains(peer)) {
                return false;
            }
        }
        return !zab.verifier()
                .isQuorum(voter ->
                        heard.containsKey(voter) && !heard.get(voter).zxid().equals(Zxid.NONE));
    }

    private boolean isActive() {
        return history.damage() != null && !history.isReloading();
    }

    private boolean isNeeded(RepairMessage.Response response) {
        Damage damage = history.damage();
        return damage != null
                && damage.need() != null
                && isActive()
                && damage.need().before().equals(response.before());
    }

    /** Whether the peer understands repair messages. Equal zxids mean equal transactions only within one ensemble. */
    private boolean canExchange(ServerId peer) {
        Notification n = heard.get(peer);
        return n != null
                && n.claim() != null
                && !n.claim().provenance().conflictsWith(zab.guard().provenance());
    }
}
