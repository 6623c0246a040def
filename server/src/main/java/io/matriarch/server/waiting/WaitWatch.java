package io.matriarch.server.waiting;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.AddressBook;
import io.matriarch.server.link.Contacts;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Obstacle;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Logs warnings while this server is not serving, and a notice when it serves again. The first warning comes after {@link #FIRST_SECONDS},
 * and the interval doubles up to {@link #MOST_SECONDS}. The interval is reset when the set of available voters changes. Call its methods
 * only on the core thread.
 */
public final class WaitWatch {
    static final int FIRST_SECONDS = 3;
    static final int MOST_SECONDS = 600;

    private static final String RECOVER_PROPERTY = "matriarch.recoverHintSeconds";

    /** Longer than a reboot usually takes. A recovery can lose writes, so it is not suggested while servers may just be restarting. */
    private static final int DEFAULT_RECOVER_SECONDS = 180;

    private static final String RECOVER_HINT =
            "the missing servers are lost for good, 'matriarch recover' makes a survivor a working ensemble (docs/guide/disaster-recovery.md)";

    private final int recoverSeconds = Integer.getInteger(RECOVER_PROPERTY, DEFAULT_RECOVER_SECONDS);

    private final EventLoop loop;
    private final Supplier<@Nullable PeerStatus> status;
    private final BooleanSupplier isTooSmall;
    private final EventQueue events;
    private final Ways ways;
    private final Losses losses = new Losses();
    private final List<Supplier<List<String>>> suspicions = new ArrayList<>();

    private @Nullable ScheduledFuture<?> alarm;
    private long sinceNanos;
    /** The totals at the last warning or the first check. Null before, so that an ordinary failover reads no file. */
    private @Nullable CpuWait cpuBefore;

    private long dueNanos;
    private int pauseSeconds;
    private boolean hasWarned;
    private boolean hasServed;
    private boolean hasDatabase = true;
    private List<ServerId> reportedVoters = List.of();
    private volatile List<String> warnings = List.of();

    /**
     * The state of the connections to the other servers.
     *
     * @param knocking probes whether a port is open; its timeout limits how long a probe can delay a warning
     */
    public record Ways(AddressBook book, Contacts election, Contacts quorum, Dialler knocking) {}

    /**
     * Creates an inactive watch.
     *
     * @param status supplies the core's status, or null if the core has not started
     * @param isTooSmall whether this server's heap is too small for the tree
     */
    public WaitWatch(
            EventLoop loop,
            Supplier<@Nullable PeerStatus> status,
            BooleanSupplier isTooSmall,
            EventQueue events,
            Ways ways) {
        this.loop = loop;
        this.isTooSmall = isTooSmall;
        this.status = status;
        this.events = events;
        this.ways = ways;
    }

    /** Adds the sentences of {@code source} to each warning, because they may be the cause. */
    public void mention(Supplier<List<String>> source) {
        suspicions.add(source);
    }

    /** Starts the timer, because this server may have stopped serving. Does nothing if the timer is already running. */
    public void begin() {
        if (alarm == null) {
            sinceNanos = System.nanoTime();
            hasWarned = false;
            cpuBefore = null;
            resetBackoff(sinceNanos);
            scheduleCheck();
        }
    }

    /** Handles a trace event. A role change starts the timer, because the server does not serve during the transition. */
    public void traced(TraceEvent event) {
        losses.traced(System.nanoTime(), event);
        if (event instanceof TraceEvent.RoleChanged) {
            begin();
        } else if (event instanceof TraceEvent.ElectionStarted started) {
            hasDatabase = !started.ownVote().zxid().equals(Zxid.NONE);
        }
    }

    /** Returns why this server is not serving, in the words of the next warning, or null if the core has not started. */
    public @Nullable String reason() {
        PeerStatus now = status.get();
        return now == null ? null : report(now, Set.of()).text(seconds(), hasServed);
    }

    /** Returns a warning if the quorum has been lost for minutes, or the heap is too small. May be called from any thread. */
    public List<String> warnings() {
        return warnings;
    }

    /** Stops the timer. */
    public void close() {
        if (alarm != null) {
            alarm.cancel(false);
        }
    }

    private void resetBackoff(long now) {
        pauseSeconds = FIRST_SECONDS;
        dueNanos = now + TimeUnit.SECONDS.toNanos(pauseSeconds);
    }

    private void scheduleCheck() {
        alarm = loop.schedule(this::onTimer, 1, TimeUnit.SECONDS);
    }

    private void onTimer() {
        PeerStatus now = status.get();
        warnings = now != null && suggestsRecovery(report(now, Set.of()))
                ? List.of("it has had no quorum for " + seconds() + " s: if " + RECOVER_HINT)
                : isTooSmall.getAsBoolean() ? List.of(OverloadCount.TOO_SMALL) : List.of();
        if (now != null && isSettled(now)) {
            hasServed = true;
            alarm = null;
            end(now);
            return;
        }
        if (cpuBefore == null) {
            cpuBefore = CpuWait.ofThisThread();
        }
        scheduleCheck();
        if (now == null) {
            return;
        }
        long nanos = System.nanoTime();
        if (hasWarned && !report(now, Set.of()).availableVoters().equals(reportedVoters)) {
            reportedVoters = report(now, Set.of()).availableVoters();
            resetBackoff(nanos);
        }
        if (nanos - dueNanos >= 0) {
            pauseSeconds = Math.min(2 * pauseSeconds, MOST_SECONDS);
            dueNanos = nanos + TimeUnit.SECONDS.toNanos(pauseSeconds);
            probeAndWarn(now);
        }
    }

    private boolean suggestsRecovery(WaitReport report) {
        return seconds() >= recoverSeconds && report.isQuorumLost();
    }

    private boolean isSettled(PeerStatus now) {
        return now.isServing() && !losses.areMany(System.nanoTime());
    }

    private void end(PeerStatus now) {
        if (hasWarned) {
            String leader = now.role() == PeerState.LEADING
                    ? "this server is the leader"
                    : "server " + now.leader() + " is the leader";
            events.trace(new TraceEvent.Notice(
                    TraceEvent.Topic.ELECTION, "the wait is over after " + seconds() + " s: " + leader));
        }
    }

    private long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sinceNanos);
    }

    private WaitReport report(PeerStatus now, Set<ServerId> swapped) {
        return new WaitReport(now, ways, swapped, hasDatabase, isTooSmall.getAsBoolean(), System.nanoTime());
    }

    private void warn(Set<ServerId> swapped) {
        PeerStatus now = status.get();
        if (now != null && !isSettled(now) && alarm != null) {
            WaitReport report = report(now, swapped);
            reportedVoters = report.availableVoters();
            hasWarned = true;
            String text = losses.areMany(System.nanoTime())
                    ? losses.headline(seconds()) + report.details()
                    : report.text(seconds(), hasServed);
            text += suspicions.stream()
                    .flatMap(source -> source.get().stream())
                    .map(each -> ". Possible cause: " + each)
                    .collect(Collectors.joining());
            String hint = suggestsRecovery(report) ? ". If " + RECOVER_HINT : "";
            CpuWait cpu = CpuWait.ofThisThread();
            String starvation = cpuBefore == null ? "" : cpu.since(cpuBefore).advice();
            cpuBefore = cpu;
            events.trace(new TraceEvent.Warning(TraceEvent.Topic.ELECTION, text + starvation + hint));
        }
    }

    // --- detection of swapped ports ----------------------------------------------------------------------------------

    /**
     * Probes the quorum port of each voter whose election port refuses connections, then warns. If it is open, the ports are probably
     * swapped.
     */
    private void probeAndWarn(PeerStatus now) {
        long nanos = System.nanoTime();
        List<ServerId> refusing = new ArrayList<>();
        for (ServerId voter : now.configuration().participants()) {
            Obstacle obstacle = voter.equals(now.self())
                    ? null
                    : ways.election().with(voter).obstacle(nanos);
            if (obstacle != null
                    && obstacle.kind() == Obstacle.Kind.REFUSED
                    && !ways.book().quorumAddresses(voter).isEmpty()) {
                refusing.add(voter);
            }
        }
        if (refusing.isEmpty()) {
            warn(Set.of());
            return;
        }
        PortProbes knocks = new PortProbes(refusing.size());
        refusing.forEach(voter -> ways.knocking().dial(ways.book().quorumAddresses(voter), knocks.at(voter)));
    }

    /** Collects the results of the probes and warns when all have completed. */
    private final class PortProbes {
        private final Set<ServerId> open = new TreeSet<>();
        private int left;

        PortProbes(int left) {
            this.left = left;
        }

        Dialler.Outcome at(ServerId voter) {
            return new Dialler.Outcome() {
                @Override
                @SuppressWarnings("FutureReturnValueIgnored") // the result of closing the connection does not matter
                public void connected(Channel channel, HostPort address) {
                    channel.close();
                    open.add(voter);
                    answered();
                }

                @Override
                public void failed(String why, boolean isRefused) {
                    answered();
                }
            };
        }

        private void answered() {
            if (--left == 0) {
                warn(open);
            }
        }
    }
}
