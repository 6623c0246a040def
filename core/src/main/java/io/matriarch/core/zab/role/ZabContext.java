package io.matriarch.core.zab.role;

import io.matriarch.core.database.Overload;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.core.zab.Standing;
import io.matriarch.core.zab.identity.HistoryGuard;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.wire.ServerId;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The components that live as long as the peer and are shared by its successive roles.
 *
 * @param standing this server's leadership preference
 * @param hasConditionalCommits whether this server sends and accepts conditional commits (ZAB-R40)
 * @param configurations the membership and the operations that change it
 * @param observers the settings for serving observers and for running as one
 * @param lateness the lateness of this server's timers, measured across roles
 * @param joinTimeout the timeout for joining a leader or being joined, which grows across roles
 * @param promise the time for which the last leader may count on this server
 */
public record ZabContext(
        ServerId self,
        Standing standing,
        ResignationDelay resignationDelay,
        boolean hasConditionalCommits,
        Configurations configurations,
        Limits limits,
        ObserverConfig observers,
        EffectSink out,
        DurabilityGate gate,
        Epochs epochs,
        History history,
        ClientService clientService,
        StepClock clock,
        PacketSender packets,
        TimerLateness lateness,
        JoinTimeout joinTimeout,
        LeasePromise promise,
        HistoryGuard guard) {
    public static ZabContext of(
            ServerId self,
            Standing standing,
            ResignationDelay resignationDelay,
            boolean hasConditionalCommits,
            Configurations configurations,
            Limits limits,
            ObserverConfig observers,
            EffectSink out,
            DurabilityGate gate,
            Epochs epochs,
            History history,
            ClientService clientService,
            Random random,
            Now now) {
        StepClock clock = new StepClock(now);
        PacketSender packets = new PacketSender(out, gate);
        TimerLateness lateness = new TimerLateness(limits, clock);
        return new ZabContext(
                self,
                standing,
                resignationDelay,
                hasConditionalCommits,
                configurations,
                limits,
                observers,
                out,
                gate,
                epochs,
                history,
                clientService,
                clock,
                packets,
                lateness,
                new JoinTimeout(limits, lateness),
                new LeasePromise(limits, clock, epochs, out),
                new HistoryGuard(history, epochs, configurations, gate, random));
    }

    /** The time of the current step. */
    public Now now() {
        return clock.now();
    }

    /** Counts and logs an overload that concerns the server {@code sid}. */
    public void report(Overload cause, long sid, Supplier<String> text) {
        history.memory().overload().add(cause, sid, now().wallMillis(), out, text);
    }

    /** The committed and the last seen configuration. */
    public Membership membership() {
        return configurations.membership();
    }

    /** The joint quorum rule of all active configurations. */
    public QuorumVerifier verifier() {
        return membership().active();
    }

    /** Whether this server is an observer, which replicates commits but counts toward no quorum (ZAB-15). */
    public boolean isObserver() {
        return membership().isObserver();
    }

    /** This server's capability bits, combined with its leadership preference. */
    public int capabilities() {
        return Capabilities.of(limits, standing)
                | memoryCapability()
                | (history.buffers().isBounded() ? Capabilities.SLOWS_DOWN : 0)
                | Capabilities.of(clientService.keeper().own());
    }

    /** {@link Capabilities#LIMITS_TREE} if this server knows its heap size, otherwise 0. */
    public int memoryCapability() {
        return history.memory().budget().isBounded() ? Capabilities.LIMITS_TREE : 0;
    }
}
