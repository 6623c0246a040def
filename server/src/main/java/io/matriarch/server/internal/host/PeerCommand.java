package io.matriarch.server.internal.host;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.request.KeeperStatus;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.internal.disk.FsyncLatencies;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.json.JsonLine;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.server.metrics.ProcessInfo;
import io.matriarch.server.metrics.ServerWarnings;
import io.matriarch.server.tls.PeerAuthorization;
import io.matriarch.wire.client.KeeperFlag;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the response to the four-letter word {@code peer}. */
final class PeerCommand {
    private final ServerConfig config;
    private final FsyncLatencies fsyncs;
    private final ServerWarnings warnings;
    private final TlsKeys keys;
    private final long startedMillis = System.currentTimeMillis();

    PeerCommand(ServerConfig config, FsyncLatencies fsyncs, ServerWarnings warnings, TlsKeys keys) {
        this.keys = keys;
        this.config = config;
        this.fsyncs = fsyncs;
        this.warnings = warnings;
    }

    /**
     * The answer to {@code peer}: one line of JSON, or a sentence followed by one line for each warning, tree size and overload. Reads
     * the state on the event loop, and encodes it on another thread.
     *
     * @param mayQuote whether the isolation policy lets the caller see log lines about clients, which can have any path
     */
    CompletableFuture<String> of(
            @Nullable PeerStatus status,
            @Nullable PeerInspection core,
            int clients,
            Predicate<String> mayName,
            boolean mayQuote,
            List<String> clientWarnings) {
        List<String> active = new ArrayList<>(warnings.active(mayName));
        active.addAll(clientWarnings);
        if (config.isStandalone()) {
            return standalone(status, core, active, overload(core, mayQuote));
        } else if (status == null) {
            return CompletableFuture.completedFuture("This server has only just begun.\n" + warningLines(active));
        }
        FsyncLatencies.Latency latency = fsyncs.latency();
        PeerAnswer answer = new PeerAnswer(
                status.self(),
                ProcessInfo.version(),
                startedMillis * 1000,
                status.role(),
                status.phase(),
                status.isServing(),
                status.leader() == null ? PeerAnswer.NOBODY : status.leader(),
                status.round(),
                status.acceptedEpoch(),
                status.currentEpoch(),
                status.lastLogged(),
                status.lastCommitted(),
                clients,
                status.sessionCount(),
                status.clients().outstanding(),
                status.digestMismatches(),
                latency.count(),
                latency.medianMicros(),
                latency.maxMicros(),
                (long) config.tickMillis() * config.syncLimit(),
                config.leadership().heartbeat().maxMillis(),
                config.leadership().standing().priority(),
                config.leadership().standing().stands(),
                status.configuration().text());
        KeeperStatus keeper = status.keeper();
        Map<String, Object> more = new LinkedHashMap<>();
        more.put("ensembleId", status.integrity().ensemble().toString());
        AdminSettings admin = config.admin();
        if (admin.isEnabled() && admin.port() != 0) {
            more.put(
                    "adminUrl",
                    (admin.tls() == null ? "http://" : "https://")
                            + new HostPort(admin.host(), admin.port())
                            + admin.commandUrl());
        }
        more.put("keeperEnabled", keeper.isEnabled());
        more.put("keeperFlags", keeper.flags().stream().map(KeeperFlag::label).toList());
        more.put("keeperReason", keeper.reason());
        more.putAll(treeSizes(core));
        more.put("warnings", active);
        more.put("advisories", PeerAuthorization.advisories(config));
        more.put("certificates", keys.fingerprints());
        more.put("isolation", CallerAccess.isolates(config));
        more.put("sessionSecrets", fingerprints(core));
        more.put("overload", overload(core, mayQuote));
        more.put("lagging", core == null ? List.of() : List.copyOf(core.lagging()));
        long atMicros = System.currentTimeMillis() * 1000;
        return CompletableFuture.supplyAsync(() -> JsonLine.of(atMicros, answer, more) + "\n", BlockingWork.JSON);
    }

    private CompletableFuture<String> standalone(
            @Nullable PeerStatus status,
            @Nullable PeerInspection core,
            List<String> active,
            List<OverloadCount> overload) {
        String text = "A standalone server has no ensemble.\n" + warningLines(active)
                + treeSizes(core).entrySet().stream()
                        .map(size -> size.getKey() + ": " + size.getValue() + "\n")
                        .collect(Collectors.joining())
                + (status == null || !status.integrity().ensemble().isKnown()
                        ? ""
                        : "ensembleId: " + status.integrity().ensemble() + "\n")
                + protectionLines(core);
        return CompletableFuture.supplyAsync(() -> text + overloadLines(overload), BlockingWork.JSON);
    }

    private String protectionLines(@Nullable PeerInspection core) {
        return core == null
                ? ""
                : "isolation: " + CallerAccess.isolates(config) + "\nsessionSecrets: "
                        + String.join(",", fingerprints(core)) + "\n";
    }

    private static List<String> fingerprints(@Nullable PeerInspection core) {
        return core == null ? List.of() : core.passwords().fingerprints();
    }

    private Map<String, Long> treeSizes(@Nullable PeerInspection core) {
        Map<String, Long> sizes = new LinkedHashMap<>();
        sizes.put("maxRequestBytes", (long) config.juteMaxBuffer());
        if (core != null) {
            HeapLedger ledger = core.memory().ledger();
            sizes.put("znodes", (long) core.tree().nodeCount());
            sizes.put("treeHeapBytes", ledger.localBytes(core.tree().heapBytes()));
            if (core.memory().treeLimitBytes() != MemoryBudget.NO_LIMIT) {
                sizes.put("treeLimitBytes", ledger.localBytes(core.memory().treeLimitBytes()));
            }
        }
        return sizes;
    }

    /** Anyone may send {@code peer} by default, so it reveals paths and sessions only where {@code busy} does. */
    private List<OverloadCount> overload(@Nullable PeerInspection core, boolean mayQuote) {
        if (core == null) {
            return List.of();
        }
        Set<String> words = config.fourLetterWords();
        boolean revealsClients = mayQuote && (words.contains("*") || words.contains("busy"));
        return OverloadCount.of(core.memory().overload(), System.currentTimeMillis()).stream()
                .map(count -> revealsClients ? count : count.redacted())
                .toList();
    }

    private static String overloadLines(List<OverloadCount> overload) {
        return overload.stream()
                .map(count -> OverloadCount.LINE_PREFIX + JsonLine.of(System.currentTimeMillis() * 1000, count) + "\n")
                .collect(Collectors.joining());
    }

    private static String warningLines(List<String> active) {
        return active.stream().map(warning -> "WARNING: " + warning + "\n").collect(Collectors.joining());
    }
}
