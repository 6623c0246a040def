package io.matriarch.candidate;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The stored runs of a {@link ScheduledJob}.
 *
 * <pre>
 * runs               one line per run, ordered by due time (layout version 1); only the leader writes it
 * runs/report-UUID   the outcome of a run whose instance could not write it as the leader; the next leader merges it
 * since              when the job first had a leader; missed times count from there until a run is recorded
 * </pre>
 */
final class JobHistory {
    private static final int REMEMBERED = 50;

    private final ElectionSession session;
    private final BlockingRequests calls;
    private final String runsPath;
    private final String sincePath;

    /**
     * @param runs with the reports merged in
     * @param writtenAt the time of the last write by the servers' clock
     */
    record Snapshot(List<JobRun> runs, List<String> reports, int version, Instant writtenAt) {}

    JobHistory(ElectionSession session, String path) {
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.runsPath = path + "/runs";
        this.sincePath = path + "/since";
    }

    /** Creates the znodes if they are missing, and returns when the job first had a leader. */
    Instant open(Instant now) throws KeeperException, InterruptedException {
        calls.make(runsPath, new byte[0]);
        calls.make(sincePath, bytes(now.toString()));
        try {
            return calls.read(sincePath)
                    .map(since -> Instant.parse(since.text()))
                    .orElse(now);
        } catch (DateTimeParseException e) {
            return now;
        }
    }

    /** Makes times before {@code now} count as done while no run is recorded. */
    void restart(Instant now) throws KeeperException, InterruptedException {
        calls.multi(List.of(Op.setData(sincePath, bytes(now.toString()), -1))).isOk();
    }

    /** @param scope watches for reports unless it is null */
    Snapshot read(@Nullable WatchScope scope) throws KeeperException, InterruptedException {
        // Reports first: a run is recorded before its report, and a report is deleted only after its merge.
        List<String> reports = calls.children(runsPath, scope).orElse(List.of());
        List<JobRun> reported = new ArrayList<>();
        for (String name : reports) {
            calls.read(runsPath + "/" + name).ifPresent(report -> reported.addAll(JobRun.parse(report.text())));
        }
        BlockingRequests.Znode znode = calls.read(runsPath).orElse(new BlockingRequests.Znode(new byte[0], new Stat()));
        List<JobRun> runs = JobRun.parse(znode.text()).stream()
                .map(run ->
                        reported.stream().filter(run::isSameAttempt).findFirst().orElse(run))
                .toList();
        return new Snapshot(
                runs,
                reports,
                znode.stat().getVersion(),
                Instant.ofEpochMilli(znode.stat().getMtime()));
    }

    /** Replaces the runs and deletes the merged reports. Empty if another instance may lead or has written in the meantime. */
    Optional<Snapshot> write(Leadership leadership, Snapshot before, List<JobRun> runs)
            throws KeeperException, InterruptedException {
        List<JobRun> kept = List.copyOf(runs.subList(Math.max(0, runs.size() - REMEMBERED), runs.size()));
        String text = JobRun.textOf(kept);
        List<Op> ops = List.of(leadership.guard(), Op.setData(runsPath, bytes(text), before.version));

        BlockingRequests.Outcome outcome = calls.multi(ops);
        boolean isWritten = outcome.isOk(Code.NONODE, Code.BADVERSION)
                || (outcome.wasRetried()
                        && outcome.code() == Code.BADVERSION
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

    /** Stores the outcome of a run without being the leader. */
    void report(JobRun run) throws KeeperException, InterruptedException {
        String report = runsPath + "/report-" + UUID.randomUUID();
        String line = JobRun.textOf(List.of(run));
        calls.make(report, bytes(line));
        // Read after the write, so that the server is up to date. The run may be unrecorded, or its outcome recorded
        // already.
        String stored = calls.read(runsPath).map(BlockingRequests.Znode::text).orElse("");
        if (stored.contains(line) || JobRun.parse(stored).stream().noneMatch(run::isSameAttempt)) {
            session.services().cleanup().deleteUnique(report);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
