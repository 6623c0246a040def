package io.matriarch.server.election;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The peers that {@link ElectionLinks} tracks: all members and a bounded number of non-members. */
final class PeerTable {
    /** The limit on tracked servers that are not in the configuration. */
    static final int MAX_STRANGERS = 16;
    /** The same limit for a single remote address. */
    static final int MAX_STRANGERS_PER_ORIGIN = 8;

    private final ServerId self;
    private final Map<ServerId, PeerLink> peers = new TreeMap<>();

    PeerTable(ServerId self) {
        this.self = self;
    }

    @Nullable
    PeerLink get(ServerId sid) {
        return peers.get(sid);
    }

    /** Returns all peers in ascending order of id. */
    Collection<PeerLink> all() {
        return peers.values();
    }

    /** Adds, updates and removes members. A removed member that is still connected is kept as a non-member. */
    void replaceMembers(long now, Map<ServerId, List<HostPort>> members) {
        for (PeerLink peer : List.copyOf(peers.values())) {
            if (peer.isMember() && !members.containsKey(peer.sid)) {
                peer.configured = List.of();
                peer.origin = "";
                peer.pending = null;
                removeIfIdleNonMember(peer);
            }
        }
        members.forEach((sid, addresses) -> {
            if (!sid.equals(self)) {
                PeerLink peer = peers.computeIfAbsent(sid, added -> new PeerLink(added, addresses, now));
                if (!peer.configured.equals(addresses)) {
                    peer.configured = addresses;
                    peer.failures = 0;
                    peer.nextDialNanos = now;
                }
                peer.origin = null;
            }
        });
    }

    /** Returns the peer with this id, adding a non-member if necessary. Returns null if there are too many non-members. */
    @Nullable
    PeerLink getOrAdd(long now, ServerId sid, String origin) {
        PeerLink known = peers.get(sid);
        if (known != null) {
            return known;
        }
        List.copyOf(peers.values()).forEach(this::removeIfIdleNonMember);
        int strangers = 0;
        int alike = 0;
        for (PeerLink peer : peers.values()) {
            strangers += peer.isMember() ? 0 : 1;
            alike += origin.equals(peer.origin) ? 1 : 0;
        }
        if (strangers >= MAX_STRANGERS || alike >= MAX_STRANGERS_PER_ORIGIN) {
            return null;
        }
        PeerLink stranger = new PeerLink(sid, List.of(), now);
        stranger.origin = origin;
        peers.put(sid, stranger);
        return stranger;
    }

    void removeIfIdleNonMember(PeerLink peer) {
        if (!peer.isMember() && !peer.isConnectedOrDialling() && !peer.owesCall) {
            peers.remove(peer.sid);
        }
    }
}
