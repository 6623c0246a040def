package io.matriarch.server.client;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.tree.DigestLog;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the responses to four-letter words. Output that tools parse is exactly ZooKeeper's (SURFACE-3). */
final class FourLetterWords {
    /** Deviation: a Matriarch command for {@code matriarch explain}. It is in the default whitelist. */
    static final String JOURNAL = "jrnl";

    /** Deviation: a Matriarch command for {@code matriarch ensemble}. It is in the default whitelist. */
    static final String PEER = "peer";

    /** Reports all metrics. */
    static final String MONITOR = "mntr";

    /** Resets the server statistics. */
    static final String RESET = "srst";

    private static final Set<String> KNOWN = Set.of(
            "conf",
            "cons",
            "crst",
            "dirs",
            "dump",
            "envi",
            "gtmk",
            "hash",
            "isro",
            JOURNAL,
            LeadCommand.NAME,
            MONITOR,
            PEER,
            "ruok",
            RESET,
            "srvr",
            "stat",
            "stmk",
            "wchc",
            "wchp",
            "wchs");
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    private final ServerConfig config;
    private long traceMask = TraceMaskCommand.DEFAULT_MASK;

    FourLetterWords(ServerConfig config) {
        this.config = config;
    }

    /** The data for a response. Each method is called only if the command needs it. */
    interface Sources {
        ServerFigures figures();

        List<ConnectionLine> connections();

        int clientPort();

        /** Returns the bound TLS port, or -1 if there is none. */
        int secureClientPort();

        /** Returns a detailed view of the core. Call only while the server is serving. */
        PeerInspection inspection();
    }

    static boolean isKnown(String word) {
        return KNOWN.contains(word);
    }

    /** Returns whether the command lists the data directories, which must not happen on the event loop. */
    static boolean readsDirectories(String word) {
        return word.equals("conf") || word.equals("dirs");
    }

    /** Returns the error response if {@code word} is not in the whitelist, or else null. */
    @Nullable
    String refusal(String word) {
        Set<String> allowed = config.fourLetterWords();
        boolean isAlways = word.equals("srvr")
                || (word.equals("isro") && config.sessionRules().hasReadOnly());
        if (isAlways || allowed.contains("*") || allowed.contains(word)) {
            return null;
        }
        return word + " is not executed because it is not in the whitelist.\n";
    }

    /** Returns the response to an allowed command. */
    String answer(String word, Sources sources) {
        return switch (word) {
            case "ruok" -> "imok";
            case "gtmk" -> Long.toString(traceMask);
            case "envi" -> environment();
            case "isro" -> readOnlyState(sources.figures());
            default -> answerWhileServing(word, sources);
        };
    }

    /** Compat: clients compare this text exactly. */
    private static String readOnlyState(ServerFigures stats) {
        if (stats.isServing()) {
            return "rw";
        }
        return stats.isReadOnly() ? "ro" : "null";
    }

    private String answerWhileServing(String word, Sources sources) {
        ServerFigures stats = sources.figures();
        if (!stats.isServing() && !stats.isReadOnly()) {
            // Compat: hash omits the final newline.
            return word.equals("hash") ? NOT_SERVING.strip() : NOT_SERVING;
        }
        return switch (word) {
            case "srvr" -> server(stats, sources, false);
            case "stat" -> server(stats, sources, true);
            case "cons" -> connections(sources);
            case RESET -> {
                sources.inspection().clients().reset(false);
                yield "Server stats reset.\n";
            }
            case "crst" -> {
                sources.inspection().clients().reset(true);
                yield "Connection stats reset.\n";
            }
            case "conf" -> configuration(sources, stats.membership());
            case "dump" ->
                new DumpCommand(
                                new Now(System.nanoTime(), System.currentTimeMillis()),
                                ZoneId.systemDefault(),
                                config.floods().sessionlessTimeoutMillis())
                        .of(sources.inspection(), sources.connections());
            case "hash" -> digests(sources.inspection().tree().digestLog());
            case "wchs" -> WatchCommands.summary(sources.inspection().clients());
            case "wchc" -> WatchCommands.byConnection(sources.inspection().clients());
            case "wchp" -> WatchCommands.byPath(sources.inspection().clients());
            case "dirs" ->
                "datadir_size: " + sizeOf(config.dataDir()) + "\nlogdir_size: " + sizeOf(config.dataLogDir()) + "\n";
            default -> word + " is not supported by this server.\n";
        };
    }

    long traceMask() {
        return traceMask;
    }

    /** Stores the mask and returns the response. */
    String setTraceMask(long mask) {
        traceMask = mask;
        return Long.toString(mask);
    }

    /** Compat: zxids in hexadecimal without a prefix, digests in decimal. */
    private static String digests(DigestLog log) {
        StringBuilder text = new StringBuilder();
        log.entries().forEach(entry -> text.append(Long.toHexString(entry.zxid().value()))
                .append(": ")
                .append(entry.digest())
                .append('\n'));
        return text.toString();
    }

    private static String server(ServerFigures stats, Sources sources, boolean withClients) {
        List<ConnectionLine> connections = sources.connections();
        StringBuilder text = new StringBuilder("Zookeeper version: ")
                .append(ServerVersion.text())
                .append('\n');
        if (stats.isReadOnly()) {
            text.append("READ-ONLY mode; serving only read-only clients\n");
        }
        if (withClients) {
            text.append("Clients:\n");
            connections.forEach(line -> text.append(line.shortText()));
            text.append('\n');
        }
        ServerFigures.Traffic traffic = stats.traffic();
        text.append("Latency min/avg/max: ")
                .append(traffic.minLatency())
                .append('/')
                .append(fourDecimals(traffic.averageLatency()))
                .append('/')
                .append(traffic.maxLatency())
                .append("\nReceived: ")
                .append(traffic.received())
                .append("\nSent: ")
                .append(traffic.sent())
                .append("\nConnections: ")
                .append(connections.size())
                .append("\nOutstanding: ")
                .append(traffic.outstanding())
                .append("\nZxid: 0x")
                .append(Long.toHexString(stats.lastApplied().value()))
                .append("\nMode: ")
                .append(stats.mode())
                .append("\nNode count: ")
                .append(stats.nodeCount())
                .append('\n');
        ServerFigures.Leader leader = stats.leader();
        if (leader != null) {
            text.append("Proposal sizes last/min/max: ")
                    .append(leader.lastProposalBytes())
                    .append('/')
                    .append(leader.minProposalBytes())
                    .append('/')
                    .append(leader.maxProposalBytes())
                    .append('\n');
        }
        return text.toString();
    }

    private static String connections(Sources sources) {
        StringBuilder text = new StringBuilder();
        sources.connections().forEach(line -> text.append(line.longText()));
        return text.append('\n').toString();
    }

    private String configuration(Sources sources, String membership) {
        StringBuilder text = new StringBuilder()
                .append("clientPort=")
                .append(sources.clientPort())
                .append("\nsecureClientPort=")
                .append(sources.secureClientPort())
                .append("\ndataDir=")
                .append(versioned(config.dataDir()))
                .append("\ndataDirSize=")
                .append(sizeOf(config.dataDir()))
                .append("\ndataLogDir=")
                .append(versioned(config.dataLogDir()))
                .append("\ndataLogSize=")
                .append(sizeOf(config.dataLogDir()))
                .append("\ntickTime=")
                .append(config.tickMillis())
                .append("\nmaxClientCnxns=")
                .append(config.maxClientConnections())
                .append("\nminSessionTimeout=")
                .append(config.minSessionTimeoutMillis())
                .append("\nmaxSessionTimeout=")
                .append(config.maxSessionTimeoutMillis())
                .append("\nclientPortListenBacklog=")
                .append(config.clientPortListenBacklog())
                .append("\nserverId=")
                .append(config.isStandalone() ? 0 : config.self().value())
                .append('\n');
        MemberConfig own =
                config.ownEntry().map(entry -> asAgreed(entry, membership)).orElse(null);
        if (own != null) {
            text.append("initLimit=")
                    .append(config.initLimit())
                    .append("\nsyncLimit=")
                    .append(config.syncLimit())
                    .append("\nelectionAlg=")
                    .append(config.leadership().algorithm().number())
                    .append("\nelectionPort=")
                    .append(own.electionPort())
                    .append("\nquorumPort=")
                    .append(own.quorumPort())
                    .append("\npeerType=")
                    .append(own.isParticipant() ? 0 : 1)
                    .append("\nmembership: \n")
                    .append(membership);
        }
        return text.toString();
    }

    /** Returns this server's entry in the current membership, which may have changed since startup. */
    private static MemberConfig asAgreed(MemberConfig atStart, String membership) {
        Member member = Configuration.parse(membership).member(atStart.sid());
        return member == null ? atStart : MemberConfig.of(member);
    }

    private static Path versioned(Path dir) {
        return dir.toAbsolutePath().resolve("version-2");
    }

    private static long sizeOf(Path dir) {
        try (Stream<Path> files = Files.list(versioned(dir))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            // The directory may not exist yet, or may change concurrently.
            return 0;
        }
    }

    private static String environment() {
        StringBuilder text = new StringBuilder("Environment:\nzookeeper.version=")
                .append(ServerVersion.text())
                .append('\n');
        ProcessEnvironment.fields()
                .forEach((key, value) ->
                        text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** Formats with one to four decimals: 0.0, 2.6857. */
    private static String fourDecimals(double value) {
        return Double.toString(Math.round(value * 10_000) / 10_000.0);
    }
}
