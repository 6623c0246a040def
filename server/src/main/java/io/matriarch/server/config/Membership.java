package io.matriarch.server.config;

import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.core.quorum.QuorumGroups;
import io.matriarch.server.config.Problem.Kind;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members and groups that the server lines define, and the decision whether the server is standalone (ELECTION-5). */
final class Membership {
    /** Compat: the server id is the first byte of a session id. */
    private static final long MAX_SID = 255;

    private final Settings settings;
    private final List<MemberConfig> members = new ArrayList<>();
    private final Map<ServerId, HostPort> secureParts = new HashMap<>();
    private final LocalMember own;
    private @Nullable QuorumGroups groups;

    /** Interprets the lines and reports their errors. dataDir, tickTime and the keys of {@link NetworkKeys} must already be parsed. */
    Membership(Settings settings, LocalMember own) {
        this.settings = settings;
        this.own = own;
        readMembers();
    }

    /** Returns the members in the order of their lines; empty for a standalone server. */
    List<MemberConfig> members() {
        return members;
    }

    /** Returns the addresses for TLS clients that the lines have, which {@link MemberConfig} cannot hold. */
    Map<ServerId, HostPort> secureParts() {
        return Map.copyOf(secureParts);
    }

    @Nullable
    QuorumGroups groups() {
        return groups;
    }

    /** Unlike {@link #members}, this also counts lines that could not be parsed. */
    boolean isEnsemble() {
        return !members.isEmpty() || settings.memberSettings().size() > 1;
    }

    private void readMembers() {
        for (Setting setting : settings.memberSettings()) {
            if (setting.key().startsWith("server.")) {
                readMember(setting);
            }
        }
        groups = new GroupLines(members, settings).read();
        checkOnlyId();
        boolean mayBeAlone = settings.get(EnsembleKeys.STANDALONE);

        if (settings.memberSettings().isEmpty()) {
            if (!mayBeAlone) {
                settings.add(
                        EnsembleKeys.STANDALONE,
                        "an ensemble needs at least one server line; add one, or set this key" + " to true");
            }
            own.readStandalone(null, null);
        } else if (isOneParticipantAlone() && mayBeAlone) {
            own.readStandalone(members.get(0), secureParts.get(members.get(0).sid()));
            members.clear();
            secureParts.clear();
        } else {
            readEnsemble(mayBeAlone);
        }
    }

    /** Deviation: if all server lines have the same id, each ZooKeeper server runs alone and their data diverges. */
    private void checkOnlyId() {
        if (settings.memberSettings().size() != 1) {
            return;
        }
        Setting last = settings.memberSettings().iterator().next();
        for (Setting line : settings.lines()) {
            if (line.key().equals(last.key()) && !line.value().equals(last.value())) {
                settings.report(
                        Kind.MEMBERSHIP,
                        last.key(),
                        "this key is already set on line " + line.line()
                                + ", so this server would run alone; ids must be unique");
                return;
            }
        }
    }

    private void readMember(Setting setting) {
        try {
            ServerId sid = new ServerId(Long.parseLong(setting.key().substring("server.".length())));
            Member line = Member.parse(
                    sid, ElectionRules.lineOf(settings.parsed(NetworkKeys.ELECTION_ALGORITHM), setting.value()));
            MemberConfig member = MemberConfig.of(line);
            members.add(member);
            if (line.secureClient() != null) {
                secureParts.put(sid, line.secureClient());
            }
            checkHosts(setting, member);
            if (member.addresses().size() > 1 && !settings.get(NetworkKeys.MULTI_ADDRESS)) {
                settings.add(
                        setting.key(),
                        "multiple addresses separated by | require multiAddress.enabled=true"
                                + " (and no server older than ZooKeeper 3.6)");
            }
            if (sid.value() < 0 || sid.value() > MAX_SID) {
                settings.warn(
                        setting.key(),
                        "ids should be from 0 to " + MAX_SID
                                + "; two servers whose ids are equal modulo 256 can generate the same session ids");
            }
        } catch (NumberFormatException e) {
            settings.add(setting.key(), "the suffix after 'server.' must be the server id, a number from 0 to 255");
        } catch (MalformedException e) {
            settings.add(setting.key(), e.getMessage() + Syntax.remedyFor(setting.value()));
        }
    }

    /** Only warns. {@link LocalMember} rejects the hosts on which this server must listen. */
    private void checkHosts(Setting setting, MemberConfig member) {
        HostPort client = member.client();
        Stream.concat(
                        member.addresses().stream().map(MemberAddress::host),
                        client == null ? Stream.empty() : Stream.of(client.host()))
                .map(HostName::syntaxErrorOf)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(fault -> settings.warn(setting.key(), fault));
    }

    /** A server line that cannot be parsed also counts as a member. */
    private boolean isOneParticipantAlone() {
        return settings.memberSettings().size() == 1
                && members.size() == 1
                && members.get(0).isParticipant();
    }

    private void readEnsemble(boolean mayBeAlone) {
        EnsembleKeys.requireLimit(settings, EnsembleKeys.INIT_LIMIT);
        EnsembleKeys.requireLimit(settings, EnsembleKeys.SYNC_LIMIT);
        own.readMember(members, secureParts);
        if (settings.parsed(NetworkKeys.ELECTION_ALGORITHM).isOverDatagrams()) {
            settings.warn(NetworkKeys.ELECTION_ALGORITHM, ElectionRules.purpose());
        }
        warnOfHostlessClientPart();
        long participants = members.stream().filter(MemberConfig::isParticipant).count();
        boolean isEachRead = members.size()
                == settings.memberSettings().stream()
                        .filter(line -> line.key().startsWith("server."))
                        .count();
        if (mayBeAlone && participants == 1 && members.size() > 1 && isEachRead) {
            settings.report(
                    Kind.INVALID,
                    settings.file(),
                    0,
                    "a single participant with observers requires standaloneEnabled=false");
        }
        readOracle(participants);
        if (participants == 2
                && groups == null
                && settings.parsed(EnsembleKeys.ORACLE_PATH).isEmpty()) {
            settings.report(
                    Kind.WARNING,
                    settings.file(),
                    0,
                    "an ensemble of two participants tolerates no failure; three" + " participants tolerate one");
        }
    }

    private void readOracle(long participants) {
        if (settings.get(EnsembleKeys.ORACLE_PATH).isEmpty()) {
            return;
        }
        if (groups != null) {
            // Compat: the groups decide.
            settings.warn(
                    EnsembleKeys.ORACLE_PATH, "has no effect with groups; remove either the oracle or the groups");
            settings.override(EnsembleKeys.ORACLE_PATH, Optional.empty());
        } else if (participants != 2) {
            // Compat: as in ZooKeeper, a majority decides in this case.
            settings.report(
                    Kind.WARNING,
                    settings.file(),
                    0,
                    "oraclePath has no effect with " + participants + " participants; an oracle requires exactly two");
        }
    }

    /** Only warns. The configuration text must stay identical to ZooKeeper's, because members compare it. */
    private void warnOfHostlessClientPart() {
        for (MemberConfig member : members) {
            HostPort client = member.client();
            if (client != null && client.host().equals(HostName.ANY)) {
                settings.warn(
                        "server." + member.sid(),
                        "clients that read /zookeeper/config will see the address " + client.host() + ":"
                                + client.port() + "; add the host before the client port on every server line");
                return;
            }
        }
    }
}
