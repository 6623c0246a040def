package io.matriarch.candidate;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/** The task of the instance that assigns the parts of {@link Shares}. Writes a new plan whenever an instance joins, leaves or fails. */
final class SharePlanner implements CandidacyBuilder.Task {
    private final ElectionSession session;
    private final BlockingRequests calls;
    private final String path;
    private final List<String> parts;

    SharePlanner(ElectionSession session, String path, List<String> parts) {
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.path = path;
        this.parts = parts;
    }

    static String planPath(String path) {
        return path + "/plan";
    }

    static Group instances(ElectionSession session, String path) {
        return session.group(path + "/instances");
    }

    @Override
    @SuppressWarnings("try") // the watches act through their listeners
    public void lead(Leadership leadership) throws InterruptedException {
        java.util.concurrent.Semaphore changes = new java.util.concurrent.Semaphore(0);
        AtomicReference<@Nullable List<Member>> instances = new AtomicReference<>();
        AtomicReference<@Nullable List<Member>> failures = new AtomicReference<>();
        try (GroupWatch members = instances(session, path).watch(found -> set(instances, found, changes));
                GroupWatch reports = PartFailures.group(session, path).watch(found -> set(failures, found, changes))) {
            calls.make(planPath(path), new byte[0]);
            while (leadership.isCurrent()) {
                changes.acquire();
                changes.drainPermits();
                List<Member> present = instances.get();
                List<Member> failing = failures.get();
                if (present != null && failing != null && !write(leadership, present, failing)) {
                    return;
                }
            }
        } catch (KeeperException e) {
            session.warnings().failure(e.code(), "writing " + planPath(path) + ": " + ResultCodes.text(e.code()));
        } catch (IllegalStateException e) {
            if (leadership.isCurrent()) { // else the session was closed
                throw e;
            }
        }
    }

    private static void set(
            AtomicReference<@Nullable List<Member>> target,
            List<Member> members,
            java.util.concurrent.Semaphore changes) {
        target.set(members);
        changes.release();
    }

    /** Returns false if this instance no longer plans. */
    private boolean write(Leadership leadership, List<Member> instances, List<Member> failures)
            throws InterruptedException, KeeperException {
        List<String> names = instances.stream()
                .map(member -> new String(member.content(), StandardCharsets.UTF_8))
                .toList();
        while (true) {
            BlockingRequests.Znode before = calls.read(planPath(path)).orElse(null);
            if (before == null) {
                return false;
            }
            String next = Distribution.textOf(
                    Distribution.of(parts, names, Distribution.parse(before.text()), PartFailures.parse(failures)));
            if (next.equals(before.text())) {
                return true;
            }
            Op set = Op.setData(
                    planPath(path),
                    next.getBytes(StandardCharsets.UTF_8),
                    before.stat().getVersion());
            BlockingRequests.Outcome outcome = calls.multi(List.of(leadership.guard(), set));
            if (outcome.code() != Code.BADVERSION) { // else an attempt whose reply was lost has been applied
                return outcome.isOk(Code.NONODE);
            }
        }
    }
}
