package io.matriarch.sim.world;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import org.jspecify.annotations.Nullable;

/** A connection that probes whether the machine at the other end of {@code link} responds. It is closed immediately. */
record ReachabilityProbe(SimProcess asking, LinkId link) implements VirtualNetwork.Dialler {
    @Override
    public @Nullable StreamEnd connected(Stream stream) {
        asking.deliver(new Event.HostResponded(link, false));
        return null;
    }

    @Override
    public void failed(String reason) {
        if (reason.contains("refused")) {
            asking.deliver(new Event.HostResponded(link, true));
        }
    }
}
