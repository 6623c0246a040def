package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.peer.IntegrityStatus;
import java.util.List;

/** Finds the voters from which progress may be demanded. */
final class HealthyQuorum {
    private final World world;

    HealthyQuorum(World world) {
        this.world = world;
    }

    /** Whether a server can lead, follow and be counted in an election. Every reason to excuse a running server belongs here. */
    private boolean isHealthy(SimHost host) {
        return host.isUp()
                && !host.isForeign()
                && !host.checks().isDiskNew()
                && (!host.isMatriarch() || mayVote(host.peer().status().integrity()))
                && !world.quorumPorts().isTroubled(host.sid());
    }

    /** An empty server that starts late cannot always tell that it is new (ZAB-21). */
    private static boolean mayVote(IntegrityStatus integrity) {
        return integrity.damage() == null && !integrity.isEmptyMember();
    }

    /** Returns the healthy, connected servers if they include a quorum; otherwise an empty list. */
    List<SimHost> find() {
        if (world.conditions().isLossy() || (needsHealing() && !world.isHealed())) {
            return List.of();
        }
        List<SimHost> healthy = world.hosts().stream().filter(this::isHealthy).toList();
        for (SimHost member : healthy) {
            List<SimHost> side =
                    healthy.stream().filter(other -> !isCut(member, other)).toList();
            if (isQuorum(side) && isOnePartition(side)) {
                return side;
            }
        }
        return List.of();
    }

    /**
     * ZooKeeper servers can need the operator, who acts only after the faults. Datagrams are lost until then. A tie between two different
     * trees lasts until all voters are back.
     */
    private boolean needsHealing() {
        return !world.plan().apache().isEmpty()
                || world.parts().algorithm() != ElectionAlgorithm.FAST
                || world.hosts().stream()
                        .anyMatch(host -> host.serverChecks().digests().hasHeldChange());
    }

    /** With reconfiguration or an oracle, the servers can disagree about the quorum, so all of them are required. */
    boolean isQuorum(List<SimHost> servers) {
        WorldPlan plan = world.plan();
        return (plan.isReconfigurable() || plan.hasOracle())
                ? servers.size() == plan.servers()
                : plan.quorums().isQuorum(sid -> servers.contains(world.hosts().get(sid - 1)));
    }

    /** Whether every running server reaches either all of {@code side} or none of it. */
    private boolean isOnePartition(List<SimHost> side) {
        return world.hosts().stream()
                .filter(SimHost::isUp)
                .allMatch(host -> side.stream().noneMatch(member -> isCut(host, member))
                        || side.stream().allMatch(member -> isCutBothWays(host, member)));
    }

    boolean isCut(SimHost a, SimHost b) {
        return a != b && world.topology().isCut(a.sid(), b.sid());
    }

    private boolean isCutBothWays(SimHost a, SimHost b) {
        return a != b
                && world.topology().isBlocked(a.sid(), b.sid())
                && world.topology().isBlocked(b.sid(), a.sid());
    }
}
