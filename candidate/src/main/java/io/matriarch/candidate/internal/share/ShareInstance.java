package io.matriarch.candidate.internal.share;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Shares;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.cache.ContentCache;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.Limits;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** One instance of a share. It follows the plan by joining and leaving the elections of the parts. Thread-safe. */
public final class ShareInstance implements AutoCloseable {
    /** A line of the plan without its part: a tab, a UUID and a line separator. */
    private static final int PLAN_LINE_BYTES = 39;

    private static final int NAMED_PARTS = 5;

    private final Session session;
    private final String path;
    private final SortedSet<String> parts;
    private final Shares.Work work;
    private final BiConsumer<String, Leadership> overrun;
    private final String name = UUID.randomUUID().toString();
    private final PartFailures failures;
    private final Problems.Slot problem;
    private final Candidate presence;
    private final Candidate planner;
    private final ContentCache plan;

    /** The elections for the parts that the plan gives to this instance. Guards {@link #leaving} and {@link #isClosed} too. */
    private final Map<String, Candidate> own = new HashMap<>();

    private final List<CompletableFuture<Void>> leaving = new ArrayList<>();
    private boolean isClosed;

    /** Joins the instances and the election of the planner. */
    public ShareInstance(
            Session session,
            String path,
            SortedSet<String> parts,
            BiConsumer<String, Leadership> overrun,
            Shares.Work work) {
        this.session = session;
        this.path = path;
        this.parts = parts;
        this.overrun = overrun;
        this.work = work;
        failures = new PartFailures(session, path, name);
        problem = session.problems().newSlot();
        presence = SharePlanner.instances(session, path).join(name.getBytes(StandardCharsets.UTF_8));
        planner = new CandidateOptions(path + "/planner")
                .privatePath()
                .stepsWhileLeading(new SharePlanner(session, path, List.copyOf(parts), problem))
                .start(session);
        plan = ContentCache.start(session, SharePlanner.planPath(path), content -> content.ifPresent(this::follow));
    }

    /** Returns the parts that this instance leads at this moment. */
    public Set<String> parts() {
        synchronized (own) {
            Set<String> led = new TreeSet<>();
            own.forEach((part, candidate) -> {
                if (candidate.leadership().isPresent()) {
                    led.add(part);
                }
            });
            return led;
        }
    }

    /** Completes when this instance has left the share. */
    public CompletableFuture<Void> whenClosed() {
        return presence.whenClosed();
    }

    /** Interrupts the work and gives up all parts. */
    @Override
    public void close() {
        plan.close();
        List<CompletableFuture<Void>> ending;
        boolean isInsideWork;
        synchronized (own) {
            isClosed = true;
            isInsideWork = own.values().stream().anyMatch(Candidate::isInsideUserCode);
            own.values().forEach(candidate -> leaving.add(candidate.closeAsync()));
            own.clear();
            ending = new ArrayList<>(leaving);
        }
        session.execute(failures::close);
        ending.add(presence.closeAsync());
        ending.add(planner.closeAsync().thenRun(problem::clear));
        try {
            TimeLimit.await(
                    CompletableFuture.allOf(ending.toArray(CompletableFuture<?>[]::new)),
                    isInsideWork ? 0 : TimeUnit.MILLISECONDS.toNanos(session.requestedTimeoutMillis()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Joins the elections for the parts that the plan gives to this instance, and leaves all others. A deleted plan changes nothing. */
    private void follow(byte[] content) {
        problem.clear(); // some instance is able to plan
        Map<String, String> next = Distribution.parse(new String(content, StandardCharsets.UTF_8));
        synchronized (own) {
            if (isClosed) {
                return;
            }
            leaving.removeIf(CompletableFuture::isDone);
            own.entrySet()
                    .removeIf(entry -> !name.equals(next.get(entry.getKey()))
                            && leaving.add(entry.getValue().closeAsync()));
            next.forEach((part, instance) -> {
                if (instance.equals(name) && !own.containsKey(part)) {
                    own.put(part, join(part));
                }
            });
        }
        if (!next.isEmpty() && !next.keySet().equals(parts)) {
            session.warn("The instances at " + path + " disagree on the list of parts. Only in the plan: "
                    + onlyIn(next.keySet(), parts) + ". Only on this instance, and not running: "
                    + onlyIn(parts, next.keySet())
                    + ". The planning instance's list applies. Give all instances the same list.");
        }
    }

    private static String onlyIn(Set<String> some, Set<String> others) {
        List<String> only = some.stream().filter(part -> !others.contains(part)).toList();
        return only.size() <= NAMED_PARTS
                ? only.toString()
                : only.subList(0, NAMED_PARTS) + " and " + (only.size() - NAMED_PARTS) + " more";
    }

    private Candidate join(String part) {
        return new CandidateOptions(path + "/parts/" + part)
                .privatePath()
                .content(name)
                .overrun(leadership -> overrun.accept(part, leadership))
                .whileLeading(leadership -> lead(part, leadership))
                .start(session);
    }

    private void lead(String part, Leadership leadership) throws Exception {
        try {
            work.lead(part, leadership);
        } catch (Throwable e) { // an Error in user code too
            if (leadership.isCurrent()) {
                String cause = e.toString(); // user code, which must not run on the session's thread
                session.execute(() -> failures.failed(part, cause));
            }
            throw e;
        }
    }

    /** Returns the distinct parts. Throws IllegalArgumentException if a name is invalid, or the plan would not fit into a request. */
    public static SortedSet<String> checkedParts(String path, Collection<String> names) {
        SortedSet<String> parts = new TreeSet<>();
        long planBytes = 0;
        for (String part : Objects.requireNonNull(names, "parts")) {
            if (Objects.requireNonNull(part, "part").isEmpty() || part.chars().anyMatch(c -> c < ' ' || c == '/')) {
                throw new IllegalArgumentException("'" + part
                        + "' cannot be the name of a part: expected a znode name, without / or control characters");
            }
            Limits.path(path + "/parts/" + part);
            planBytes += parts.add(part) ? Limits.bytes(part) + PLAN_LINE_BYTES : 0;
        }
        int limit = Limits.maxContentBytes(2 * Limits.bytes(path));
        if (planBytes > limit) {
            throw new IllegalArgumentException(
                    "Too many parts for " + path + ": a plan for " + parts.size() + " parts needs " + planBytes
                            + " bytes, and jute.maxbuffer allows " + limit + ". Use fewer parts or several paths.");
        }
        return parts;
    }
}
