package io.matriarch.sim.world;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.quorum.ReconfigRules;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.FrozenTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.disk.DiskFileSystem;
import io.matriarch.sim.disk.VirtualDisk;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Produces data directories with a past, by running standalone servers and small ensembles. Records every znode that they acknowledge. */
final class PastHistories {
    /** The files of a server that has never run. */
    static final SortedMap<String, Bytes> EMPTY = new TreeMap<>();

    private static final long MILLI = 1_000_000;
    private static final int TICK_MILLIS = 200;
    private static final int LIMIT_MILLIS = 20_000;
    private static final int PIECE_BYTES = 4_096;
    private static final int RECOVERY_EPOCH = 1_000;

    private final WorldParts parts;
    private final RandomSource random;
    private final List<ScriptedWriter> writers = new ArrayList<>();

    PastHistories(WorldParts parts, RandomSource random) {
        this.parts = parts;
        this.random = random;
    }

    /** Connects a client that creates this many znodes with unique names. With 0, it only opens a session. */
    ScriptedWriter write(World world, SimHost host, int znodes) {
        ScriptedWriter writer = new ScriptedWriter(writers.size(), znodes);
        writers.add(writer);
        world.network().dial(ScriptedWriter.FIRST_NODE + writers.size(), host.sid(), host.clientPort(), writer);
        return writer;
    }

    /** The paths of all acknowledged creates, in every history. */
    List<String> acknowledged() {
        return writers.stream().flatMap(writer -> writer.paths().stream()).toList();
    }

    /** Starts a standalone server on {@code files} one or more times. A negative {@code znodes} means that no client connects. */
    SortedMap<String, Bytes> standalone(SortedMap<String, Bytes> files, int znodes) {
        SortedMap<String, Bytes> result = files;
        int starts = 1 + random.below(3);
        int usedAt = random.below(starts);
        for (int start = 0; start < starts; start++) {
            result = run(List.of(result), 1, start == usedAt ? znodes : -1).get(0);
        }
        return result;
    }

    /** Starts a server on {@code files} as an ensemble of one, as with {@code standaloneEnabled=false}. */
    SortedMap<String, Bytes> onlyMember(SortedMap<String, Bytes> files, int znodes) {
        WorldParts member = new WorldParts(
                parts.fileSystem(),
                config -> parts.tuning().apply(config).reconfig(ReconfigRules.DISABLED),
                parts.storedReport());
        return run(member, List.of(files), 1, znodes).get(0);
    }

    /** Runs the last {@code running} servers of an ensemble on these files, and returns the files of all. */
    List<SortedMap<String, Bytes>> run(List<SortedMap<String, Bytes>> files, int running, int znodes) {
        return run(parts, files, running, znodes);
    }

    private List<SortedMap<String, Bytes>> run(
            WorldParts used, List<SortedMap<String, Bytes>> files, int running, int znodes) {
        WorldPlan plan = ScriptedPlan.of(files.size(), 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.DEFAULT);
        World world = new World(random.nextLong(), plan, used, null, false);
        world.hosts().forEach(host -> host.inherit(files.get(host.sid() - 1)));
        List<SimHost> hosts = world.hosts().subList(files.size() - running, files.size());
        hosts.forEach(SimHost::start);
        until(world, () -> hosts.stream().allMatch(host -> host.server().isServing()));
        if (znodes >= 0) {
            ScriptedWriter writer = write(world, hosts.get(0), znodes);
            until(world, writer::isOver);
        }
        world.heap().runUntil(world.heap().nowNanos() + 100 * MILLI);
        hosts.forEach(SimHost::stop);
        return world.hosts().stream().map(host -> host.disk().durableImage()).toList();
    }

    /** Does what {@code matriarch recover} does to the data of a survivor. */
    SortedMap<String, Bytes> recovered(SortedMap<String, Bytes> files) {
        VirtualDisk disk = new VirtualDisk(random.fork("recovery"));
        files.forEach(disk::overwrite);
        DatabaseLoader loader = new DatabaseLoader();
        StorageLane lane = StorageLane.open(
                new DiskFileSystem(disk),
                StorageOptions.in(HostStorage.DATA_DIRECTORY).withPreAllocBytes(0),
                loader);
        DataTree tree = loader.recovered().tree();
        Zxid zxid = Zxid.ofRestored(RECOVERY_EPOCH);
        RestoredTree.expireSessions(tree);
        RestoredTree.mark(tree, zxid, 0);
        try (FrozenTree view = tree.freeze()) {
            for (SnapshotPiece piece = view.next(PIECE_BYTES); piece != null; piece = view.next(PIECE_BYTES)) {
                lane.writeSnapshot(new Effect.WriteSnapshot(1, zxid, piece));
            }
        }
        lane.installRecovered(1, EnsembleId.ofRecovery(RECOVERY_EPOCH, (int) random.nextLong()));
        lane.close();
        return disk.durableImage();
    }

    private static void until(World world, BooleanSupplier condition) {
        long limitNanos = world.heap().nowNanos() + LIMIT_MILLIS * MILLI;
        while (!condition.getAsBoolean()) {
            InvariantViolation.require(
                    world.heap().nowNanos() < limitNanos,
                    Invariant.PROGRESS,
                    () -> "an earlier ensemble does not serve");
            world.heap().runUntil(world.heap().nowNanos() + 10 * MILLI);
        }
    }
}
