package io.matriarch.sim.world;

import io.matriarch.core.port.Event;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into the quorum ports of otherwise healthy servers. Either another program has bound the port, or a firewall drops or
 * rejects connections from some or all peers. Existing connections are not affected.
 */
final class QuorumPorts {
    /** The result of connecting to a faulty port. */
    enum Trouble {
        /** The connection is refused. */
        REFUSES,
        /** The connection is accepted but never responds. */
        MUTE,
        /** The packets are dropped. */
        DROPS
    }

    private record Way(int from, int to) {}

    private static final String TAKEN = "another program listens on the quorum port";

    private final Map<Way, Trouble> troubles = new HashMap<>();
    private final Set<Integer> taken = new HashSet<>();

    /** Makes the quorum port of {@code to} unreachable for {@code from}. */
    void trouble(int from, int to, Trouble trouble) {
        troubles.put(new Way(from, to), trouble);
    }

    /** Lets another program bind the currently unused port of {@code host}, and notifies the server. */
    void take(World world, SimHost host, Trouble trouble) {
        taken.add(host.sid());
        world.hosts().forEach(other -> trouble(other.sid(), host.sid(), trouble));
        tell(host, TAKEN);
    }

    /** Removes all faults from the port of {@code host}. */
    void heal(SimHost host) {
        troubles.keySet().removeIf(way -> way.to() == host.sid());
        if (taken.remove(host.sid())) {
            tell(host, null);
        }
    }

    private static void tell(SimHost host, @Nullable String problem) {
        if (host.process() instanceof SimProcess matriarch) {
            matriarch.deliver(new Event.QuorumPortChecked(problem));
        }
    }

    /** Returns whether any server cannot reach the port of {@code sid}. */
    boolean isTroubled(int sid) {
        return troubles.keySet().stream().anyMatch(way -> way.to() == sid);
    }

    /** Returns why server {@code sid} cannot listen, or null if it can. */
    @Nullable
    String problem(int sid) {
        return taken.contains(sid) ? TAKEN : null;
    }

    /** Returns the port of {@code to} with the faults that {@code from} experiences. */
    VirtualNetwork.Acceptor between(int from, int to, VirtualNetwork.Acceptor port) {
        return new VirtualNetwork.Acceptor() {
            @Override
            public VirtualNetwork.Answer answer() {
                Trouble trouble = troubles.get(new Way(from, to));
                if (trouble == null || port.answer() == VirtualNetwork.Answer.SILENCE) {
                    return port.answer();
                }
                return switch (trouble) {
                    case REFUSES -> VirtualNetwork.Answer.REFUSE;
                    case MUTE -> VirtualNetwork.Answer.ACCEPT;
                    case DROPS -> VirtualNetwork.Answer.SILENCE;
                };
            }

            @Override
            public StreamEnd accept(Stream stream) {
                return troubles.containsKey(new Way(from, to)) ? new Mute() : port.accept(stream);
            }
        };
    }

    /** Discards all messages. */
    private static final class Mute implements StreamEnd {
        @Override
        public void received(Object message) {
            // discarded
        }

        @Override
        public void closed(String reason) {
            // ignored
        }
    }
}
