package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Feature.ENSEMBLE;
import static io.matriarch.server.config.Key.OutOfRange.REJECT_LATER;
import static io.matriarch.server.config.Key.Source.FILE;
import static io.matriarch.server.config.Key.Source.MEMBERSHIP;

import io.matriarch.core.zab.Standing;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.server.config.Problem.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of the membership, of ticks and of this server's rank as leader. {@link Membership} interprets the server lines. */
final class EnsembleKeys {
    private static final int MAX_TICK_MILLIS = 3_600_000;

    static final Section SECTION = new Section("Ensemble", Feature.ALWAYS);

    static final Key<String> SERVER = SECTION.text("server.", "")
            .from(MEMBERSHIP)
            .doc("This defines the member with id N (0 to 255) as"
                    + " `host:quorumPort:electionPort[:observer][;[[host:]clientPort][;[host:]securePort]]`.")
            .explain(Effect.MEMBER);
    // One hour at most, so that derived timeouts of up to 20 ticks cannot overflow.
    static final Key<Integer> TICK_TIME = SECTION.integer("tickTime", 3000, "ms")
            .fileOnlyInZooKeeper()
            .range(1, MAX_TICK_MILLIS, "must be from 1 to 3600000 ms")
            .outOfRange(REJECT_LATER)
            .correctedTo(Integer.MIN_VALUE, MAX_TICK_MILLIS)
            .doc("This sets the length of a tick, the unit of `initLimit` and `syncLimit`.")
            .explain("a tick is {time}");
    static final Key<Integer> INIT_LIMIT = SECTION.integer("initLimit", 10, "ticks")
            .fileOnlyInZooKeeper()
            .partOf(ENSEMBLE)
            .shownDefault("required in an ensemble")
            .doc("A server must connect to the leader and synchronize within this many ticks.")
            .explain("{time} for a server to connect to the leader and synchronize");
    static final Key<Integer> SYNC_LIMIT = SECTION.integer("syncLimit", 5, "ticks")
            .fileOnlyInZooKeeper()
            .partOf(ENSEMBLE)
            .shownDefault("required in an ensemble")
            .doc("A member times out when it sends nothing for this many ticks.")
            .explain("a member times out after {time}");
    static final Key<String> GROUP = SECTION.text("group.", "")
            .from(MEMBERSHIP)
            .partOf(ENSEMBLE)
            .doc("This defines a group of servers for hierarchical quorums, for example `group.1=1:2:3`.")
            .explain("quorums are counted by groups");
    static final Key<String> WEIGHT = SECTION.text("weight.", "")
            .from(MEMBERSHIP)
            .partOf(ENSEMBLE)
            .doc("This sets the weight of server N in its group, for example `weight.1=2`.")
            .explain("quorums are counted by groups, with weights");
    // True stands for a participant.
    static final Key<Boolean> PEER_TYPE = SECTION.key(
                    "peerType",
                    Choice.ignoringCase(
                            Map.of("participant", true, "observer", false), "must be participant or observer"),
                    true)
            .verbatim()
            .conditional()
            .shownDefault("participant")
            .from(FILE)
            .partOf(ENSEMBLE)
            .doc("This should match the role in the server line. If they differ, the server line takes precedence.")
            .explain(Effect.ROLE);
    static final Key<Boolean> STANDALONE = SECTION.bool("standaloneEnabled", true)
            .fileOnlyInZooKeeper()
            .doc("If false, a single server line starts an ensemble of one instead of a standalone server.")
            .explain(
                    "a single server line starts a standalone server",
                    "a single server line starts an ensemble of one");
    static final Key<Optional<Path>> DYNAMIC_FILE = SECTION.path("dynamicConfigFile", PathSyntax.FILE)
            .sinceZooKeeper3(5)
            .doc("The server reads the server lines from this file instead of `zoo.cfg`.")
            .explain("the membership is read from this file");
    static final Key<Boolean> RECONFIG = SECTION.bool("reconfigEnabled", false)
            .sinceZooKeeper3(5)
            .fileOnlyInZooKeeper()
            .doc(
                    "If true, you can [change the membership](../guide/operations.md#changing-the-membership) while the servers run.")
            .explain(
                    "dynamic reconfiguration is enabled; a membership change rewrites this file",
                    "changing the membership requires editing this file and restarting");
    static final Key<Integer> LEADER_PRIORITY = SECTION.integer(
                    "matriarch.leader.priority", Standing.DEFAULT.priority(), "")
            .range(
                    0,
                    Standing.MAX_PRIORITY,
                    "must be from 0 to " + Standing.MAX_PRIORITY + "; a higher value is preferred as leader")
            .doc(
                    "The ensemble [prefers as leader](../guide/elections.md#choosing-the-leader) the server with the highest value.")
            .explain("among equally up-to-date servers, the one with the highest priority leads; this server has {}");
    static final Key<Boolean> LEADER_STANDS = SECTION.bool("matriarch.leader.stands", Standing.DEFAULT.stands())
            .doc("If false, this server leads only when no other server can.")
            .explain("this server can become the leader", "this server leads only when no other server can");
    static final Key<Optional<Path>> ORACLE_PATH = SECTION.path("oraclePath", PathSyntax.FILE)
            .sinceZooKeeper3(8)
            .conditional()
            .partOf(ENSEMBLE)
            .doc(
                    "In an ensemble of [two servers](#two-servers-and-an-oracle), this file decides which one can continue alone.")
            .explain("this file decides whether this server can continue alone while the other is unreachable");

    private EnsembleKeys() {}

    static Standing standing(Settings settings) {
        return new Standing(settings.get(LEADER_PRIORITY), settings.get(LEADER_STANDS));
    }

    /** Parses initLimit or syncLimit, which an ensemble requires, and lowers it so that the timeout cannot overflow. */
    static void requireLimit(Settings settings, Key<Integer> key) {
        if (!settings.has(key)) {
            settings.report(
                    Kind.INVALID,
                    settings.file(),
                    0,
                    key + " is missing; an ensemble requires it, as a number of ticks of at least 1");
        }
        int most = Integer.MAX_VALUE / Math.max(1, settings.parsed(TICK_TIME));
        if (settings.get(key) > most) {
            settings.correct(key, most);
        }
    }

    static void checkReconfig(Settings settings, Membership membership, @Nullable Path directory) {
        if (settings.get(RECONFIG)
                && !membership.members().isEmpty()
                && directory != null
                && !Files.isWritable(directory)) {
            settings.refuse(
                    Kind.RECONFIG_DIRECTORY,
                    RECONFIG,
                    "membership changes are saved in " + directory
                            + ", which is not writable by this process; change its owner to the user that runs the server");
        }
    }

    private enum Effect implements Explanation {
        MEMBER,
        ROLE;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case MEMBER -> {
                    String sid = name.substring(SERVER.name().length());
                    if (config.isStandalone()) {
                        yield "the only server, so it runs standalone";
                    }
                    String description =
                            sid.equals(config.self().toString()) ? "this server, according to myid" : "another server";
                    boolean isObserver = config.members().stream()
                            .anyMatch(member -> member.sid().toString().equals(sid) && !member.isParticipant());
                    yield description + (isObserver ? ", a non-voting observer" : "");
                }
                case ROLE ->
                    config.ownEntry().map(MemberConfig::isParticipant).orElse(true)
                            ? "this server is a participant, as its server line specifies"
                            : "this server is an observer, as its server line specifies";
            };
        }
    }
}
