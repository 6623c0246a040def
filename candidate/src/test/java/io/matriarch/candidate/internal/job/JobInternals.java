package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.session.Session;
import java.time.Instant;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/** Gives the tests of the public API access to package-private parts of the job. */
public final class JobInternals {
    private JobInternals() {}

    public static void createHistory(Session session, String path, Instant since)
            throws KeeperException, InterruptedException {
        new JobHistory(session, path).open(since);
    }

    public static Instant nextTimeOf(String position) {
        return JobPosition.parse(position).next();
    }

    public static List<JobRun> knownRuns(Session session, String path) {
        return KnownRuns.of(session).complete(path, List.of(), Instant.MIN, Instant.MAX);
    }

    public static boolean isNotStarted(JobRun run) {
        return JobRuns.isNotStarted(run);
    }
}
