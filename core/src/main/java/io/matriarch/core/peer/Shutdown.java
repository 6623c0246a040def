package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.core.zab.role.ZabRole;
import java.util.function.Supplier;

/**
 * Ends the server, on request or after a fault.
 *
 * <pre>
 * Running ──► Delayed ──► Transferring ──► Halted      A fault or a second request halts from any stage.
 * </pre>
 *
 * <p>A requested stop is delayed while this server passes the only running copy of the data to an empty voter (ZAB-21). A rollout that
 * replaces every disk would otherwise depend on whether a transfer is faster than the start of a server.
 */
final class Shutdown implements Component {
    /** Ends in time for a leadership transfer before the host halts the core. */
    private static final int MAX_DELAY_MILLIS = 20_000;

    /** Covers the pauses before a transfer, between a copy and an election, and until the receiver reports its data. */
    private static final int IDLE_MILLIS = 1_000;

    private final ZabContext zab;
    private final CopySender copies;
    private final Supplier<Role> currentRole;
    private Stage stage = new Running();

    private sealed interface Stage {}

    private record Running() implements Stage {}

    private record Delayed(Now since, Now lastBusy, boolean isLogged) implements Stage {
        long deadlineNanos() {
            return Math.min(since.plusMillis(MAX_DELAY_MILLIS), lastBusy.plusMillis(IDLE_MILLIS));
        }
    }

    /** The leader passes on its leadership. No new role may start. */
    private record Transferring() implements Stage {}

    private record Halted() implements Stage {}

    Shutdown(ZabContext zab, CopySender copies, Supplier<Role> currentRole) {
        this.zab = zab;
        this.copies = copies;
        this.currentRole = currentRole;
    }

    boolean isTransferring() {
        return stage instanceof Transferring;
    }

    boolean isHalted() {
        return stage instanceof Halted;
    }

    void requested() {
        if (stage instanceof Running) {
            stage = new Delayed(zab.now(), zab.now(), false);
        } else {
            stop();
        }
    }

    @Override
    public void endStep(Role role) {
        if (!(stage instanceof Delayed delayed)) {
            return;
        }
        ZabRole zabRole = role.zabRole();
        Leader leader = zabRole instanceof Leader it ? it : null;
        boolean isBusy = copies.isSending() || (leader != null && leader.learners() > 0);
        Delayed next = new Delayed(delayed.since, isBusy ? zab.now() : delayed.lastBusy, true);
        // A voter sends no claims while it serves.
        boolean isShared = leader == null ? zabRole.isServing() : leader.syncedFollowers() > 0;
        if (isShared || !zab.guard().isLastHolder() || zab.now().isAtOrAfter(next.deadlineNanos())) {
            stage = new Transferring();
            zabRole.transfer(null, true, (isDone, _) -> {
                if (!isDone) {
                    stop();
                }
            });
            return;
        }
        stage = next;
        if (!delayed.isLogged) {
            zab.out()
                    .trace(new TraceEvent.Notice(
                            TraceEvent.Topic.STORAGE,
                            "no other running voter has the data, so this server waits up to " + MAX_DELAY_MILLIS / 1000
                                    + " s for an empty one to copy it before it stops"));
        }
    }

    @Override
    public long deadlineNanos(Role role) {
        return stage instanceof Delayed delayed ? delayed.deadlineNanos() : Long.MAX_VALUE;
    }

    /** Leaves the current role, and completes a requested stop. */
    void stop() {
        if (!isHalted()) {
            currentRole.get().leave("this server stops");
            halt(new Effect.Halt("asked to stop", true));
        }
    }

    void halt(Effect.Halt halt) {
        zab.history().memory().overload().limiter().flush(zab.now().wallMillis(), zab.out()::trace);
        stage = new Halted();
        zab.out().emit(halt);
    }
}
