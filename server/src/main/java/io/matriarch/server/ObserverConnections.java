package io.matriarch.server;

import io.matriarch.core.zab.role.ObserverLink;
import io.matriarch.server.admin.ObserverLine;
import io.matriarch.server.link.LinkTable;
import io.matriarch.server.quorum.LearnerTraffic;
import io.matriarch.server.quorum.QuorumLink;
import java.util.ArrayList;
import java.util.List;

/** Lists the connected observers with their traffic counters. Event loop only. */
final class ObserverConnections {
    private final LinkTable links;

    ObserverConnections(LinkTable links) {
        this.links = links;
    }

    List<ObserverLine> of(List<ObserverLink> observers) {
        List<ObserverLine> lines = new ArrayList<>();
        for (ObserverLink observer : observers) {
            if (links.get(observer.link()) instanceof QuorumLink link) {
                LearnerTraffic traffic = link.traffic();
                lines.add(new ObserverLine(
                        observer.sid(),
                        link.address(),
                        traffic.establishedMillis(),
                        link.waitingBytes(),
                        traffic.received(),
                        traffic.sent(),
                        traffic.requests(),
                        traffic.lastZxid()));
            }
        }
        return lines;
    }

    /** Resets the traffic counters of these observers. */
    void reset(List<ObserverLink> observers) {
        for (ObserverLink observer : observers) {
            if (links.get(observer.link()) instanceof QuorumLink link) {
                link.traffic().reset();
            }
        }
    }
}
