package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.port.Event;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.PollDatagram;
import io.matriarch.wire.election.VoteDatagram;
import java.util.List;

/**
 * Simulates the UDP ports of all servers. Datagrams can be lost, duplicated or delayed, and are forged as far as the algorithm claims to
 * tolerate it. Inactive in runs without UDP elections.
 */
final class Datagrams {
    private static final long MILLI = 1_000_000;
    private static final String ADDRESS = "s";
    /** Higher than any round or epoch in a run. */
    private static final int HIGH = 1_000_000;

    private final World world;
    private final RandomSource random;
    private final ElectionAlgorithm algorithm;
    private final DatagramChecks checks;
    private double lossShare;
    private double copyShare;
    private double lateShare;
    private boolean isForging;

    Datagrams(World world, RandomSource random) {
        this.world = world;
        this.random = random;
        this.algorithm = world.parts().algorithm();
        this.checks = new DatagramChecks(algorithm, world.plan().quorums());
    }

    DatagramChecks checks() {
        return checks;
    }

    void begin() {
        if (algorithm.isOverDatagrams()) {
            isForging = true;
            lossShare = random.below(4) / 10.0;
            copyShare = random.below(4) / 10.0;
            lateShare = random.below(4) / 10.0;
            forge();
        }
    }

    /** Sets the fractions of datagrams that are lost, duplicated and delayed. */
    void disturb(double loss, double copies, double late) {
        lossShare = loss;
        copyShare = copies;
        lateShare = late;
    }

    void end() {
        isForging = false;
        disturb(0, 0, 0);
    }

    void send(int from, int to, Bytes body) {
        int copies = random.hits(lossShare) ? 0 : random.hits(copyShare) ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            long lateNanos = random.hits(lateShare) ? random.between(1, 3_000) * MILLI : 0;
            long nanos = random.between(MILLI / 20, MILLI) + lateNanos;
            if (!world.topology().isBlocked(from, to)) {
                world.heap().after(nanos, () -> deliver(host(to), ADDRESS + from, from, body));
            }
        }
    }

    void answer(int from, String address, Bytes body) {
        if (address.startsWith(ADDRESS)) {
            send(from, Integer.parseInt(address.substring(ADDRESS.length())), body);
        }
    }

    /** Delivers a datagram if a Matriarch process is running. {@code from} is 0 for a sender that is not a member. */
    private static void deliver(SimHost host, String address, int from, Bytes body) {
        if (host.process() instanceof SimProcess matriarch) {
            matriarch.deliver(new Event.DatagramReceived(address, from == 0 ? null : new ServerId(from), body));
        }
    }

    private SimHost host(int sid) {
        return world.hosts().get(sid - 1);
    }

    // --- forgeries ---------------------------------------------------------------------------------------------------

    private void forge() {
        world.heap().after(random.between(5, 300) * MILLI, () -> {
            if (isForging) {
                visit(random.pick(world.hosts()));
                forge();
            }
        });
    }

    /** Sends a forged datagram. From a member's address, it is only one that is malformed, unsolicited or lacks a valid challenge. */
    private void visit(SimHost host) {
        int member = random.pick(world.hosts()).sid();
        int from = random.hits(0.5) ? 0 : member;
        ServerId leader = new ServerId(random.pick(world.hosts()).sid());
        Bytes body;
        if (random.hits(0.3)) {
            body = Bytes.wrap(new byte[(int) random.between(0, 60)]);
        } else if (algorithm == ElectionAlgorithm.POLLS) {
            int xid = (int) random.between(0, Integer.MAX_VALUE);
            body = new PollDatagram.Answer(xid, new ServerId(member), leader, Zxid.of(HIGH, 1)).encode();
        } else {
            from = algorithm == ElectionAlgorithm.CHALLENGED_DATAGRAMS ? from : 0;
            long round = random.hits(0.5) ? HIGH : random.between(1, 10);
            long tag = random.between(0, HIGH);
            PeerState state = random.pick(List.of(PeerState.FOLLOWING, PeerState.LEADING));
            body = (random.hits(0.5)
                            ? VoteDatagram.vote(tag, leader, Zxid.of(1, 1), round, random.between(0, HIGH))
                            : VoteDatagram.ack(tag, state, leader, Zxid.of(1, 1), round))
                    .encode();
        }
        deliver(host, from == 0 ? "elsewhere" : ADDRESS + from, from, body);
    }
}
