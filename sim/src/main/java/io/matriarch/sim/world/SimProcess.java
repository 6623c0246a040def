package io.matriarch.sim.world;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.peer.Peer;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.tree.DataTree;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.disk.PowerLoss;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.time.EventHeap;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairDecoder;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One process of a Matriarch server: the core, which processes one event at a time, and the host that performs its effects. */
final class SimProcess implements HostedServer {
    private static final long MILLI = 1_000_000;

    private final SimHost host;
    private final World world;
    private final HostLinks links;
    private final HostStorage storage;
    private final ElectionWire wire;
    private final Peer peer;
    private final OverloadMonitor overload;
    private final Map<Integer, RepairDecoder> repairs = new HashMap<>();
    private final ArrayDeque<Event> inbox = new ArrayDeque<>();

    /** The status since the last step, if it was requested. */
    private @Nullable PeerStatus status;

    /** The heap use of the unannounced requests since the inbox was last empty. */
    private long takenCreditBytes;

    private long deadlineNanos;
    private boolean isGone;
    private boolean isPaused;
    private boolean isStepping;
    /** Whether the server's thread is runnable and waiting for a CPU. */
    private boolean isWaiting;

    private int eventsInLastTurn;
    private EventHeap.@Nullable Scheduled wakeUp;

    /** Runs recovery and then starts the core. */
    SimProcess(SimHost host, int incarnation) {
        this.host = host;
        this.world = host.world();
        this.wire = new ElectionWire(this, world.parts().electionPort());
        this.storage = new HostStorage(host, this);
        long seed = host.chance().fork("core " + incarnation).nextLong();
        PeerConfig config = world.plan().configOf(host.sid(), storage.committed(), storage.lastSeen());
        world.heaps().configure(host.sid(), config);
        config.electionAlgorithm(world.parts().algorithm());
        this.peer = new Peer(world.parts().tuning().apply(config), storage.recovered(), seed, now());
        this.overload = new OverloadMonitor(host, this, peer.inspection().memory());
        // Create the links last. They immediately send an event to the core, which does not exist if power is lost
        // during recovery.
        this.links = new HostLinks(host, this);
        world.datagrams().checks().restarted(host.sid());
        after(0, () -> deliver(new Event.TimePassed()));
    }

    Peer peer() {
        return peer;
    }

    /** Returns the core's status. It is cached, because faults and checks poll it far more often than it changes. */
    private PeerStatus status() {
        if (status == null) {
            status = peer.status();
        }
        return status;
    }

    /** Returns whether an event would be processed immediately. */
    boolean isIdle() {
        return !isPaused && !isStepping && inbox.isEmpty() && !host.cpuLoad().isLoaded();
    }

    /** Returns whether the host stops reading from the leader, as a real one does to bound its backlog. */
    boolean holdsReads() {
        return world.heaps().areSmall()
                && (peer.isSaturated()
                        || storage.pendingBytes() > peer.buffers().storageLimitBytes());
    }

    /** Returns whether a complete request may be delivered without asking the core. */
    boolean takeRequestCredit(long heapBytes) {
        boolean fits = takenCreditBytes + heapBytes <= peer.requestCreditBytes();
        takenCreditBytes += fits ? heapBytes : 0;
        return fits;
    }

    boolean isGone() {
        return isGone;
    }

    @Override
    public void end(boolean isSilent) {
        isGone = true;
        inbox.clear();
        links.processGone(isSilent);
    }

    @Override
    public void pause(long nanos) {
        isPaused = true;
        after(nanos, () -> {
            isPaused = false;
            drain();
        });
    }

    @Override
    public void requestStop() {
        deliver(new Event.StopRequested());
    }

    @Override
    public void requestTransfer(int sid) {
        deliver(new Event.TransferRequested(0, new ServerId(sid)));
    }

    // --- state -------------------------------------------------------------------------------------------------------

    @Override
    public boolean mayNotCrash() {
        return false;
    }

    @Override
    public boolean isServing() {
        return status().isServing();
    }

    @Override
    public boolean isEstablishedLeader() {
        return status().syncedFollowers() > 0;
    }

    @Override
    public boolean isNearlyLeader() {
        return status().role() == PeerState.LEADING && !isServing();
    }

    @Override
    public Configuration configuration() {
        return status().configuration();
    }

    @Override
    public DataTree tree() {
        return peer.tree();
    }

    @Override
    public String describe() {
        return status().toString();
    }

    @Override
    public boolean isListeningForLearners() {
        return links.isListening();
    }

    @Override
    public boolean isListeningForObservers() {
        return links.isListeningForObservers();
    }

    @Override
    public StreamEnd acceptLearner(Stream stream) {
        return links.acceptLearner(stream);
    }

    @Override
    public StreamEnd acceptObserver(Stream stream) {
        return links.acceptObserver(stream);
    }

    @Override
    public boolean isListeningForClients() {
        return true;
    }

    @Override
    public StreamEnd acceptClient(Stream stream) {
        return links.acceptClient(stream);
    }

    // --- steps -------------------------------------------------------------------------------------------------------

    void deliver(Event event) {
        if (!isGone) {
            inbox.addLast(event);
            drain();
        }
    }

    /** Runs {@code work} after the delay, unless the process has ended by then. */
    void after(long nanos, Runnable work) {
        world.heap().after(nanos, () -> {
            if (!isGone) {
                work.run();
            }
        });
    }

    /** Runs a disk operation. A power loss ends the process, and a disk failure is reported to the core. */
    void onDisk(Runnable work) {
        if (isGone) {
            return;
        }
        try {
            work.run();
        } catch (PowerLoss e) {
            host.losePower(requireNonNull(e.getMessage()));
        } catch (RuntimeException e) {
            if (!HostStorage.isDiskFailure(e)) {
                throw e;
            }
            host.checks().diskFailed(e);
            deliver(new Event.StorageFailed(String.valueOf(e.getMessage())));
        }
    }

    private Now now() {
        return host.clock().at(world.heap().nowNanos());
    }

    private void drain() {
        if (isStepping || isWaiting) {
            return;
        }
        if (host.cpuLoad().isLoaded()) {
            isWaiting = true;
            after(host.cpuLoad().waitNanos(eventsInLastTurn), () -> {
                isWaiting = false;
                stepAll();
            });
        } else {
            stepAll();
        }
    }

    private void stepAll() {
        isStepping = true;
        eventsInLastTurn = 0;
        while (!isGone && !isPaused && !inbox.isEmpty()) {
            eventsInLastTurn++;
            step(inbox.removeFirst());
        }
        takenCreditBytes = inbox.isEmpty() ? 0 : takenCreditBytes;
        isStepping = false;
    }

    private void step(Event event) {
        host.checks().aboutTo(event);
        boolean wasReleased = peer.isTreeReleased();
        List<Effect> effects;
        try {
            effects = List.copyOf(peer.step(now(), event));
        } catch (InvariantViolation e) {
            throw e;
        } catch (RuntimeException e) {
            throw new InvariantViolation(
                    Invariant.NO_CRASH, "server " + host.sid() + " fails on " + event + ": " + e, e);
        }
        status = null;
        world.trace().step(world.heap().nowNanos(), host.sid(), event, effects);
        if (peer.isTreeReleased()) {
            host.checks().withoutTree(status(), effects);
        } else if (wasReleased) {
            world.tally().count(CoverageCounters.RELEASED, event instanceof Event.Reloaded ? "reloaded" : "replaced");
        }
        effects.forEach(host.checks()::emitted);
        world.datagrams().checks().stepped(host.sid(), world.heap().nowNanos(), effects);
        host.checks().stepped(peer, status());
        overload.stepped(event, effects);
        for (Effect effect : effects) {
            if (isGone) {
                return;
            }
            host.crashPoints().before(effect);
            if (!isGone) {
                perform(effect);
                host.crashPoints().after();
            }
        }
        if (!isGone) {
            scheduleWakeUp();
        }
    }

    void repairReceived(int from, Bytes body) {
        deliver(new Event.RepairReceived(new ServerId(from), repairsOf(from).decode(body)));
    }

    private RepairDecoder repairsOf(int sid) {
        return repairs.computeIfAbsent(sid, _ -> new RepairDecoder());
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.SendNotification send) {
            Notification sent = send.notification();
            boolean isCoded = world.plan().isCoded();
            world.mesh().send(host.sid(), (int) send.to().value(), isCoded ? Notification.decode(sent.encode()) : sent);
        } else if (effect instanceof Effect.SendRepair send) {
            SimHost to = world.hosts().get((int) send.to().value() - 1);
            repairsOf(to.sid()).sent(send.message());
            Bytes body = send.message().encode();
            world.mesh().carry(host.sid(), to.sid(), () -> to.repairReceived(host.sid(), body));
        } else if (effect instanceof Effect.SendDatagram send) {
            world.datagrams().send(host.sid(), (int) send.to().value(), send.body());
        } else if (effect instanceof Effect.AnswerDatagram answer) {
            world.datagrams().answer(host.sid(), answer.address(), answer.body());
        } else if (effect instanceof Effect.Halt halt) {
            host.checks().halted(halt);
            host.kill("halted: " + halt.reason());
        } else if (effect instanceof Effect.AskOracle) {
            boolean isYes = world.oracle().answer(host.sid());
            after(host.chance().between(1, 5) * MILLI, () -> deliver(new Event.OracleAnswered(isYes)));
        } else if (effect instanceof Effect.ToStorage) {
            storage.submit(effect);
        } else if (effect instanceof Effect.TransferAnswered answered) {
            world.tally().count(CoverageCounters.TRANSFERS, answered.isDone() ? "done" : "refused");
        } else if (!(effect instanceof Effect.Trace)) {
            if (effect instanceof Effect.SendPacket send) {
                world.count(host.sid(), send.packet());
            } else if (effect instanceof Effect.SendConnectResponse send
                    && send.response().readOnly()) {
                world.tally().count(CoverageCounters.READERS, world.plan().kindOf(host.sid()));
            }
            links.perform(effect);
        }
    }

    private void scheduleWakeUp() {
        deadlineNanos = peer.deadlineNanos();
        if (deadlineNanos == Long.MAX_VALUE) {
            return; // a wake-up that is already scheduled will find nothing to do
        }
        if (wakeUp != null && host.clock().toLocal(wakeUp.nanos()) <= deadlineNanos) {
            return; // deadlines usually move later; the early wake-up schedules the next one
        }
        long at = Math.max(host.clock().toVirtual(deadlineNanos), world.heap().nowNanos() + 1);
        if (wakeUp != null && wakeUp.nanos() <= at) {
            return;
        }
        if (wakeUp != null) {
            wakeUp.cancel();
        }
        wakeUp = world.heap().at(at, this::wakeUp);
    }

    private void wakeUp() {
        wakeUp = null;
        if (isGone) {
            return;
        }
        if (now().nanos() >= deadlineNanos) {
            deliver(new Event.TimePassed());
        } else {
            scheduleWakeUp();
        }
    }

    // --- election port -----------------------------------------------------------------------------------------------

    @Override
    public void electionLinkUp(int peerSid) {
        deliver(new Event.ElectionLinkUp(new ServerId(peerSid)));
    }

    @Override
    public void electionLinkDown(int peerSid) {
        deliver(new Event.ElectionLinkDown(new ServerId(peerSid)));
    }

    @Override
    public void refused(int peerSid) {
        deliver(new Event.PeerRefused(new ServerId(peerSid)));
    }

    @Override
    public void notified(int from, Notification notification) {
        wire.received(from, notification);
    }

    /** Handles a raw frame, which may be malformed. */
    void frame(int from, Bytes body) {
        try {
            wire.received(from, body);
        } catch (MalformedException e) {
            throw new InvariantViolation(
                    Invariant.NO_CRASH, "server " + host.sid() + " fails on a frame of " + body.length() + " bytes", e);
        }
    }
}
