package io.matriarch.sim.world;

import io.matriarch.core.port.Effect;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Crashes a process directly before or after a randomly chosen kind of protocol step, where recovery is hardest. */
final class CrashPoints {
    private record Point(String name, Predicate<Effect> matches) {}

    private static final List<Point> POINTS = List.of(
            new Point("storing the accepted epoch", effect -> effect instanceof Effect.StoreAcceptedEpoch),
            new Point("storing the current epoch", effect -> effect instanceof Effect.StoreCurrentEpoch),
            new Point("truncating", effect -> effect instanceof Effect.Truncate),
            new Point("installing a snapshot", effect -> effect instanceof Effect.InstallSnapshot),
            new Point("writing a snapshot", effect -> effect instanceof Effect.WriteSnapshot),
            new Point("finishing a snapshot", effect -> effect instanceof Effect.FinishSnapshot),
            new Point("sending a piece of a snapshot", effect -> effect instanceof Effect.SendSnapshotPiece),
            new Point("reading the log for a learner", effect -> effect instanceof Effect.ReadLog),
            new Point("appending", effect -> effect instanceof Effect.Append),
            new Point("answering a client", effect -> effect instanceof Effect.SendReply),
            sending(PacketType.LEADERINFO),
            sending(PacketType.ACKEPOCH),
            sending(PacketType.NEWLEADER),
            sending(PacketType.ACK),
            sending(PacketType.UPTODATE),
            sending(PacketType.PROPOSAL),
            sending(PacketType.COMMIT),
            sending(PacketType.TRUNC),
            sending(PacketType.DIFF));

    /** Used only by {@link Fault#CUT_SNAPSHOT} and never chosen at random. */
    private static final Point SNAPSHOT_SENT = new Point(
            "sending the last piece of a snapshot",
            effect -> effect instanceof Effect.SendSnapshotPiece send && send.piece() instanceof SnapshotPiece.End);

    /** Used by {@link Fault#CUT_TRUNCATION}. */
    private static final Point TRUNCATION_SENT = sending(PacketType.TRUNC);

    private final SimHost host;
    private final RandomSource random;
    private @Nullable Point armed;
    private Fault fault = Fault.CRASH_AT_STEP;
    private boolean isAfter;
    private boolean isPowerLost;
    private int remaining;

    CrashPoints(SimHost host, RandomSource random) {
        this.host = host;
        this.random = random;
    }

    /** Chooses a random crash point. It stays armed across restarts, because most points are reached only after one. */
    void arm() {
        armed = random.pick(POINTS);
        fault = Fault.CRASH_AT_STEP;
        isAfter = random.hits(0.5);
        isPowerLost = random.hits(0.5);
        remaining = random.hits(0.7) ? 1 : (int) random.between(2, 20);
    }

    /** Crashes the process directly after it has sent a complete snapshot. */
    void armForSnapshot() {
        armFor(SNAPSHOT_SENT, Fault.CUT_SNAPSHOT);
    }

    /** Crashes the process directly after it has sent TRUNC. */
    void armForTruncation() {
        armFor(TRUNCATION_SENT, Fault.CUT_TRUNCATION);
    }

    private void armFor(Point point, Fault cause) {
        fault = cause;
        armed = point;
        isAfter = true;
        isPowerLost = false;
        remaining = 1;
    }

    void disarm() {
        armed = null;
    }

    void before(Effect effect) {
        if (armed != null && armed.matches.test(effect) && --remaining == 0 && !isAfter) {
            crash("right before " + armed.name);
        }
    }

    void after() {
        if (armed != null && isAfter && remaining == 0) {
            crash("right after " + armed.name);
        }
    }

    private void crash(String when) {
        host.world().tally().injected(fault);
        armed = null;
        if (fault != Fault.CRASH_AT_STEP) {
            // Every server was armed, but only the first one crashes.
            host.world().hosts().stream()
                    .map(SimHost::crashPoints)
                    .filter(other -> other.fault == fault)
                    .forEach(CrashPoints::disarm);
        }
        if (isPowerLost) {
            host.losePower(when);
        } else {
            host.kill("killed " + when);
        }
    }

    private static Point sending(int type) {
        return new Point(
                "sending " + PacketType.name(type),
                effect -> effect instanceof Effect.SendPacket send
                        && send.packet().type() == type);
    }
}
