package io.matriarch.server.config;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the membership (server lines, groups, and whether the server is standalone) and the settings for connections between servers. */
final class EnsembleReader {
    /** Compat: the server id is the first byte of a session id. */
    private static final long MAX_SID = 255;

    private final Settings settings;
    private final ConfigValues values;
    private final LocalMemberReader own;

    EnsembleReader(Settings settings, ConfigValues values, LocalHosts hosts) {
        this.settings = settings;
        this.values = values;
        this.own = new LocalMemberReader(settings, values, hosts);
    }

    /** Must run after dataDir and the static client address are read. This server's own line can override that address. */
    void read() {
        settings.parse(
                ConfigKeys.TICK_TIME,
                ConfigKeys.BIND_RETRIES,
                ConfigKeys.CONNECT_TIMEOUT,
                ConfigKeys.OPENING_TIMEOUT,
                ConfigKeys.LISTEN_ON_ALL);
        if (values.get(ConfigKeys.TICK_TIME) > ConfigKeys.MAX_TICK_MILLIS) {
            settings.correct(ConfigKeys.TICK_TIME, ConfigKeys.MAX_TICK_MILLIS);
        }
        readAlgorithm();
        readMembers();
        int first = settings.problems().size();
        readSecurity();
        settings.attribute(Restriction.SECURITY_SETUP, first);
    }

    private void readAlgorithm() {
        Setting wanted = settings.line(ConfigKeys.ELECTION_ALGORITHM);
        if (wanted == null) {
            return;
        }
        for (ElectionAlgorithm algorithm : ElectionAlgorithm.values()) {
            if (wanted.value().equals(String.valueOf(algorithm.number()))) {
                values.leadership = values.leadership.withAlgorithm(algorithm);
                return;
            }
        }
        settings.problems().add(wanted.problem("must be from 0 to 3; the default is 3, fast leader election"));
    }

    /** Compat: a standalone server needs neither quorum key stores nor quorum JAAS sections. */
    private void readSecurity() {
        if (!values.members.isEmpty() || settings.memberSettings().size() > 1) {
            values.quorumTls = TlsReader.readForServers(settings);
            values.quorumSasl = new QuorumSaslReader(settings).read();
            return;
        }
        for (Key<?> key : ConfigKeys.protective()) {
            if (key.feature() == Key.Feature.ENSEMBLE
                    && !settings.textOr(key.name(), "false").strip().equalsIgnoreCase("false")) {
                settings.warn(key, "has no effect on a standalone server, which has no connections to other servers");
            }
        }
    }

    private void readMembers() {
        for (Setting setting : settings.memberSettings()) {
            if (setting.key().startsWith("server.")) {
                readMember(setting);
            }
        }
        int first = settings.problems().size();
        values.groups = new GroupReader(values.members, settings.problems(), settings.warnings())
                .read(settings.memberSettings());
        checkOnlyId();
        settings.attribute(Restriction.MEMBERSHIP, first);
        boolean mayBeAlone = settings.get(ConfigKeys.STANDALONE);

        if (settings.memberSettings().isEmpty()) {
            if (!mayBeAlone) {
                settings.add(
                        ConfigKeys.STANDALONE,
                        "an ensemble needs at least one server line; add one, or set this key" + " to true");
            }
            own.readStandalone(null);
        } else if (isOneParticipantAlone() && mayBeAlone) {
            own.readStandalone(values.members.get(0));
            values.members.clear();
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
                settings.add(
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
            MemberConfig member = MemberConfig.parse(sid, ElectionRules.lineOf(values, setting.value()));
            values.members.add(member);
            checkHosts(setting, member);
            if (member.addresses().size() > 1 && !settings.get(ConfigKeys.MULTI_ADDRESS)) {
                settings.problems()
                        .add(setting.problem("multiple addresses separated by | require multiAddress.enabled=true"
                                + " (and no server older than ZooKeeper 3.6)"));
            }
            if (sid.value() < 0 || sid.value() > MAX_SID) {
                settings.warnings()
                        .add(setting.problem("ids should be from 0 to " + MAX_SID
                                + "; two servers whose ids are equal modulo 256 can generate the same session ids"));
            }
        } catch (NumberFormatException e) {
            settings.problems()
                    .add(setting.problem("the suffix after 'server.' must be the server id, a number from 0 to 255"));
        } catch (MalformedException e) {
            settings.problems().add(setting.problem(e.getMessage() + Key.remedyFor(setting.value())));
        }
    }

    /** Only warns. {@link LocalMemberReader} rejects the hosts on which this server must listen. */
    private void checkHosts(Setting setting, MemberConfig member) {
        HostPort client = member.client();
        Stream.concat(
                        member.addresses().stream().map(MemberAddress::host),
                        client == null ? Stream.empty() : Stream.of(client.host()))
                .map(HostName::syntaxErrorOf)
                .filter(Objects::nonNull)
                .findFirst()
                .ifPresent(fault -> settings.warnings().add(setting.problem(fault)));
    }

    /** A server line that cannot be parsed also counts as a member. */
    private boolean isOneParticipantAlone() {
        return settings.memberSettings().size() == 1
                && values.members.size() == 1
                && values.members.get(0).isParticipant();
    }

    private void readEnsemble(boolean mayBeAlone) {
        readLimit(ConfigKeys.INIT_LIMIT);
        readLimit(ConfigKeys.SYNC_LIMIT);
        own.readMember();
        if (values.leadership.algorithm().isOverDatagrams()) {
            settings.warn(ConfigKeys.ELECTION_ALGORITHM, ElectionRules.purpose());
        }
        warnOfHostlessClientPart();
        long participants =
                values.members.stream().filter(MemberConfig::isParticipant).count();
        boolean isEachRead = values.members.size()
                == settings.memberSettings().stream()
                        .filter(line -> line.key().startsWith("server."))
                        .count();
        if (mayBeAlone && participants == 1 && values.members.size() > 1 && isEachRead) {
            settings.problems()
                    .add(settings.file() + ": a single participant with observers requires standaloneEnabled=false");
        }
        readOracle(participants);
        if (participants == 2 && values.groups == null && values.oracleFile == null) {
            settings.warnings()
                    .add(settings.file() + ": an ensemble of two participants tolerates no failure; three"
                            + " participants tolerate one");
        }
    }

    private void readOracle(long participants) {
        values.oracleFile = new PathSettingReader(settings).readFile(ConfigKeys.ORACLE_PATH);
        if (values.oracleFile == null) {
            return;
        }
        if (values.groups != null) {
            // Compat: the groups decide.
            settings.warn(ConfigKeys.ORACLE_PATH, "has no effect with groups; remove either the oracle or the groups");
            values.oracleFile = null;
        } else if (participants != 2) {
            // Compat: as in ZooKeeper, a majority decides in this case.
            settings.warnings()
                    .add(settings.file() + ": oraclePath has no effect with " + participants
                            + " participants; an oracle requires exactly two");
        }
    }

    /** Only warns. The configuration text must stay identical to ZooKeeper's, because members compare it. */
    private void warnOfHostlessClientPart() {
        for (MemberConfig member : values.members) {
            HostPort client = member.client();
            if (client != null && client.host().equals(ConfigKeys.ANY_HOST)) {
                settings.warn(
                        "server." + member.sid(),
                        "clients that read /zookeeper/config will see the address " + client.host() + ":"
                                + client.port() + "; add the host before the client port on every server line");
                return;
            }
        }
    }

    private void readLimit(Key<Integer> key) {
        if (!settings.has(key)) {
            settings.problems()
                    .add(settings.file() + ": " + key
                            + " is missing; an ensemble requires it, as a number of ticks of at least 1");
        }
        int most = Integer.MAX_VALUE / Math.max(1, values.get(ConfigKeys.TICK_TIME));
        if (settings.get(key) > most) {
            settings.correct(key, most);
        }
    }
}
