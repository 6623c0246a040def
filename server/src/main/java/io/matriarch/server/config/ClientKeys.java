package io.matriarch.server.config;

import static io.matriarch.server.config.Key.Source.JVM_OPTION;

import io.matriarch.core.session.SessionRules;
import io.matriarch.server.config.Key.Feature;
import io.matriarch.wire.election.HostPort;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings of the client port and of sessions. */
final class ClientKeys {
    private static final int WORD_LENGTH = 4;

    static final Section SECTION = new Section("Clients", Feature.ALWAYS);

    static final Key<Integer> CLIENT_PORT = SECTION.clientPort("clientPort")
            .doc("The server accepts client connections on this port. 0 selects a free port.")
            .explain(Effect.PORT);
    static final Key<String> CLIENT_ADDRESS = SECTION.clientAddress("clientPortAddress")
            .doc("The client port listens on this address. An empty value means localhost only.")
            .explain(Effect.ADDRESS);
    static final Key<Integer> LISTEN_BACKLOG = SECTION.integer("clientPortListenBacklog", -1, "")
            .fileOnlyInZooKeeper()
            .shownDefault("system default")
            .doc("This many connections can wait to be accepted.")
            .explain("{} connections can wait in the accept backlog", 0, "the accept backlog is the system default");
    // Compat: a negative connection limit means no limit, like 0.
    static final Key<Integer> MAX_CLIENT_CONNECTIONS = SECTION.integer("maxClientCnxns", 60, "connections")
            .fileOnlyInZooKeeper()
            .raisedTo(0, "")
            .doc("The server accepts at most this many connections from one IP address. 0 disables the limit.")
            .explain("at most {} connections from one address", "any number of connections from one address");
    static final Key<Integer> MAX_CONNECTIONS = SECTION.integer("maxCnxns", 0, "connections")
            .sinceZooKeeper3(6)
            .raisedTo(0, "")
            .lenient()
            .doc("The server accepts at most this many client connections in total. 0 disables the limit.")
            .explain("at most {} connections in total", "any number of connections in total");
    static final Key<Integer> MIN_SESSION_TIMEOUT = SECTION.integer("minSessionTimeout", -1, "ms")
            .fileOnlyInZooKeeper()
            .shownDefault("2 ticks")
            .correctedTo(1, Integer.MAX_VALUE)
            .doc("The server grants no session timeout shorter than this. Set the value in milliseconds.")
            .explain(Effect.MIN_TIMEOUT);
    static final Key<Integer> MAX_SESSION_TIMEOUT = SECTION.integer("maxSessionTimeout", -1, "ms")
            .fileOnlyInZooKeeper()
            .shownDefault("20 ticks")
            .doc("The server grants no session timeout longer than this. Set the value in milliseconds.")
            .explain(Effect.MAX_TIMEOUT);
    static final Key<Boolean> LOCAL_SESSIONS = SECTION.bool("localSessionsEnabled", false)
            .sinceZooKeeper3(5)
            .fileOnlyInZooKeeper()
            .doc("If true, new sessions are [local sessions](#local-sessions), which only their own server knows.")
            .explain("a session is known only to the server that created it", "every session is known to all servers");
    static final Key<Boolean> SESSION_UPGRADES = SECTION.bool("localSessionsUpgradingEnabled", false)
            .fileOnlyInZooKeeper()
            .doc("If true, a local session becomes global when it creates an ephemeral znode.")
            .explain(Effect.UPGRADES);
    static final Key<Boolean> LINEARIZABLE_READS = SECTION.bool("matriarch.reads.linearizable", false)
            .doc("If true, all reads are [linearizable](#linearizable-reads) and never return stale data.")
            .explain(
                    "reads are linearizable: each read sees every write committed before it was sent",
                    "reads are served from this server's local data and can be stale");
    static final Key<Set<String>> FOUR_LETTER_WORDS = SECTION.key(
                    "4lw.commands.whitelist",
                    new WordList(),
                    Collections.unmodifiableSet(new TreeSet<>(List.of("srvr", "jrnl", "peer"))))
            .verbatim()
            .shownDefault("srvr, jrnl, peer")
            .doc("The server responds to these comma-separated [four-letter"
                    + " words](../guide/monitoring.md#four-letter-words). `*` enables all of them.")
            .explain(Effect.WORDS);
    static final Key<Boolean> READ_ONLY_MODE = SECTION.key(
                    "readonlymode.enabled", BooleanSyntax.TRUE_OR_ANYTHING, false)
            .from(JVM_OPTION)
            .verbatim()
            .doc("If true, a server without a leader enters [read-only mode](#read-only-mode).")
            .explain(
                    "read-only clients are served while there is no leader",
                    "no clients are served while there is no leader");

    private ClientKeys() {}

    /** Returns null if the port is not set. */
    static @Nullable HostPort address(Settings settings, Key<Integer> port, Key<String> host) {
        if (settings.has(port)) {
            return new HostPort(settings.get(host), settings.get(port, 0));
        }
        if (settings.has(host)) {
            settings.add(host, "requires " + port + " to be set");
        }
        return null;
    }

    static SessionRules sessionRules(Settings settings) {
        return new SessionRules(
                settings.get(LOCAL_SESSIONS),
                settings.get(SESSION_UPGRADES),
                settings.get(READ_ONLY_MODE),
                settings.get(LINEARIZABLE_READS));
    }

    static String describe(HostPort at) {
        String where = at.host().equals(HostName.ANY) ? " on all addresses" : " on " + at.host();
        return "clients connect to " + (at.port() == 0 ? "any free port" : "port " + at.port()) + where;
    }

    /** Compat: an invalid word is ignored. An empty list leaves only srvr, which is always enabled. */
    private static final class WordList implements Syntax<Set<String>> {
        @Override
        public Set<String> parse(Key<Set<String>> key, String listed, Settings settings) {
            Set<String> words = new TreeSet<>();

            for (String part : listed.split(",")) {
                String word = part.strip();
                if (word.equals("*") || word.length() == WORD_LENGTH) {
                    words.add(word);
                } else if (!word.isEmpty()) {
                    settings.warn(
                            key,
                            "'" + word
                                    + "' is not a four-letter word and is ignored; separate words with commas, without quotes, or use * to allow all");
                }
            }
            return words;
        }
    }

    private enum Effect implements Explanation {
        PORT,
        ADDRESS,
        MIN_TIMEOUT,
        MAX_TIMEOUT,
        UPGRADES,
        WORDS;

        @Override
        public String of(ServerConfig config, String name) {
            return switch (this) {
                case PORT ->
                    config.clientAddress().map(ClientKeys::describe).orElse("there is no plaintext client port");
                case ADDRESS ->
                    config.clientAddress()
                            .map(at -> "clients connect to " + at)
                            .orElse("there is no plaintext client port");
                case MIN_TIMEOUT ->
                    "clients get a session timeout of " + Explanation.time(config.minSessionTimeoutMillis())
                            + " at least";
                case MAX_TIMEOUT ->
                    "clients get a session timeout of " + Explanation.time(config.maxSessionTimeoutMillis())
                            + " at most";
                case UPGRADES -> {
                    String upgrades = config.sessionRules().mayUpgrade()
                            ? "a local session becomes global when it creates an ephemeral znode"
                            : "a local session cannot create ephemeral znodes";
                    yield config.sessionRules().hasLocal()
                            ? upgrades
                            : "has no effect without localSessionsEnabled=true";
                }
                case WORDS -> {
                    Set<String> words = config.fourLetterWords();
                    String others = words.stream()
                            .filter(word -> !word.equals("srvr"))
                            .map(word -> ", " + word)
                            .collect(Collectors.joining());
                    yield words.contains("*")
                            ? "all four-letter words are enabled"
                            : "enabled four-letter words: srvr" + others;
                }
            };
        }
    }
}
