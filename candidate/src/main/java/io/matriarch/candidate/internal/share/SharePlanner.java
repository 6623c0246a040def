package io.matriarch.candidate.internal.share;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.cache.ContentCache;
import io.matriarch.candidate.internal.cache.MemberCache;
import io.matriarch.candidate.internal.concurrent.Continuation;
import io.matriarch.candidate.internal.election.SteppedTask;
import io.matriarch.candidate.internal.group.GroupMembership;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.jspecify.annotations.Nullable;

/** The task of the instance that assigns the parts of a share. Writes a plan whenever an instance joins, leaves or fails. */
final class SharePlanner implements SteppedTask {
    private final Session session;
    private final BlockingRequests calls;
    private final String path;
    private final List<String> parts;
    private final Problems.Slot problem;
    /** The plan that was read or written last. It replaces a deleted one, so that no part has to move. */
    private volatile byte[] lastPlan = new byte[0];

    SharePlanner(Session session, String path, List<String> parts, Problems.Slot problem) {
        this.problem = problem;
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.path = path;
        this.parts = parts;
    }

    static String planPath(String path) {
        return path + "/plan";
    }

    static GroupMembership instances(Session session, String path) {
        return new GroupMembership(session, path + "/instances");
    }

    @Override
    public Optional<Continuation> lead(Leadership leadership) throws InterruptedException {
        return new Term(leadership).step();
    }

    /** The work of one leadership, with one step for each change. */
    private final class Term {
        private final Leadership leadership;
        private final List<Runnable> closers = new ArrayList<>();
        private volatile CompletableFuture<Void> changed = new CompletableFuture<>();
        private volatile @Nullable List<Member> present;
        private volatile @Nullable List<Member> failing;

        Term(Leadership leadership) {
            this.leadership = leadership;
        }

        Optional<Continuation> step() throws InterruptedException {
            boolean continues = false;
            try {
                // A notification that still reaches the old future precedes the reads below.
                changed = new CompletableFuture<>();
                if (closers.isEmpty()) {
                    watch();
                }
                List<Member> instances = present;
                List<Member> failures = failing;
                continues = leadership.isCurrent()
                        && (instances == null || failures == null || write(leadership, instances, failures));
            } catch (KeeperException e) {
                problem.failed(e.code(), "writing " + planPath(path) + ": " + ResultCodes.text(e.code()));
            } catch (IllegalStateException e) {
                if (leadership.isCurrent()) { // else the session was closed
                    throw e;
                }
            } finally {
                if (!continues) {
                    close();
                }
            }
            return continues ? Optional.of(new Continuation(changed, this::step, this::close)) : Optional.empty();
        }

        private void watch() {
            MemberCache members = instances(session, path).watch(found -> {
                present = found;
                changed.complete(null);
            });
            closers.add(members::close);
            MemberCache reports = PartFailures.group(session, path).watch(found -> {
                failing = found;
                changed.complete(null);
            });
            closers.add(reports::close);
            ContentCache plan = ContentCache.start(session, planPath(path), content -> changed.complete(null));
            closers.add(plan::close);
        }

        private void close() {
            closers.forEach(Runnable::run);
        }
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
                calls.make(planPath(path), lastPlan);
                continue;
            }
            String next = Distribution.textOf(
                    Distribution.of(parts, names, Distribution.parse(before.text()), PartFailures.parse(failures)));
            lastPlan = next.getBytes(StandardCharsets.UTF_8);
            if (next.equals(before.text())) {
                problem.clear();
                return true;
            }
            Op set = Op.setData(planPath(path), lastPlan, before.stat().getVersion());
            BlockingRequests.Outcome outcome = calls.multi(List.of(leadership.guard(), set));
            // Otherwise an attempt whose reply was lost has been applied, or an operator has changed or deleted the
            // plan.
            if (outcome.code() != Code.BADVERSION && !outcome.failedAt(1, Code.NONODE)) {
                return outcome.isOk(Code.NONODE);
            }
        }
    }
}
