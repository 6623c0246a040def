package io.matriarch.candidate;

import java.time.Instant;
import org.apache.zookeeper.KeeperException;

/** Gives the tests of the public API access to package-private parts of the job. */
final class JobInternals {
    private JobInternals() {}

    static void createHistory(Session session, String path, Instant since)
            throws KeeperException, InterruptedException {
        new JobHistory(session, path).open(since);
    }

    static Instant nextTimeOf(String position) {
        return JobPosition.parse(position).next();
    }

    static boolean isNotStarted(JobRun run) {
        return JobRuns.isNotStarted(run);
    }
}
