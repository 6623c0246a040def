package io.matriarch.server.internal.words;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.WatchList;
import io.matriarch.core.tree.DigestLog;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.internal.inspection.DataDirectories;
import io.matriarch.server.internal.inspection.ReportLimit;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.StatusSnapshot;
import io.matriarch.wire.client.KeeperFlag;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Formats the responses to four-letter words. Output that tools parse is exactly ZooKeeper's (SURFACE-3). */
public final class FourLetterWords {
    /** Deviation: a Matriarch command for {@code matriarch explain}. It is in the default whitelist. */
    static final String JOURNAL = "jrnl";

    /** Deviation: a Matriarch command for {@code matriarch ensemble}. It is in the default whitelist. */
    static final String PEER = "peer";

    /** Deviation: a Matriarch command for {@code matriarch ensemble top}. By default, only operators may send it. */
    public static final String BUSY = "busy";

    /** The words that an operator may send whatever the whitelist says. */
    private static final Set<String> OF_OPERATORS = Set.of("cons", "dump", BUSY);

    /** Reports all metrics. */
    static final String MONITOR = "mntr";

    /** Resets the server statistics. */
    static final String RESET = "srst";

    /** The words that change the server's state, with the names of the equivalent admin commands. */
    static final Map<String, String> CHANGES =
            Map.of("crst", "connection_stat_reset", RESET, "stat_reset", TraceMaskCommand.NAME, "set_trace_mask");

    private static final Set<String> KNOWN = Set.of(
            BUSY,
            "conf",
            "cons",
            "crst",
            "dirs",
            "dump",
            "envi",
            "ftfl",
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

    /** Formatting this many lines costs less than a change of thread. */
    private static final int FEW_CONNECTIONS = 100;

    private final ServerConfig config;
    private long traceMask = TraceMaskCommand.DEFAULT_MASK;

    FourLetterWords(ServerConfig config) {
        this.config = config;
    }

    public static boolean isKnown(String word) {
        return KNOWN.contains(word);
    }

    /** Whether the word is one of those from which the console builds its views of sessions and load. */
    public static boolean listsClients(String word) {
        return List.of("cons", "dump", "wchc", BUSY).contains(word);
    }

    /** Returns whether the command lists the data directories, which must not happen on the event loop. */
    static boolean readsDirectories(String word) {
        return word.equals("conf") || word.equals("dirs");
    }

    /** Returns the error response if the whitelist or the isolation policy denies {@code word}, or else null. */
    @Nullable
    String refusal(String word, CallerAccess caller, BooleanSupplier isOperator) {
        // Clients recognize the start of these texts.
        String denied = word + " is not executed because the caller";
        if (caller.isRevoked()) {
            return denied + "'s credentials are revoked.\n";
        }
        // Deviation: the whitelist exists because words are anonymous. An operator is identified,
        // and needs these words during an incident, when a restart to change the whitelist would add to it.
        boolean isExempt = OF_OPERATORS.contains(word) && isOperator.getAsBoolean();
        String refusal = isExempt ? null : refusal(word);
        if (refusal == null && CHANGES.containsKey(word) && !caller.mayAdminister()) {
            return denied
                    + " is not an administrator. Present an administrator's certificate, or use the admin port.\n";
        } else if (refusal == null && word.equals("hash") && !caller.mayMonitor()) {
            return denied
                    + " is not an administrator or a monitor. Present the certificate of one, or use the admin port.\n";
        }
        return refusal;
    }

    /** Returns the error response if {@code word} is not in the whitelist, or else null. */
    @Nullable
    String refusal(String word) {
        Set<String> allowed = config.fourLetterWords();
        boolean isAlways = word.equals("srvr")
                || (word.equals("isro") && config.sessionRules().hasReadOnly())
                || (word.equals("ftfl") && config.znodes().hasKeeper());
        if (isAlways || allowed.contains("*") || allowed.contains(word)) {
            return null;
        }
        return word + " is not executed because it is not in the whitelist.\n";
    }

    /**
     * Copies the state for a command whose response can be long.  Returns null if {@link
     * #answer} handles the command.
     */
    @Nullable
    LongResponse listing(String word, StatusSnapshot status, @Nullable PeerInspection core, WordCaller caller) {
        if (core == null || !status.isAvailable()) {
            return null;
        }
        ReportLimit limit = ReportLimit.of(core);
        if (word.equals("wchc")) {
            WatchList watches = core.clients().watchesByConnection(limit.entries());
            BitSet shown = caller.access().entries(core).watches(watches, watches.size());
            return new LongResponse(() -> WatchCommands.byConnection(watches, shown, limit));
        } else if (word.equals("wchp")) {
            ClientServiceMetrics.WatchCopy copy = core.clients().copyWatchesByPath(limit.entries(), true);
            BitSet shown = new BitSet();
            BooleanSupplier copySome = () -> {
                boolean isComplete = copy.advance(LongResponse.SLICE_ENTRIES);
                if (isComplete) {
                    shown.or(caller.access()
                            .entries(core)
                            .watches(copy.list(), copy.list().size()));
                }
                return isComplete;
            };
            return new LongResponse(copySome, () -> WatchCommands.byPath(copy.list(), shown, limit));
        } else if (word.equals("dump")) {
            Now now = new Now(System.nanoTime(), System.currentTimeMillis());
            return new DumpCommand(now, config.floods().sessionlessTimeoutMillis(), limit)
                    .of(core, caller.connections(), caller.access().entries(core));
        } else if ((word.equals("cons") || word.equals("stat")) && caller.connectionCount() > FEW_CONNECTIONS) {
            List<ConnectionStatus> all = caller.connections();
            return new LongResponse(() -> word.equals("cons") ? connections(all) : server(status, caller, all));
        }
        return null;
    }

    /** Whether the response may be a {@link #listing}. */
    static boolean mayBeLong(String word) {
        return List.of("wchc", "wchp", "dump", "cons", "stat").contains(word);
    }

    /** Returns the response to an allowed command. {@code core} is null before the core has started. */
    String answer(String word, StatusSnapshot status, @Nullable PeerInspection core, WordCaller caller) {
        return switch (word) {
            case "ruok" -> "imok";
            case "gtmk" -> Long.toString(traceMask);
            case "envi" -> environment();
            case "isro" -> readOnlyState(status);
            default -> answerWhileServing(word, status, core, caller);
        };
    }

    /** Compat: clients compare this text exactly. */
    private static String readOnlyState(StatusSnapshot status) {
        if (status.isServing()) {
            return "rw";
        }
        return status.isReadOnly() ? "ro" : "null";
    }

    private String answerWhileServing(
            String word, StatusSnapshot status, @Nullable PeerInspection core, WordCaller caller) {
        if (!status.isAvailable()) {
            // Compat: hash omits the final newline.
            return word.equals("hash") ? NOT_SERVING.strip() : NOT_SERVING;
        }
        return switch (word) {
            case "srvr" -> server(status, caller, null);
            case "stat" -> server(status, caller, caller.connections());
            case "cons" -> connections(caller.connections());
            case RESET -> {
                requireNonNull(core).clients().reset(false);
                yield "Server stats reset.\n";
            }
            case "crst" -> {
                requireNonNull(core).clients().reset(true);
                yield "Connection stats reset.\n";
            }
            case "conf" -> configuration(caller, status.membership());
            case "ftfl" -> featureFlags(requireNonNull(status.core()).keeper().flags());
            case "hash" -> digests(requireNonNull(core).tree().digestLog());
            case "wchs" -> WatchCommands.summary(requireNonNull(core).clients().watchTotals());
            case "dirs" ->
                "datadir_size: " + DataDirectories.sizeOf(config.dataDir()) + "\nlogdir_size: "
                        + DataDirectories.sizeOf(config.dataLogDir()) + "\n";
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

    /** Deviation: a command of ClickHouse Keeper, in its format (KEEPER-2). */
    private static String featureFlags(Set<KeeperFlag> announced) {
        StringBuilder text = new StringBuilder();
        for (KeeperFlag flag : KeeperFlag.values()) {
            text.append(flag.label()).append(announced.contains(flag) ? "\t1\n" : "\t0\n");
        }
        return text.toString();
    }

    /** Compat: zxids in hexadecimal without a prefix, digests in decimal. */
    private static String digests(DigestLog log) {
        StringBuilder text = new StringBuilder();
        log.entries()
                .forEach(entry -> text.append(Long.toHexString(entry.zxid().value()))
                        .append(": ")
                        .append(entry.digest())
                        .append('\n'));
        return text.toString();
    }

    private static String server(StatusSnapshot status, WordCaller caller, @Nullable List<ConnectionStatus> clients) {

        StringBuilder text = new StringBuilder("Zookeeper version: ")
                .append(ProcessInfo.version())
                .append('\n');
        if (status.isReadOnly()) {
            text.append("READ-ONLY mode; serving only read-only clients\n");
        }
        if (clients != null) {
            text.append("Clients:\n");
            clients.forEach(line -> text.append(line.shortText()));
            text.append('\n');
        }
        ClientStats traffic = status.clients();
        text.append("Latency min/avg/max: ")
                .append(status.minLatencyMillis())
                .append('/')
                .append(status.avgLatencyMillis())
                .append('/')
                .append(status.maxLatencyMillis())
                .append("\nReceived: ")
                .append(traffic.received())
                .append("\nSent: ")
                .append(traffic.sent())
                .append("\nConnections: ")
                .append(caller.connectionCount())
                .append("\nOutstanding: ")
                .append(traffic.outstanding())
                .append("\nZxid: 0x")
                .append(Long.toHexString(status.lastApplied().value()))
                .append("\nMode: ")
                .append(status.mode())
                .append("\nNode count: ")
                .append(status.nodeCount())
                .append('\n');
        StatusSnapshot.ProposalSizes proposals = status.proposals();
        if (proposals != null) {
            text.append("Proposal sizes last/min/max: ")
                    .append(proposals.lastBytes())
                    .append('/')
                    .append(proposals.minBytes())
                    .append('/')
                    .append(proposals.maxBytes())
                    .append('\n');
        }
        return text.toString();
    }

    private static String connections(List<ConnectionStatus> all) {
        StringBuilder text = new StringBuilder();
        all.forEach(line -> text.append(line.longText()));
        return text.append('\n').toString();
    }

    private String configuration(WordCaller caller, String membership) {
        StringBuilder text = new StringBuilder()
                .append("clientPort=")
                .append(caller.clientPort())
                .append("\nsecureClientPort=")
                .append(caller.secureClientPort())
                .append("\ndataDir=")
                .append(DataDirectories.versioned(config.dataDir()))
                .append("\ndataDirSize=")
                .append(DataDirectories.sizeOf(config.dataDir()))
                .append("\ndataLogDir=")
                .append(DataDirectories.versioned(config.dataLogDir()))
                .append("\ndataLogSize=")
                .append(DataDirectories.sizeOf(config.dataLogDir()))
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

    private static String environment() {
        StringBuilder text = new StringBuilder("Environment:\nzookeeper.version=")
                .append(ProcessInfo.version())
                .append('\n');
        ProcessInfo.environment()
                .forEach((key, value) ->
                        text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }
}
