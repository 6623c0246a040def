package io.matriarch.server.config;

import io.matriarch.core.election.ElectionAlgorithm;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rejects configurations that cannot work with the UDP election algorithms of ZooKeeper 3.4 (ELECTION-9). */
final class ElectionRules {

    private static final Pattern BARE_LINE = Pattern.compile("(?:[^:;|\\[\\]]+|\\[[^\\]]+\\]):(\\d{1,5})");

    private final ServerConfig config;
    private final ConfigErrorSink errors;

    private ElectionRules(ServerConfig config, ConfigErrorSink errors) {
        this.config = config;
        this.errors = errors;
    }

    static void check(ServerConfig config, ConfigErrorSink errors) {
        if (config.leadership().algorithm().isOverDatagrams() && !config.isStandalone()) {
            new ElectionRules(config, errors).check();
        }
    }

    /** Returns the warning for a server that starts with a UDP election algorithm. */
    static String purpose() {
        return "is intended only for migration from or to ZooKeeper 3.4: anyone who can send UDP datagrams to this"
                + " server can vote. Change it to 3 with a rolling restart (see docs/reference/packages.md)";
    }

    /**
     * Compat: with electionAlg=0, votes use the quorum port, so a server line can omit the election port ({@code host:port}). The
     * conventional port, 1000 above the quorum port, is filled in as a placeholder.
     */
    static String lineOf(ElectionAlgorithm algorithm, String line) {
        Matcher bare = BARE_LINE.matcher(line.strip());
        if (algorithm != ElectionAlgorithm.POLLS || !bare.matches()) {
            return line;
        }
        int quorumPort = Integer.parseInt(bare.group(1));
        return line.strip() + ":" + (quorumPort + (quorumPort + 1_000 > 65_535 ? -1_000 : 1_000));
    }

    private void check() {
        if (config.quorumSasl().isPresent()) {
            refuse("UDP votes are not authenticated, but quorum.auth.enableSasl=true requires that; use 3, or"
                    + " disable SASL");
        }
        if (config.quorumTls().isPresent()) {
            refuse("UDP votes are not encrypted, but sslQuorum requires that; use 3, or disable TLS between servers");
        }
        if (config.get(EnsembleKeys.RECONFIG)) {
            refuse("UDP elections do not propagate membership changes; use 3, or set reconfigEnabled=false");
        }
        if (config.oracleFile().isPresent()) {
            refuse("an oracle requires fast leader election; use 3, or remove oraclePath");
        }
        if (config.membersAsListed().stream()
                .anyMatch(member -> member.addresses().size() > 1)) {
            refuse("UDP elections support only one address per server; use 3, or remove the other addresses");
        }
        if (config.leadership().algorithm() != ElectionAlgorithm.POLLS) {
            checkObserver();
        }
        if (config.leadership().algorithm() == ElectionAlgorithm.CHALLENGED_DATAGRAMS) {
            checkPorts();
        }
    }

    private void checkObserver() {
        if (!config.ownEntry().map(MemberConfig::isParticipant).orElse(true)) {
            refuse("an observer cannot discover the leader with this algorithm; use 0 or 3");
        }
    }

    /** Compat: a ZooKeeper 3.4 server sends its replies to its own election port number on the other hosts. */
    private void checkPorts() {
        List<Integer> ports = config.membersAsListed().stream()
                .filter(MemberConfig::isParticipant)
                .map(MemberConfig::electionPort)
                .distinct()
                .toList();
        if (ports.size() > 1) {
            refuse("requires the same election port on all servers, each on a separate host; the server lines use "
                    + ports);
        }
    }

    private void refuse(String why) {
        errors.add(NetworkKeys.ELECTION_ALGORITHM, why);
    }
}
