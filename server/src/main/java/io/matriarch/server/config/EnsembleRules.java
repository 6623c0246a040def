package io.matriarch.server.config;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import java.util.HashSet;
import java.util.Set;

/** Validates the members of an ensemble against each other. */
final class EnsembleRules {
    private EnsembleRules() {}

    static void check(ConfigValues values, ConfigErrorSink complaints) {
        if (values.members.isEmpty()) {
            return;
        }
        Set<ServerId> sids = new HashSet<>();
        boolean hasParticipant = false;
        for (MemberConfig member : values.members) {
            String key = "server." + member.sid();
            hasParticipant |= member.isParticipant();
            if (!sids.add(member.sid())) {
                complaints.add(key, "another line already uses this id; ids must be unique");
            }
            checkOpening(key, member, complaints);
        }
        if (!hasParticipant) {
            complaints.add(
                    "server." + values.members.get(0).sid(),
                    "all members are observers; at least one must be a" + " participant");
        }
        if (!sids.contains(values.self)) {
            complaints.add("myid", "this server's id " + values.self + " has no server." + values.self + " line");
        }
    }

    /** All election addresses of a server must fit in the initial message of an election connection (ELECTION-1.2). */
    private static void checkOpening(String key, MemberConfig member, ConfigErrorSink complaints) {
        int length = -1;
        for (HostPort address : member.electionAddresses()) {
            length += Bytes.utf8(address.toString()).length() + 1;
        }
        if (length > InitialMessage.MAX_TEXT_BYTES) {
            complaints.add(
                    key,
                    "its election addresses take " + length + " bytes as text; at most " + InitialMessage.MAX_TEXT_BYTES
                            + " are allowed");
        }
    }
}
