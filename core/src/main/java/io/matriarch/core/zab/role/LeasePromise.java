package io.matriarch.core.zab.role;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A voter's promise not to help establish another leader while its last leader may still count it for reads (ZAB-R41).
 *
 * <p>The promise outlives the connection and the process, because the leader may not notice that either has ended. It does not delay the
 * election or the synchronization, only the acknowledgment of NEWLEADER. It ends early if the leader is known to be gone, as after a crash.
 */
public final class LeasePromise {
    /** The longest time for which a leader may count a follower for reads. It is no setting, because all servers must agree on it. */
    public static final int MAX_MILLIS = 800;

    private final int maxMillis;
    private final StepClock clock;
    private final Epochs epochs;
    private final EffectSink out;

    /** The servers that may rely on the promise: the last leader, or every other voter after a restart. */
    private final Set<ServerId> holders = new TreeSet<>();

    private long epoch;
    private long endNanos;
    private @Nullable Runnable waiting;

    LeasePromise(Limits limits, StepClock clock, Epochs epochs, EffectSink out) {
        this.maxMillis = limits.heartbeat().isEnabled() ? Math.min(MAX_MILLIS, limits.syncMillis()) : 0;
        this.clock = clock;
        this.epochs = epochs;
        this.out = out;
    }

    /** Replaces the promise by one that lasts as long as any read lease can. */
    public void giveTo(Collection<ServerId> leaders) {
        giveTo(leaders, maxMillis);
    }

    /** Replaces the promise by one for the timeout of a heartbeat that has just arrived. */
    public void giveTo(Collection<ServerId> leaders, int timeoutMillis) {
        holders.clear();
        holders.addAll(leaders);
        epoch = epochs.current();
        endNanos = clock.now().plusMillis(Math.min(timeoutMillis, maxMillis));
    }

    /** Records that a server answers no reads as the leader of an earlier epoch. */
    public void release(ServerId server) {
        holders.remove(server);
        advance();
    }

    /** Releases the sender if it has stepped down. A delayed notification from before its leadership has a lower peerEpoch. */
    public void notified(ServerId from, Notification n) {
        if (n.state() != PeerState.LEADING && n.peerEpoch() >= epoch) {
            release(from);
        }
    }

    /** Runs the acknowledgment of NEWLEADER once the promise is over, unless the role ends first. */
    public void whenOver(Runnable acknowledge) {
        waiting = acknowledge;
        advance();
        if (waiting != null) {
            out.trace(new TraceEvent.Notice(
                    TraceEvent.Topic.ZAB,
                    "waiting for a read lease to end, for up to " + remainingMillis()
                            + " ms: the last leader may be among servers " + holders
                            + ", and may not know that it is being replaced"));
        }
    }

    /** The longest time for which the promise can still hold; 0 if it is over. */
    public long remainingMillis() {
        return holders.isEmpty()
                ? 0
                : Math.max(0, Now.millis(endNanos - clock.now().nanos()));
    }

    /** Discards the waiting acknowledgment. */
    public void roleEnded() {
        waiting = null;
    }

    /** Runs the waiting acknowledgment if the promise is over. */
    public void advance() {
        Runnable acknowledge = waiting;
        Now now = clock.now();
        if (acknowledge != null && (holders.isEmpty() || now.isAtOrAfter(endNanos))) {
            waiting = null;
            acknowledge.run();
        }
    }

    /** The next time at which {@link #advance} must be called; Long.MAX_VALUE if nothing waits. */
    public long deadlineNanos() {
        return waiting == null ? Long.MAX_VALUE : endNanos;
    }
}
