package io.matriarch.admin.leader;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.job.JobRuns;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The recorded runs of a job.
 *
 * @param runs oldest first
 * @param problem why the runs cannot be read, or null
 */
public record RunHistory(List<JobRun> runs, @Nullable String problem) {
    /** Includes the outcomes that former leaders have reported and that no leader has merged yet. */
    public static RunHistory read(ZooKeeper client, JobState job, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        String path = ZnodePath.childOf(job.path(), JobState.RUNS);
        try {
            // Reports first, because a report is deleted only after its merge.
            List<JobRun> reported = new ArrayList<>();
            for (String name : client.getChildren(path, watcher)) {
                if (name.startsWith("report-")) {
                    reported.addAll(parse(client, path + "/" + name, null));
                }
            }
            List<JobRun> runs = parse(client, path, watcher).stream()
                    .map(run -> reported.stream()
                            .filter(JobRuns.sameAttemptAs(run))
                            .findFirst()
                            .orElse(run))
                    .toList();
            return new RunHistory(runs, null);
        } catch (KeeperException.NoNodeException e) {
            return new RunHistory(List.of(), null);
        } catch (KeeperException.NoAuthException e) {
            return new RunHistory(List.of(), "Cannot read " + path + ": " + ResultCodes.text(e.code()) + ".");
        } catch (IllegalStateException e) {
            return new RunHistory(List.of(), e.getMessage());
        }
    }

    private static List<JobRun> parse(ZooKeeper client, String path, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        try {
            byte[] data = client.getData(path, watcher, null);
            return JobRuns.parse(data == null ? "" : new String(data, StandardCharsets.UTF_8));
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "Invalid content of " + path + ": " + e.getMessage() + ". Correct or delete that znode.", e);
        }
    }

    /** Returns a sentence about the run in progress. */
    Optional<String> inProgress() {
        return runs.stream()
                .filter(run -> run.outcome() == JobRun.Outcome.RUNNING)
                .reduce((earlier, later) -> later)
                .map(run -> "A run has been in progress since " + run.begun().truncatedTo(ChronoUnit.SECONDS) + ".");
    }

    /** Appends all runs, oldest first. */
    public void addTo(ArrayNode array) {
        for (JobRun run : runs) {
            OptionalInt exitCode = run.exitCode();
            array.addObject()
                    .put("scheduled", run.due().toString())
                    .put("started", run.begun().toString())
                    .put("tookMillis", hasEnded(run) ? Long.valueOf(run.took().toMillis()) : null)
                    .put("outcome", outcome(run))
                    .put("exitCode", exitCode.isPresent() ? Integer.valueOf(exitCode.getAsInt()) : null)
                    .put("instance", run.instanceName())
                    .put("manual", run.isManual());
        }
    }

    public static boolean hasEnded(JobRun run) {
        return run.outcome() == JobRun.Outcome.DONE || run.outcome() == JobRun.Outcome.FAILED;
    }

    public static String outcome(JobRun run) {
        if (run.hasTimedOut()) {
            return "timed out";
        }
        return run.outcome() == JobRun.Outcome.LEFT
                ? "abandoned"
                : run.outcome().name().toLowerCase(Locale.ROOT);
    }
}
