package io.matriarch.supervisor.elect;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A process and all its descendants, including those that outlive it. On Linux, this includes descendants that have daemonized, as long as
 * they keep the mark in their environment or their limits.
 *
 * <p>The ancestry is recorded at least every second.
 */
final class ProcessTree {
    private static final Path PROCESSES = Path.of("/proc");
    private static final long LOOK_MILLIS = 20;

    private final String mark;

    /** The processes seen so far, starting with the root process. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    private final long ownStartTicks =
            ProcFiles.startTicks(ProcessHandle.current()).orElse(0);

    /** The processes that started before this one, and so cannot descend from it. A reused process id has another handle. */
    private final Set<ProcessHandle> older = new HashSet<>();

    /** Tracks {@code first} and every process whose environment or limits contain the unique string {@code mark}. */
    ProcessTree(ProcessHandle first, String mark) {
        this.mark = mark;
        known.add(first);
    }

    /** Records the current descendants, so that they are found even after they have lost their parent and the mark. */
    synchronized void remember() {
        known.removeIf(one -> !one.isAlive());
        Set<ProcessHandle> found = new LinkedHashSet<>();
        for (ProcessHandle one : known) {
            // Each search reads the whole process table.
            if (!found.contains(one)) {
                one.descendants().forEach(found::add);
            }
        }
        known.addAll(found);
    }

    /** Returns the processes that are still running. */
    synchronized List<ProcessHandle> living() {
        remember();
        if (Files.isReadable(PROCESSES.resolve("self/environ"))) {
            ProcessHandle.allProcesses().filter(this::isMarked).forEach(known::add);
        }
        return known.stream().filter(ProcessTree::isLiving).toList();
    }

    /** Waits until all processes have exited. Returns false on timeout. */
    boolean isGoneWithin(Duration timeout) throws InterruptedException {
        long begun = System.nanoTime();
        List<ProcessHandle> left = living();
        while (!left.isEmpty() && System.nanoTime() - begun < timeout.toNanos()) {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
            if (left.stream().noneMatch(ProcessTree::isLiving)) {
                left = living();
            }
        }
        return left.isEmpty();
    }

    private boolean isMarked(ProcessHandle one) {
        if (older.contains(one) || ProcFiles.startTicks(one).orElse(ownStartTicks) < ownStartTicks) {
            older.add(one);
            return false;
        }
        return ProcFiles.read(one, "limits").contains(mark)
                || ProcFiles.read(one, "environ").contains(mark);
    }

    /** A zombie process counts as exited, because its parent may never reap it. */
    static boolean isLiving(ProcessHandle one) {
        String state = ProcFiles.read(one, "stat");
        return one.isAlive() && !state.startsWith(" Z", state.lastIndexOf(')') + 1);
    }
}
