package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A world in which a test says what happens, and waits for what comes of it. */
final class ScriptedWorld {
    private static final int SEED = 1;
    private static final long MILLI = 1_000_000;
    private static final int LIMIT_MILLIS = 30_000;

    private final World world;
    private int clients;

    ScriptedWorld(WorldPlan plan, WorldParts parts) {
        this(SEED, plan, parts);
    }

    /** {@code seed} decides delays. */
    ScriptedWorld(long seed, WorldPlan plan, WorldParts parts) {
        world = new World(seed, plan, parts, null, false);
    }

    SimHost host(int sid) {
        return world.hosts().get(sid - 1);
    }

    /** A client that creates so many znodes through {@code sid}, one after the other. */
    ScriptedWriter writer(int sid, int writes) {
        return writer(sid, writes, 0);
    }

    /** A client that creates one ephemeral znode and is then silent. */
    ScriptedWriter owner(int sid) {
        return writer(sid, 1, 1);
    }

    private ScriptedWriter writer(int sid, int writes, int flags) {
        clients++;
        ScriptedWriter writer = new ScriptedWriter(clients, writes, flags);
        world.network().dial(ScriptedWriter.FIRST_NODE + clients, sid, host(sid).clientPort(), writer);
        return writer;
    }

    boolean isServing(int sid) {
        return host(sid).isUp() && host(sid).server().isServing();
    }

    boolean isLeading(int sid) {
        return host(sid).isUp() && host(sid).server().isEstablishedLeader();
    }

    /** What {@code from} sends does not reach {@code to}. */
    void cutOneWay(int from, int to) {
        world.topology().block(from, to);
    }

    void heal() {
        world.topology().heal();
    }

    /** An operator asks {@code sid} for other members. */
    void reconfigure(int sid, Configuration wanted) {
        String members = wanted.text()
                .lines()
                .filter(line -> !line.startsWith("version="))
                .collect(Collectors.joining(","));
        SimProcess process = (SimProcess) host(sid).server();
        new Operator(world, new RandomSource(SEED)).ask(process, new Request.Reconfig(null, null, members, -1));
    }

    /** Who is a member, as far as this server knows. */
    Configuration configuration(int sid) {
        return host(sid).server().configuration();
    }

    Zxid applied(int sid) {
        return host(sid).server().tree().lastApplied();
    }

    long digest(int sid) {
        return host(sid).server().tree().digest();
    }

    /** Whether the first {@code servers} serve, with one configuration. */
    boolean isAtRest(int servers) {
        for (int sid = 1; sid <= servers; sid++) {
            if (!isServing(sid) || !configuration(sid).equals(configuration(1))) {
                return false;
            }
        }
        return true;
    }

    void runMicros(long micros) {
        world.heap().runUntil(world.heap().nowNanos() + micros * 1_000);
    }

    void runFor(long millis) {
        world.heap().runUntil(world.heap().nowNanos() + millis * MILLI);
    }

    void until(BooleanSupplier condition) {
        long limit = world.heap().nowNanos() + LIMIT_MILLIS * MILLI;
        while (!condition.getAsBoolean()) {
            assertThat(world.heap().nowNanos())
                    .as(() -> "it happens within 30 s: " + describe())
                    .isLessThan(limit);
            runFor(1);
        }
    }

    private String describe() {
        return world.hosts().stream()
                .map(host -> host.sid() + (host.isUp() ? " " + host.server().describe() : " down"))
                .collect(Collectors.joining("; "));
    }
}
