package io.matriarch.supervisor.sidecar;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.znode.ProcessIdentity;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import io.matriarch.supervisor.MessageOutput;
import io.matriarch.supervisor.metrics.MetricsEndpoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Logs the leaders and exports the metrics of each election while a connected service takes part in it. Used on the event loop. */
final class ElectionMonitor {
    private final ElectionSession session;
    private final @Nullable MetricsEndpoint metrics;
    private final MessageOutput log;
    private final Consumer<String> warnings;
    private final Map<String, Followed> elections = new HashMap<>();

    private static final class Followed {
        final ElectionFollower follower;
        int candidates;

        Followed(ElectionFollower follower) {
            this.follower = follower;
        }
    }

    /** {@code log} is called on its own thread, so it may block. {@code warnings} must not block. */
    ElectionMonitor(
            ElectionSession session,
            @Nullable MetricsEndpoint metrics,
            Consumer<String> log,
            Consumer<String> warnings) {
        this.session = session;
        this.metrics = metrics;
        this.log = new MessageOutput(log);
        this.warnings = warnings;
    }

    void joined(Candidacy candidacy) {
        elections.computeIfAbsent(candidacy.path(), this::follow).candidates++;
        if (metrics != null) {
            metrics.addCandidacy(candidacy);
        }
    }

    void left(Candidacy candidacy) {
        Followed election = Objects.requireNonNull(elections.get(candidacy.path()));
        election.candidates--;
        if (election.candidates == 0) {
            elections.remove(candidacy.path());
            election.follower.close();
            if (metrics != null) {
                metrics.removeElection(candidacy.path());
            }
        }
    }

    /** Logs the end of a service's leadership. May be called on any thread, and never blocks. */
    void steppedDown(String path, long term, String reason) {
        log.post(path + ": the local service stepped down in term " + term + ": " + reason);
    }

    /** Logs a warning of a service's candidacy. May be called on any thread, and never blocks. */
    void warn(String warning) {
        warnings.accept(warning);
    }

    private Followed follow(String path) {
        return new Followed(session.follow(path).listener(new LeaderLog(path)).start());
    }

    private static String describe(Member leader) {
        String name = ZnodePaths.nameOf(leader.path());
        return ProcessIdentity.inName(name).map(ProcessIdentity::toString).orElse(name) + " leads in term "
                + leader.sequence() + ", fencing token " + leader.czxid();
    }

    /** Omits changes of a leader's data, and the empty election before its first candidate. */
    private final class LeaderLog implements Consumer<Optional<Member>> {
        private static final String NONE = "no candidate leads";

        private final String path;
        private String last = NONE;

        LeaderLog(String path) {
            this.path = path;
        }

        @Override
        public void accept(Optional<Member> leader) {
            String line = leader.map(ElectionMonitor::describe).orElse(NONE);
            if (!line.equals(last)) {
                last = line;
                log.post(path + ": " + line);
            }
        }
    }
}
