package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;
import static io.matriarch.server.config.Key.Source.FILE;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.zab.HeartbeatConfig;
import java.util.HashMap;
import java.util.Map;

/** The settings of connections, elections and heartbeats between servers. */
final class NetworkKeys {
    /** With a shorter timeout, garbage collection pauses would be mistaken for failures. */
    private static final int MIN_HEARTBEAT_MILLIS = 100;

    static final Section SECTION = new Section("Network between servers", ENSEMBLE);

    static final Key<Boolean> LISTEN_ON_ALL = SECTION.bool("quorumListenOnAllIPs", false)
            .fileOnlyInZooKeeper()
            .doc("If true, the quorum and election ports listen on all addresses. A server behind NAT needs this.")
            .explain(
                    "the quorum and election ports listen on all addresses of this machine",
                    "the quorum and election ports listen on the address in the server line");
    static final Key<Boolean> MULTI_ADDRESS = SECTION.bool("multiAddress.enabled", false)
            .sinceZooKeeper3(6)
            .conditional()
            .doc("If true, a server line can have multiple addresses, separated by `|`.")
            .explain("if true, a server line can have multiple addresses");
    static final Key<Integer> BIND_RETRIES = SECTION.integer("electionPortBindRetry", 3, "attempts")
            .atLeast(0)
            .lenient()
            .doc("The server tries this many times to bind the election port. With 0, it retries indefinitely.")
            .explain(
                    "binding the election port is attempted {} times",
                    "binding the election port is retried indefinitely");
    static final Key<Integer> CONNECT_TIMEOUT = SECTION.integer("cnxTimeout", 5000, "ms")
            .atLeast(1)
            .lenient()
            .doc("An attempt to connect to another server times out after this time.")
            .explain("{time} to connect to another server");
    static final Key<Integer> OPENING_TIMEOUT = SECTION.integer("quorumCnxnTimeoutMs", -1, "ms")
            .shownDefault("`initLimit` or `syncLimit` ticks, whichever is longer")
            .lenient()
            .doc("A new connection between servers times out if the other server does not identify itself, or"
                    + " complete a TLS or SASL handshake, within this many milliseconds.")
            .explain(Effect.OPENING);
    static final Key<ElectionAlgorithm> ELECTION_ALGORITHM = SECTION.key(
                    "electionAlg",
                    Choice.of(algorithmsByNumber(), "must be from 0 to 3; the default is 3, fast leader election"),
                    ElectionAlgorithm.FAST)
            .verbatim()
            .shownDefault("3")
            .from(FILE)
            .doc("3 selects FastLeaderElection. 0 to 2 select the [legacy"
                    + " algorithms](../guide/elections.md#legacy-election-algorithms).")
            .explain(Effect.ALGORITHM);
    static final Key<Integer> HEARTBEAT_MIN = SECTION.integer(
                    "matriarch.heartbeat.minMillis", HeartbeatConfig.DEFAULT.minMillis(), "ms")
            .doc("A follower [considers the leader failed](../guide/elections.md#failure-detection) after a heartbeat"
                    + " timeout of at least this length.")
            .explain(Effect.HEARTBEAT);
    static final Key<Integer> HEARTBEAT_MAX = SECTION.integer(
                    "matriarch.heartbeat.maxMillis", HeartbeatConfig.DEFAULT.maxMillis(), "ms")
            .doc("This is the longest heartbeat timeout. With 0, the timeout is `syncLimit` ticks.")
            .explain(Effect.HEARTBEAT);

    private NetworkKeys() {}

    /** If only one of the two keys is set, the default of the other is adjusted to keep min at or below max. */
    static HeartbeatConfig heartbeat(Settings settings) {
        HeartbeatConfig usual = HeartbeatConfig.DEFAULT;
        int max = settings.get(HEARTBEAT_MAX, Math.max(usual.maxMillis(), settings.get(HEARTBEAT_MIN, 0)));
        if (max == 0) {
            return HeartbeatConfig.OFF;
        }
        int min = settings.get(HEARTBEAT_MIN, Math.min(usual.minMillis(), max));
        if (min < MIN_HEARTBEAT_MILLIS || max < min) {
            settings.add(
                    settings.has(HEARTBEAT_MIN) ? HEARTBEAT_MIN : HEARTBEAT_MAX,
                    "must be at least " + MIN_HEARTBEAT_MILLIS + " ms, and " + HEARTBEAT_MAX
                            + " must not be less than " + HEARTBEAT_MIN + "; " + HEARTBEAT_MAX
                            + "=0 disables fast heartbeats");
            return usual;
        }
        return new HeartbeatConfig(min, max);
    }

    private static Map<String, ElectionAlgorithm> algorithmsByNumber() {
        Map<String, ElectionAlgorithm> byNumber = new HashMap<>();
        for (ElectionAlgorithm algorithm : ElectionAlgorithm.values()) {
            byNumber.put(String.valueOf(algorithm.number()), algorithm);
        }
        return byNumber;
    }

    private enum Effect implements Explanation {
        OPENING,
        ALGORITHM,
        HEARTBEAT;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case OPENING ->
                    Explanation.time(config.openingTimeoutMillis()) + " for another server to identify itself";
                case ALGORITHM ->
                    switch (config.leadership().algorithm()) {
                        case POLLS -> "each server polls the others for their votes, over UDP on the quorum port";
                        case DATAGRAMS -> "votes are sent over UDP on the election port";
                        case CHALLENGED_DATAGRAMS ->
                            "votes are sent over UDP on the election port and must echo a challenge";
                        case FAST -> "fast leader election, over TCP on the election port";
                    };
                case HEARTBEAT -> {
                    HeartbeatConfig heartbeat = config.leadership().heartbeat();
                    yield heartbeat.isEnabled()
                            ? "the leader is replaced after " + heartbeat.minMillis() + " to "
                                    + Explanation.time(heartbeat.maxMillis()) + " without a heartbeat"
                            : "an unresponsive leader is replaced after syncLimit ticks";
                }
            };
        }
    }
}
