package io.matriarch.sim.world;

import io.matriarch.sim.client.BulkWorkload;
import io.matriarch.sim.client.SimClient;
import io.matriarch.sim.net.Bandwidth;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Drives the clients that fill a small heap. They send in bursts, and some send or read slowly or not at all. */
final class BulkLoad {
    private static final long MILLI = 1_000_000;
    private static final int FIRST_NODE = SimClient.FIRST + 20;

    private final World world;
    private final RandomSource random;
    private final List<SimClient> clients = new ArrayList<>();
    private final Map<Integer, String> kinds = new HashMap<>();

    BulkLoad(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    List<SimClient> clients() {
        return clients;
    }

    /** Starts clients that compete for the memory of one server. */
    void begin(int writers, int readers, boolean areSlow) {
        SimHost host = random.pick(world.hosts());
        for (int i = 0; i < writers + readers; i++) {
            BulkWorkload.Role reading = i % 2 == 0 ? BulkWorkload.Role.READER : BulkWorkload.Role.WATCHER;
            boolean isWriter = i < writers;
            int node = FIRST_NODE + i;
            int ticks = random.pick(List.of(2, 4, 10, 20));
            SimClient client = world.newClient(node, ticks * world.plan().tickMillis(), false);
            clients.add(client);
            client.start(
                    new BulkWorkload(node, isWriter ? BulkWorkload.Role.WRITER : reading, random.fork("bulk " + i)));
            keepOn(host, client);
            sendBursts(client, (isWriter ? 400 + 400L * writers : 1_000) * MILLI);
            if (areSlow && i > 0) {
                changeSpeed(client, isWriter);
            }
        }
    }

    /** Shrinks the tree, so that a server with a smaller heap must rejoin. */
    void end() {
        clients.forEach(SimClient::cleanUp);
    }

    private void keepOn(SimHost host, SimClient client) {
        if (!world.isHealed()) {
            if (World.isServing(host)) {
                client.moveTo(host.sid());
            }
            world.heap().after(500 * MILLI, () -> keepOn(host, client));
        }
    }

    private void sendBursts(SimClient client, long meanNanos) {
        world.heap().after(random.between(0, 2 * meanNanos), () -> {
            if (!world.isHealed()) {
                client.burst((int) random.between(2, 8));
                sendBursts(client, meanNanos);
            }
        });
    }

    private void changeSpeed(SimClient client, boolean isWriter) {
        world.heap().after(random.between(1_500, 5_000) * MILLI, () -> {
            if (world.isHealed()) {
                return;
            }
            long rate = random.pick(List.of(0L, 0L, 1L << 10, 4L << 10, 16L << 10, Bandwidth.UNLIMITED));
            world.network()
                    .bandwidth()
                    .limit(client.node(), isWriter ? rate : Bandwidth.UNLIMITED, isWriter ? Bandwidth.UNLIMITED : rate);
            if (rate != Bandwidth.UNLIMITED) {
                String kind = (rate == 0 ? "stalled " : "slow ") + (isWriter ? "sender" : "reader");
                world.trace().note(world.heap().nowNanos(), "world", "client " + client.node() + " is a " + kind);
                kinds.put(client.node(), kind);
                client.burst(4);
            } else {
                kinds.remove(client.node());
            }
            changeSpeed(client, isWriter);
        });
    }

    /** Describes the speed of a client for the coverage counters. */
    String kindOf(int node) {
        return kinds.getOrDefault(node, "other client");
    }
}
