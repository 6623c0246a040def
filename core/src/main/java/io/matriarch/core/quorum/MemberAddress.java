package io.matriarch.core.quorum;

import io.matriarch.wire.election.HostPort;

/**
 * One address at which other servers reach a member.
 *
 * @param host the configured host name or IP literal, without brackets; the core never resolves it
 * @param quorumPort the port that learners connect to while the member leads, 1 to 65535
 * @param electionPort the port for election notifications, 1 to 65535
 */
public record MemberAddress(String host, int quorumPort, int electionPort) {
    /** Whether the host is a wildcard. The member then listens on all interfaces, but others cannot connect to this address. */
    public boolean isWildcard() {
        return new HostPort(host, quorumPort).isWildcard();
    }

    /** Whether both addresses match. A wildcard matches any host. */
    boolean matches(MemberAddress other) {
        boolean isSameHost = isWildcard() || other.isWildcard() || host.equals(other.host);
        return isSameHost && quorumPort == other.quorumPort && electionPort == other.electionPort;
    }

    /** Formats as {@code host:quorumPort:electionPort}, with an IPv6 literal in brackets. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + quorumPort + ":" + electionPort;
    }
}
