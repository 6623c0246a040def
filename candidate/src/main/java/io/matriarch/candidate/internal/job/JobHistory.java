package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The stored runs of a scheduled job.
 *
 * <pre>
 * runs               one line per run, ordered by due time; only the leader writes it
 * runs/report-UUID   the outcome of a run whose instance could not write it as the leader; the next leader merges it
 * since              when the job first had a leader; missed times count from there until a run is recorded. A leader
 *                    that waits for a reservation writes it again, unchanged
 * next               the {@link JobPosition}, written with the runs; either can replace the other if one is deleted.
 *                    Any {@link SkippedRanges} follow it
 * reserved           the {@link Reservation} of the latest run that had one
 * zone               the {@link JobZone} of a cron schedule
 * </pre>
 */
final class JobHistory {
    private static final int REMEMBERED = 50;
    private static final String REPORT = "report-";
    /** The version of runs that do not exist. */
    private static final int MISSING = -1;

    private final Session session;
    private final BlockingRequests calls;
    private final String runsPath;
    private final String sincePath;
    private final String nextPath;

    /** Whether the next write expects to create the position. A wrong guess costs one failed transaction. */
    private volatile boolean isNextMissing;

    /**
     * @param runs with the reports merged in
     * @param writtenAt the time of the last write by the servers' clock
     */
    record Snapshot(List<JobRun> runs, List<String> reports, int version, Instant writtenAt) {
        boolean isMissing() {
            return version == MISSING;
        }

        /** Whether the runs with this stat are unchanged, and have no reports. */
        boolean isCurrentAt(Stat stat) {
            return stat.getVersion() == version
                    && stat.getMtime() == writtenAt.toEpochMilli()
                    && stat.getNumChildren() == 0;
        }
    }

    /**
     * The state that a new leader finds.
     *
     * @param since when the job first had a leader
     * @param isNew nothing was stored
     * @param isCleared the runs were deleted after {@code since}
     */
    record Origin(
            Instant since, @Nullable JobPosition position, SkippedRanges skipped, boolean isNew, boolean isCleared) {}

    JobHistory(Session session, String path) {
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.runsPath = runsPathOf(path);
        this.sincePath = path + "/since";
        this.nextPath = path + "/next";
    }

    /** Creates the znodes if they are missing. */
    Origin open(Instant now) throws KeeperException, InterruptedException {
        boolean areRunsNew = calls.create(runsPath, new byte[0], CreateMode.PERSISTENT);
        boolean isSinceNew = calls.create(sincePath, bytes(now.toString()), CreateMode.PERSISTENT);
        Optional<BlockingRequests.Znode> stored = calls.read(nextPath);
        isNextMissing = stored.isEmpty();
        if (areRunsNew && isSinceNew && stored.isEmpty()) {
            return new Origin(now, null, SkippedRanges.parse(""), true, false);
        }
        Optional<BlockingRequests.Znode> since = calls.read(sincePath);
        String next = stored.map(BlockingRequests.Znode::text).orElse("");
        JobPosition position = JobPosition.parse(next);
        Stat runs = calls.exists(runsPath);
        // A leader writes the runs when it starts, together with its position.
        boolean isCleared = runs != null
                && runs.getDataLength() == 0
                && (runs.getVersion() == 0
                        ? since.isPresent() && since.get().stat().getCzxid() < runs.getCzxid()
                        : position == null);
        Instant first = now;
        try {
            first = since.map(found -> Instant.parse(found.text())).orElse(now);
        } catch (DateTimeParseException e) {
            // Needed only until the first run.
        }
        return new Origin(
                first, position, SkippedRanges.parse(next), areRunsNew && isSinceNew && position == null, isCleared);
    }

    /** Makes times before {@code now} count as done while no run is recorded. */
    void restart(Instant now) throws KeeperException, InterruptedException {
        calls.multi(List.of(Op.setData(sincePath, bytes(now.toString()), -1))).isOk();
    }

    /** Returns the time by the servers' clock, which only a write reveals. */
    long serverMillis() throws KeeperException, InterruptedException {
        while (true) {
            BlockingRequests.Znode since = calls.read(sincePath).orElse(null);
            if (since == null) {
                calls.make(sincePath, new byte[0]);
            } else if (calls.multi(List.of(
                            Op.setData(sincePath, since.content(), since.stat().getVersion())))
                    .isOk(Code.NONODE, Code.BADVERSION)) {
                Stat written = calls.exists(sincePath);
                if (written != null) {
                    return written.getMtime();
                }
            }
        }
    }

    /** Returns a check that passes until a leader writes the runs. Empty if the run is no longer recorded as running. */
    static Optional<Op> whileRunning(BlockingRequests calls, String path, JobRun run)
            throws KeeperException, InterruptedException {
        return calls.read(runsPathOf(path))
                .filter(znode -> JobRuns.parse(znode.text()).contains(run))
                .map(znode -> Op.check(runsPathOf(path), znode.stat().getVersion()));
    }

    static String runsPathOf(String path) {
        return path + "/runs";
    }

    /** @param scope watches for reports unless it is null */
    Snapshot read(@Nullable WatchScope scope) throws KeeperException, InterruptedException {
        // Reports first: a run is recorded before its report, and a report is deleted only after its merge.
        List<String> reports = calls.children(runsPath, scope).orElse(List.of()).stream()
                .filter(name -> name.startsWith(REPORT))
                .toList();
        List<JobRun> reported = new ArrayList<>();
        for (String name : reports) {
            String path = runsPath + "/" + name;
            calls.read(path).ifPresent(report -> reported.addAll(parse(path, report)));
        }
        BlockingRequests.Znode znode = calls.read(runsPath).orElse(null);
        if (znode == null) {
            return new Snapshot(List.of(), List.of(), MISSING, Instant.EPOCH);
        }
        List<JobRun> runs = parse(runsPath, znode).stream()
                .map(run -> reported.stream()
                        .filter(JobRuns.sameAttemptAs(run))
                        .findFirst()
                        .orElse(run))
                .toList();
        return new Snapshot(
                runs,
                reports,
                znode.stat().getVersion(),
                Instant.ofEpochMilli(znode.stat().getMtime()));
    }

    private static List<JobRun> parse(String path, BlockingRequests.Znode znode) {
        try {
            return JobRuns.parse(znode.text());
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "Invalid content of " + path + ": " + e.getMessage() + ". Correct or delete that znode", e);
        }
    }

    /** Replaces the runs and the position, and deletes the merged reports. Empty if another instance may lead or has written since. */
    Optional<Snapshot> write(
            Leadership leadership, Snapshot before, List<JobRun> runs, JobPosition position, SkippedRanges skipped)
            throws KeeperException, InterruptedException {
        List<JobRun> kept = List.copyOf(runs.subList(Math.max(0, runs.size() - REMEMBERED), runs.size()));
        String text = JobRuns.textOf(kept);
        Op setRuns = before.isMissing()
                ? Op.create(runsPath, bytes(text), session.acl(), CreateMode.PERSISTENT)
                : Op.setData(runsPath, bytes(text), before.version);

        BlockingRequests.Outcome outcome =
                commit(leadership.guard(), setRuns, bytes(position.text() + skipped.textAfter(position)));
        boolean isWritten = outcome.isOk(Code.NONODE, Code.BADVERSION, Code.NODEEXISTS)
                || (outcome.wasRetried()
                        && outcome.code() != Code.NONODE
                        && calls.read(runsPath)
                                .map(BlockingRequests.Znode::text)
                                .equals(Optional.of(text)));
        if (!isWritten) {
            return Optional.empty();
        }
        for (String name : before.reports) {
            calls.multi(List.of(Op.delete(runsPath + "/" + name, -1))).isOk(Code.NONODE);
        }
        return Optional.of(new Snapshot(kept, List.of(), before.version + 1, before.writtenAt));
    }

    private BlockingRequests.Outcome commit(Op guard, Op setRuns, byte[] position)
            throws KeeperException, InterruptedException {
        List<Op> update = List.of(guard, setRuns, Op.setData(nextPath, position, -1));
        List<Op> create = List.of(guard, setRuns, Op.create(nextPath, position, session.acl(), CreateMode.PERSISTENT));
        boolean isCreating = isNextMissing;
        isNextMissing = false;
        BlockingRequests.Outcome outcome = calls.multi(isCreating ? create : update);
        return outcome.failedAt(2, isCreating ? Code.NODEEXISTS : Code.NONODE)
                ? calls.multi(isCreating ? update : create)
                : outcome;
    }

    /** Stores the outcome of a run without being the leader. */
    void report(JobRun run) throws KeeperException, InterruptedException {
        String report = runsPath + "/" + REPORT + UUID.randomUUID();
        String line = JobRuns.textOf(List.of(run));
        calls.make(report, bytes(line));
        // Read after the write, so that the server is up to date. The run may be unrecorded, or its outcome recorded
        // already.
        String stored = calls.read(runsPath).map(BlockingRequests.Znode::text).orElse("");
        if (stored.contains(line) || JobRuns.parse(stored).stream().noneMatch(JobRuns.sameAttemptAs(run))) {
            session.services().cleanup().deleteUnique(report);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
