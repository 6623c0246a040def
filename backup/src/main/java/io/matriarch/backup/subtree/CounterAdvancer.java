package io.matriarch.backup.subtree;

import io.matriarch.admin.report.Progress;
import io.matriarch.backup.subtree.SubtreePlan.Counter;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.Stat;

/**
 * Advances sequence counters. A counter is the number of children ever created, and no request sets it. Each step therefore creates and
 * deletes a child within one transaction, so that no client can read that child. This works on ZooKeeper too.
 *
 * <p>No number is issued twice after a counter has been advanced. The rules are in docs/reference/history.md.
 */
public final class CounterAdvancer {
    /** The permissions that the caller needs on the parent. */
    static final int PERMISSIONS = Perms.CREATE | Perms.DELETE | Perms.READ;

    /** The name of the child that each step creates and deletes. */
    static final String CHILD = "matriarch-counter-step";

    private static final int MAX_STEPS = 500;
    private static final int STEP_BYTES = 128;

    private final LiveTree live;
    private final Progress progress;
    private final List<Problem> problems = new ArrayList<>();
    private int limitBytes;

    /** @param limitBytes the size limit of one request */
    CounterAdvancer(LiveTree live, int limitBytes, Progress progress) {
        this.live = live;
        this.limitBytes = limitBytes;
        this.progress = progress;
    }

    /** Returns the counters that could not be advanced. Other clients may use them meanwhile. */
    List<Problem> advance(List<Counter> counters) throws IOException, InterruptedException {
        for (int from = 0; from < counters.size(); from += LiveTree.WINDOW) {
            List<Counter> behind =
                    stillBehind(counters.subList(from, Math.min(counters.size(), from + LiveTree.WINDOW)));
            for (int losses = 0; !behind.isEmpty(); behind = stillBehind(behind)) {
                Counter first = behind.get(0);
                progress.show(() -> "Advancing the sequence counter of " + first);
                losses = send(behind, losses == LiveTree.MAX_ATTEMPTS) ? 0 : losses + 1;
            }
        }
        return problems;
    }

    private List<Counter> stillBehind(List<Counter> counters) throws IOException, InterruptedException {
        List<String> paths = counters.stream().map(Counter::path).toList();
        Map<String, Stat> stats = live.stats(paths);
        List<Counter> behind = new ArrayList<>();
        for (Counter counter : counters) {
            Stat stat = stats.get(counter.path());
            if (stat == null && live.read(counter.path(), false) != null) {
                fail(counter, Code.NOAUTH);
            } else if (stat != null && LiveZnode.nextSequence(stat) < counter.to()) {
                behind.add(new Counter(counter.path(), LiveZnode.nextSequence(stat), counter.to(), 0));
            }
        }
        return behind;
    }

    /** Sends one transaction, and removes a counter that the servers reject from {@code behind}. Returns false if the reply was lost. */
    private boolean send(List<Counter> behind, boolean isLastAttempt) throws IOException, InterruptedException {
        List<Op> ops = new ArrayList<>();
        List<Counter> owners = new ArrayList<>();
        long bytes = 0;
        for (Counter counter : behind) {
            String child = ZnodePath.childOf(counter.path(), CHILD);
            int stepBytes = STEP_BYTES + 2 * child.getBytes(StandardCharsets.UTF_8).length;
            for (long step = counter.from();
                    step < counter.to()
                            && owners.size() < MAX_STEPS
                            && (ops.isEmpty() || bytes + stepBytes <= limitBytes);
                    step++) {
                ops.add(Op.create(child, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
                ops.add(Op.delete(child, -1));
                owners.add(counter);
                bytes += stepBytes;
            }
        }
        try {
            live.session().client().multi(ops);
        } catch (KeeperException e) {
            if (LiveTree.isLost(e.code()) && !isLastAttempt) {
                // The servers may have a lower jute.maxbuffer.
                limitBytes /= 4;
                live.session().synced();
                return false;
            }
            Counter rejected = owners.get(indexOfFailure(e) / 2);
            behind.remove(rejected);
            fail(rejected, e.code());
        }
        return true;
    }

    private static int indexOfFailure(KeeperException e) {
        List<OpResult> results = Objects.requireNonNullElse(e.getResults(), List.of());
        return IntStream.range(0, results.size())
                .filter(i ->
                        results.get(i) instanceof OpResult.ErrorResult error && error.getErr() != Code.OK.intValue())
                .findFirst()
                .orElse(0);
    }

    private void fail(Counter counter, Code code) {
        String why = code == Code.NOAUTH
                ? "use --auth with an identity that may create and delete its children"
                : PlanExecutor.explained(code);
        problems.add(
                new Problem(counter.path(), code, "its sequence counter stays below " + counter.to() + ": " + why));
    }
}
