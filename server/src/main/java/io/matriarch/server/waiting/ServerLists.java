package io.matriarch.server.waiting;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares this server's list of members with the list that another server reports. */
final class ServerLists {
    private ServerLists() {}

    /**
     * Describes a difference between two configurations of the same version that can prevent an election, or returns null. Only ids, roles
     * and ports are compared, because a host can be written in several ways.
     *
     * @param theirs the configuration text from the other server's notifications; ignored if null or malformed
     */
    static @Nullable String difference(ServerId self, Configuration local, @Nullable String theirs) {
        Configuration other = parsed(theirs);
        if (other == null || other.version() != local.version()) {
            return null; // the older configuration is about to be replaced by the newer one
        }
        // An observer can join without being listed.
        if (other.member(self) == null && !local.isObserver(self)) {
            return "its server list does not include server " + self;
        } else if (!other.participants().equals(local.participants())) {
            return "its server list has the voters " + names(other.participants()) + ", but this server's list has "
                    + names(local.participants());
        }
        for (Member member : local.members().values()) {
            Member there = other.member(member.sid());
            if (there != null && !ports(there).equals(ports(member))) {
                return "its server list has server " + member.sid() + " on ports " + ports(there)
                        + ", but this server's list has " + ports(member);
            }
        }
        return null;
    }

    /**
     * Describes a mismatch between the election port that a server reports and the one configured for it here, or returns null.
     *
     * @param claimed the election addresses that the server reported when it connected
     */
    static @Nullable String otherPort(Member member, List<HostPort> claimed) {
        if (claimed.isEmpty() || member.addresses().isEmpty()) {
            return null;
        }
        int port = claimed.get(0).port();
        for (MemberAddress address : member.addresses()) {
            if (address.electionPort() == port) {
                return null;
            }
        }
        MemberAddress first = member.addresses().get(0);
        return "it reports election port " + port + ", but this server's list has " + first.electionPort()
                + (first.quorumPort() == port ? ": the quorum and election ports are swapped" : "");
    }

    /** Joins the ids with commas. */
    static String names(List<ServerId> servers) {
        return servers.stream().map(ServerId::toString).collect(Collectors.joining(", "));
    }

    private static String ports(Member member) {
        return member.addresses().stream()
                .map(address -> address.quorumPort() + ":" + address.electionPort())
                .collect(Collectors.joining("|"));
    }

    private static @Nullable Configuration parsed(@Nullable String text) {
        try {
            return text == null || text.isEmpty() ? null : Configuration.parse(text);
        } catch (MalformedException e) {
            return null;
        }
    }
}
