package io.matriarch.sim.world;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.peer.Peer;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.Stream;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Checks at the end of a run that the clients have all their events, and that the servers release the clients' memory. */
final class FinalChecks {
    private static final long POLL_NANOS = 10_000_000;

    private record EvictedWatcher(SimProcess process, long sessionId) {}

    private final World world;
    private final List<EvictedWatcher> evicted = new ArrayList<>();

    FinalChecks(World world) {
        this.world = world;
    }

    /** Records that a server has discarded a client's output. A reconnect cannot recover the events of persistent watches. */
    void evicted(SimProcess process, Stream stream) {
        world.tally().mark(CoverageCounters.OVERLOAD, "evicted " + world.bulk().kindOf(stream.node(0)));
        for (SimClient client : world.allClients()) {
            long sessionId = client.sessionWatchingOn(stream);
            if (sessionId != 0) {
                evicted.add(new EvictedWatcher(process, sessionId));
                world.tally().mark(CoverageCounters.OVERLOAD, "evicted watcher");
            }
        }
    }

    void run() {
        long zxid = world.observed().history().last();
        awaitNone(Invariant.NO_EVENT_MISSED, () -> missedEvents(zxid));
        world.allClients().forEach(SimClient::leave);
        awaitNone(Invariant.LEDGER_BALANCED, this::heldMemory);
        if (world.observed().clients().limits().hasExceededQuota()) {
            world.tally().mark(CoverageCounters.OVERLOAD, "quota exceeded");
        }
    }

    private List<String> missedEvents(long zxid) {
        List<String> problems = new ArrayList<>();
        for (SimClient client : world.allClients()) {
            client.outstandingEvents(zxid).forEach(event -> problems.add(client + " has no event for " + event));
        }
        for (EvictedWatcher watcher : evicted) {
            // The clients of a server that crashes lose events too, as on ZooKeeper.
            if (!watcher.process.isGone() && world.observed().clients().isOpen(watcher.sessionId)) {
                problems.add("session " + Hex.of(watcher.sessionId) + " is open although its events were discarded");
            }
        }
        return problems;
    }

    private List<String> heldMemory() {
        List<String> problems = new ArrayList<>();
        for (SimHost host : world.hosts()) {
            if (host.isMatriarch() && host.isUp()) {
                accountsOf(host.peer()).forEach((account, amount) -> {
                    if (amount != 0) {
                        problems.add("server " + host.sid() + " counts " + amount + " " + account + " without clients");
                    }
                });
            }
        }
        return problems;
    }

    private static Map<String, Long> accountsOf(Peer peer) {
        HeapLedger ledger = peer.inspection().memory().ledger();
        Map<String, Long> accounts = new LinkedHashMap<>();
        accounts.put("requests", (long) peer.status().clients().outstanding());
        accounts.put("bytes of requests", peer.requestBytes());
        accounts.put("bytes of output", ledger.openOutputBytes());
        accounts.put("bytes of watches and identities", ledger.watches().usedBytes());
        return accounts;
    }

    private void awaitNone(Invariant invariant, Supplier<List<String>> problems) {
        long deadlineNanos = world.heap().nowNanos() + world.liveness().recoveryBoundNanos();
        for (List<String> found = problems.get(); !found.isEmpty(); found = problems.get()) {
            if (world.heap().nowNanos() >= deadlineNanos) {
                throw new InvariantViolation(invariant, found.get(0));
            }
            world.heap().runUntil(world.heap().nowNanos() + POLL_NANOS);
        }
    }
}
