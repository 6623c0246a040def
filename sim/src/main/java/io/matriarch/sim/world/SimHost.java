package io.matriarch.sim.world;

import io.matriarch.core.peer.Peer;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.sim.apache.ApacheDisk;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.check.ServerChecks;
import io.matriarch.sim.disk.DiskFileSystem;
import io.matriarch.sim.disk.PowerLoss;
import io.matriarch.sim.disk.VirtualDisk;
import io.matriarch.sim.net.ElectionMesh;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.storage.StorageException;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A simulated machine, with its disk, its clock, and its server process if one is running. */
final class SimHost implements ElectionMesh.Port {
    private static final long MILLI = 1_000_000;

    private final int sid;
    private final World world;
    private final RandomSource random;
    private final HostClock clock;
    private final CpuLoad cpuLoad;
    private final VirtualDisk disk;
    private final HostChecks checks;
    private final CrashPoints crashPoints;
    private final ApacheDisk apacheDisk = new ApacheDisk();
    private final @Nullable ApacheRelease release;

    private @Nullable HostedServer process;
    private int incarnation;
    private boolean isMachineDown;
    private boolean isAway;
    private boolean hasInherited;

    /** Puts the server's own disk back; null unless it runs on the disk of another ensemble. */
    private @Nullable Runnable unmount;

    /** The members in this server's zoo.cfg; null if they are those of the plan. */
    private @Nullable Configuration staticMembers;

    private int fileFactor = 1;
    private double forceFactor = 1;
    /** The duration of every fsync; 0 if it is random. */
    private long fixedForceNanos;

    private long hangEndNanos;
    private long forcingSinceNanos = Long.MAX_VALUE;

    SimHost(int sid, World world, RandomSource random) {
        this.sid = sid;
        this.world = world;
        this.random = random;
        this.clock = new HostClock(random.fork("clock"));
        this.cpuLoad = new CpuLoad(world, random.fork("cpu load"));
        this.disk = new VirtualDisk(random.fork("disk"));
        this.checks = new HostChecks(this, world.nextServerChecks());
        this.release = world.plan().releaseOf(sid);
        this.crashPoints = new CrashPoints(this, random.fork("crash points"));
        if (!world.plan().storageOptions().createsDatabase()) {
            allowEmptyDatabase();
        }
    }

    int sid() {
        return sid;
    }

    World world() {
        return world;
    }

    RandomSource chance() {
        return random;
    }

    HostClock clock() {
        return clock;
    }

    CpuLoad cpuLoad() {
        return cpuLoad;
    }

    VirtualDisk disk() {
        return disk;
    }

    HostChecks checks() {
        return checks;
    }

    CrashPoints crashPoints() {
        return crashPoints;
    }

    @Nullable
    HostedServer process() {
        return process;
    }

    /** Returns the running server. Throws if none is running. */
    HostedServer server() {
        return Objects.requireNonNull(process, "no process");
    }

    /** Returns the core of the running process, which must be a Matriarch server. */
    Peer peer() {
        return ((SimProcess) server()).peer();
    }

    /** Returns the modeled disk of a ZooKeeper server. */
    ApacheDisk apacheDisk() {
        return apacheDisk;
    }

    ServerChecks serverChecks() {
        return checks.server();
    }

    /** Returns the durable content of an epoch file. */
    @Nullable
    Bytes durableEpoch(String name) {
        return release == null
                ? disk.durableContent(HostStorage.EPOCH_DIRECTORY + "/" + name)
                : Bytes.utf8(Long.toString(apacheDisk.epoch(name)));
    }

    /** Returns the currentEpoch that a process would read now. It may survive a power loss even if it is not fsynced. */
    long seenEpoch() {
        if (release != null) {
            return apacheDisk.epoch("currentEpoch");
        }
        Bytes content = disk.seenContent(HostStorage.EPOCH_DIRECTORY + "/currentEpoch");
        return content == null || content.isEmpty()
                ? 0
                : Long.parseLong(content.asUtf8().strip());
    }

    /** Returns whether a Matriarch server has an uncommitted configuration on disk. */
    boolean hasPendingConfiguration() {
        return disk.durableContent("/conf/zoo.cfg.dynamic.next") != null;
    }

    Configuration staticMembers() {
        return staticMembers == null ? world.plan().configuration() : staticMembers;
    }

    /** Edits the zoo.cfg of a Matriarch server that is down. */
    void setStaticMembers(Configuration members) {
        staticMembers = members;
    }

    boolean isMatriarch() {
        return release == null;
    }

    boolean isUp() {
        return process != null;
    }

    // --- lifecycle ---------------------------------------------------------------------------------------------------

    /** Starts a process from the state on disk, unless one is running. */
    void start() {
        if (process != null || isAway) {
            return;
        }
        if (isMachineDown) {
            isMachineDown = false;
            world.network().machineBack(sid);
        }
        world.trace().note(world.heap().nowNanos(), sid, "starts");
        checks.restarted();
        disk.forgetFailure();
        try {
            incarnation++;
            process =
                    release == null ? new SimProcess(this, incarnation) : new ApacheProcess(this, incarnation, release);
        } catch (PowerLoss e) {
            losePower(Objects.requireNonNullElse(e.getMessage(), ""));
        } catch (StorageException e) {
            checks.startFailed(e);
            world.trace().note(world.heap().nowNanos(), sid, "does not start: " + e.getMessage());
            world.restartLater(this);
        } catch (InvariantViolation e) {
            throw e;
        } catch (RuntimeException e) {
            throw new InvariantViolation(Invariant.NO_CRASH, "server " + sid + " does not start: " + e, e);
        }
    }

    /** Kills the process and schedules a restart. The machine stays up, so all written data survives. */
    void kill(String why) {
        if (postponeIfUnsafe(() -> kill(why))) {
            return;
        }
        HostedServer old = process;
        if (old != null) {
            world.trace().note(world.heap().nowNanos(), sid, why);
            gone(old, false);
        }
        world.restartLater(this);
    }

    /** Kills the process without scheduling a restart. */
    void stop() {
        HostedServer old = process;
        if (old != null) {
            gone(old, false);
        }
    }

    /** Cuts the power without scheduling a restart. The peers receive no reset. */
    void switchOff() {
        if (process != null) {
            gone(process, true);
        }
        isMachineDown = true;
        disk.losePower();
    }

    /** Kills the process and restarts it after this time. */
    void killFor(long nanos) {
        if (postponeIfUnsafe(() -> killFor(nanos))) {
            return;
        }
        HostedServer old = process;
        if (old != null) {
            world.trace().note(world.heap().nowNanos(), sid, "killed");
            gone(old, false);
            isAway = true;
            world.heap().after(nanos, () -> {
                isAway = false;
                start();
            });
        }
    }

    /** Ends a downtime that {@link #killFor} or {@link #losePowerFor} began. */
    void startEarly() {
        isAway = false;
        start();
    }

    /** Cuts the power, so the disk loses data that was not fsynced. */
    void losePower(String when) {
        if (postponeIfUnsafe(() -> losePower(when))) {
            return;
        }
        world.trace().note(world.heap().nowNanos(), sid, "loses power: " + when);
        boolean isSilent = random.hits(0.5);
        if (process != null) {
            gone(process, isSilent);
        }
        isMachineDown = isSilent;
        disk.losePower();
        apacheDisk.losePower(random);
        world.restartLater(this);
    }

    /** Cuts the power and restarts the machine after this time. */
    void losePowerFor(long nanos) {
        if (postponeIfUnsafe(() -> losePowerFor(nanos))) {
            return;
        }
        isAway = true;
        losePower("for long");
        world.heap().after(nanos, () -> {
            isAway = false;
            start();
        });
    }

    /** Postpones a fault that would trigger a known bug of this ZooKeeper release. Returns whether it was postponed. */
    private boolean postponeIfUnsafe(Runnable blow) {
        boolean isSpared = process != null && process.mayNotCrash();
        if (isSpared) {
            world.heap().after(MILLI, blow);
        }
        return isSpared;
    }

    /** Kills the process, if there is one, and removes the data directory. The configuration files are on another disk. */
    void loseDisk() {
        world.trace().note(world.heap().nowNanos(), sid, "loses its disk");
        stop();
        disk.wipe(HostStorage.DATA_DIRECTORY);
        checks.diskLost();
        world.restartLater(this);
    }

    /** Gives the server the files of an earlier run before its first start. Without files, it keeps its new disk. */
    void inherit(SortedMap<String, Bytes> files) {
        hasInherited = true;
        if (!files.isEmpty()) {
            disk.wipe(HostStorage.DATA_DIRECTORY);
            files.forEach(disk::overwrite);
        }
    }

    boolean hasInherited() {
        return hasInherited;
    }

    /** The next process starts on the data directory of another ensemble. */
    void mountForeign(SortedMap<String, Bytes> image) {
        unmount = disk.mount(image);
    }

    boolean isForeign() {
        return unmount != null;
    }

    /** Restarts the server on its own disk, if it has another. */
    void unmountForeign() {
        Runnable restore = unmount;
        if (restore != null) {
            stop();
            restore.run();
            unmount = null;
            world.restartLater(this);
        }
    }

    /** Creates the {@code initialize} marker, which allows a server to start with an empty database (DISK-1.2). */
    private void allowEmptyDatabase() {
        DiskFileSystem files = new DiskFileSystem(disk);
        try {
            files.openForWriting(HostStorage.DATA_DIRECTORY + "/initialize").close();
            files.forceDirectory(HostStorage.DATA_DIRECTORY);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void gone(HostedServer old, boolean isSilent) {
        process = null;
        setForcing(false);
        disk.disarm();
        old.end(isSilent);
        world.mesh().processGone(sid, isSilent);
    }

    // --- disk latency ------------------------------------------------------------------------------------------------

    void slowDisk(double factor) {
        forceFactor = factor;
    }

    /** Slows down the writing of snapshots and the reading of the log. */
    void slowFiles(int factor) {
        fileFactor = factor;
    }

    /** Blocks all new fsyncs until {@code nanos} from now. */
    void hangDisk(long nanos) {
        world.trace().note(world.heap().nowNanos(), sid, "its disk hangs for " + nanos / MILLI + " ms");
        hangEndNanos = world.heap().nowNanos() + nanos;
    }

    /** Lets new fsyncs complete normally. */
    void endHang() {
        hangEndNanos = 0;
    }

    /** Makes every fsync take exactly {@code nanos}. */
    void fixForceNanos(long nanos) {
        fixedForceNanos = nanos;
    }

    /** Returns the duration of the next fsync, including the wait for a CPU afterward. */
    long forceNanos() {
        if (fixedForceNanos > 0) {
            return fixedForceNanos;
        }
        long usual = (long) (forceFactor
                * (world.plan().forceNanos() / 2
                        + random.exponential(world.plan().forceNanos())));
        return world.liveness()
                .fsync(usual + Math.max(0, hangEndNanos - world.heap().nowNanos()) + cpuLoad.waitNanos(0));
    }

    /** Records the start or end of an fsync. */
    void setForcing(boolean isForcing) {
        forcingSinceNanos = isForcing ? world.heap().nowNanos() : Long.MAX_VALUE;
    }

    /** Returns how long the current fsync has been running, or 0 if there is none. */
    long forcingNanos() {
        return forcingSinceNanos == Long.MAX_VALUE ? 0 : world.heap().nowNanos() - forcingSinceNanos;
    }

    /** Returns the time to write one piece of a file. */
    long fileNanos() {
        return fileFactor * random.between(MILLI / 50, MILLI);
    }

    // --- ports -------------------------------------------------------------------------------------------------------

    /** A standalone server has no election port. */
    @Override
    public VirtualNetwork.Answer answer() {
        boolean isStandalone = staticMembers != null && WorldPlan.isStandalone(sid, staticMembers);
        return isUp() && isStandalone ? VirtualNetwork.Answer.REFUSE : machineAnswer();
    }

    private VirtualNetwork.Answer machineAnswer() {
        if (isMachineDown) {
            return VirtualNetwork.Answer.SILENCE;
        }
        return process == null ? VirtualNetwork.Answer.REFUSE : VirtualNetwork.Answer.ACCEPT;
    }

    VirtualNetwork.Acceptor clientPort() {
        return new ProcessPort(HostedServer::isListeningForClients, HostedServer::acceptClient);
    }

    VirtualNetwork.Acceptor quorumPort() {
        return new ProcessPort(HostedServer::isListeningForLearners, HostedServer::acceptLearner);
    }

    VirtualNetwork.Acceptor observerPort() {
        return new ProcessPort(HostedServer::isListeningForObservers, (server, stream) -> {
            String observer = world.plan().kindOf(stream.node(0));
            world.tally()
                    .count(
                            CoverageCounters.OBSERVING,
                            observer + " at " + world.plan().kindOf(sid));
            return server.acceptObserver(stream);
        });
    }

    /** A port that belongs to the process that is running when a connection attempt arrives. */
    private final class ProcessPort implements VirtualNetwork.Acceptor {
        private final Predicate<HostedServer> isOpen;
        private final BiFunction<HostedServer, Stream, StreamEnd> acceptance;

        ProcessPort(Predicate<HostedServer> isOpen, BiFunction<HostedServer, Stream, StreamEnd> acceptance) {
            this.isOpen = isOpen;
            this.acceptance = acceptance;
        }

        @Override
        public VirtualNetwork.Answer answer() {
            VirtualNetwork.Answer answer = machineAnswer();
            return process != null && !isOpen.test(process) ? VirtualNetwork.Answer.REFUSE : answer;
        }

        @Override
        public StreamEnd accept(Stream stream) {
            return acceptance.apply(Objects.requireNonNull(process), stream);
        }
    }

    @Override
    public void linkUp(int peer) {
        if (process != null) {
            process.electionLinkUp(peer);
        }
    }

    @Override
    public void linkDown(int peer) {
        if (process != null) {
            process.electionLinkDown(peer);
        }
    }

    @Override
    public void refused(int peer) {
        if (process != null) {
            process.refused(peer);
        }
    }

    @Override
    public boolean isLooking() {
        return process instanceof SimProcess matriarch
                && matriarch.peer().status().role() == PeerState.LOOKING;
    }

    /** Delivers a raw election frame if a Matriarch process is running. */
    void frame(int from, Bytes body) {
        if (process instanceof SimProcess matriarch) {
            matriarch.frame(from, body);
        }
    }

    /** A repair message arrives. */
    void repairReceived(int from, Bytes body) {
        if (!isMatriarch()) {
            throw new InvariantViolation(
                    Invariant.PEER_UNHARMED, "server " + from + " sends a repair message to ZooKeeper server " + sid);
        }
        if (process instanceof SimProcess matriarch) {
            matriarch.repairReceived(from, body);
        }
    }

    /** Delivers a raw election frame only if a Matriarch process is serving and can process it immediately. */
    void frameIfServing(int from, Bytes body) {
        if (process instanceof SimProcess matriarch && matriarch.isServing() && matriarch.isIdle()) {
            matriarch.frame(from, body);
        }
    }

    @Override
    public void received(int from, Notification notification) {
        if (process != null) {
            process.notified(from, notification);
        }
    }
}
