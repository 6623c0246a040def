package io.matriarch.server;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.server.client.ServerVersion;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.json.JsonLine;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the response to the four-letter word {@code peer}. */
final class PeerCommand {
    private final ServerConfig config;
    private final FsyncLatencies forceTimes;
    private final ServerWarnings warnings;
    private final long startedMillis = System.currentTimeMillis();

    PeerCommand(ServerConfig config, FsyncLatencies forceTimes, ServerWarnings warnings) {
        this.config = config;
        this.forceTimes = forceTimes;
        this.warnings = warnings;
    }

    /** The answer to {@code peer}: one line of JSON, or a sentence followed by one line for each warning. */
    String of(@Nullable PeerStatus status, int clients) {
        if (config.isStandalone()) {
            return "A standalone server has no ensemble.\n" + warningLines();
        } else if (status == null) {
            return "This server has only just begun.\n" + warningLines();
        }
        FsyncLatencies.Latency force = forceTimes.latency();
        PeerAnswer standing = new PeerAnswer(
                status.self(),
                ServerVersion.text(),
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
                force.count(),
                force.medianMicros(),
                force.maxMicros(),
                (long) config.tickMillis() * config.syncLimit(),
                config.leadership().heartbeat().maxMillis(),
                config.leadership().standing().priority(),
                config.leadership().standing().stands(),
                status.configuration().text());
        return JsonLine.of(System.currentTimeMillis() * 1000, standing, Map.of("warnings", warnings.active())) + "\n";
    }

    private String warningLines() {
        return warnings.active().stream()
                .map(warning -> "WARNING: " + warning + "\n")
                .collect(Collectors.joining());
    }
}
