package io.matriarch.sim.world;

import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;

/**
 * Sends invalid input to the election port of a Matriarch server: malformed frames from members and non-members, and notifications from
 * non-members (ELECTION-2.5, ELECTION-8.11). It never forges a valid notification from a member.
 */
final class StrayMessages {
    private static final long MILLI = 1_000_000;
    private static final int STRANGER = 99;
    /** Higher than any round or epoch in a run. */
    private static final int HIGH = 1_000_000;

    private final World world;
    private final RandomSource random;

    StrayMessages(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    /** Sends a few frames in sequence. */
    void visit(SimHost host) {
        long at = 0;
        for (int left = (int) random.between(1, 6); left > 0; left--) {
            at += random.between(0, 20) * MILLI;
            boolean isOfMember = random.hits(0.3);
            int from = isOfMember ? random.pick(world.hosts()).sid() : STRANGER;
            Bytes frame = isOfMember || random.hits(0.3)
                    ? unreadable()
                    : word(!world.plan().isReconfigurable()).encode();
            world.heap().after(at, () -> host.frame(from, frame));
            if (random.hits(0.5)) {
                world.heap()
                        .after(
                                at,
                                () -> host.frameIfServing(STRANGER, word(true).encode()));
            }
        }
    }

    /** Returns a frame that is too short, has an invalid state, or has a truncated configuration. */
    private Bytes unreadable() {
        byte[] bytes = new byte[(int) random.between(0, 60)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.below(256);
        }
        boolean isLong = bytes.length >= 4;
        if (isLong) {
            bytes[0] = -1; // a negative state is invalid
        }
        return Bytes.wrap(bytes);
    }

    /** Returns a non-member's vote for itself or a member, often in a high round, with the highest history and a configuration. */
    private Notification word(boolean isConfigurationRead) {
        PeerState state =
                random.pick(List.of(PeerState.LOOKING, PeerState.LOOKING, PeerState.FOLLOWING, PeerState.LEADING));
        int leader = random.hits(0.5) ? STRANGER : random.pick(world.hosts()).sid();
        long round = random.hits(0.5) ? HIGH : random.between(1, 10);
        return new Notification(
                state,
                new ServerId(leader),
                Zxid.of(HIGH, 1),
                round,
                HIGH,
                Notification.VERSION,
                configuration(isConfigurationRead));
    }

    /**
     * Returns a valid or an unparsable configuration. With reconfiguration enabled, a looking server adopts any valid one, as ZooKeeper
     * does, so it must get the unparsable one. A serving server can get either.
     */
    private static String configuration(boolean isRead) {
        String version = "version=" + Long.toHexString(Zxid.of(HIGH, 1).value());
        return (isRead ? "server.99=10.0.0.99:2888:3888:participant\n" : "server.x=nowhere:y\n") + version;
    }
}
