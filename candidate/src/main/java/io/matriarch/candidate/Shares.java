package io.matriarch.candidate;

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

/**
 * Distributes parts of some work, such as partitions, evenly across the instances of a service. Each part has its own election, with a lease
 * and a fencing token. When an instance joins or leaves, as few parts move as possible. One instance writes the plan that all follow; the
 * elections, not the plan, keep two instances from working on one part. Thread-safe.
 *
 * <p>Work that throws is restarted after 5 seconds. If it throws again, the part moves to another instance, and this one gets no new parts
 * for a while: one minute at first, and up to 32 if the failures return.
 */
public final class Shares implements AutoCloseable {
    /** A line of the plan without its part: a tab, a UUID and a line separator. */
    private static final int PLAN_LINE_BYTES = 39;

    private static final int NAMED_PARTS = 5;

    private final ElectionSession session;
    private final String path;
    private final SortedSet<String> parts;
    private final Work work;
    private final BiConsumer<String, Leadership> overrun;
    private final String name = UUID.randomUUID().toString();
    private final PartFailures failures;
    private final Problems.Slot problem;
    private final Candidacy presence;
    private final Candidacy planner;
    private final ContentWatch plan;

    /** The elections for the parts that the plan gives to this instance. Guards {@link #leaving} and {@link #isClosed} too. */
    private final Map<String, Candidacy> own = new HashMap<>();

    private final List<CompletableFuture<Void>> leaving = new ArrayList<>();
    private boolean isClosed;

    /** The work for one part. */
    @FunctionalInterface
    public interface Work {
        /** Works on {@code part} until it is interrupted, which means that the part moves or the lease has ended. */
        void lead(String part, Leadership leadership) throws Exception;
    }

    private Shares(Builder builder, Work work) {
        this.session = builder.session;
        this.path = builder.path;
        this.parts = builder.parts;
        this.overrun = builder.overrun;
        this.work = work;
        failures = new PartFailures(session, path, name);
        problem = session.newProblemSlot();
        presence = SharePlanner.instances(session, path).join(name.getBytes(StandardCharsets.UTF_8));
        planner = session.candidacy(path + "/planner")
                .privatePath()
                .whileLeading(new SharePlanner(session, path, List.copyOf(parts), problem))
                .start();
        plan = session.watchContent(SharePlanner.planPath(path), content -> content.ifPresent(this::follow));
    }

    /** Returns the parts that this instance leads at this moment. */
    public Set<String> parts() {
        synchronized (own) {
            Set<String> led = new TreeSet<>();
            own.forEach((part, candidacy) -> {
                if (candidacy.leadership().isPresent()) {
                    led.add(part);
                }
            });
            return led;
        }
    }

    /** Interrupts the work and gives up all parts. Waits until the work has ended, at most a session timeout. */
    @Override
    public void close() {
        plan.close();
        List<CompletableFuture<Void>> ending;
        boolean isInsideWork;
        synchronized (own) {
            isClosed = true;
            isInsideWork = own.values().stream().anyMatch(Candidacy::isInsideUserCode);
            own.values().forEach(candidacy -> leaving.add(candidacy.closeAsync()));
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

    private Candidacy join(String part) {
        return session.candidacy(path + "/parts/" + part)
                .privatePath()
                .content(name)
                .overrun(leadership -> overrun.accept(part, leadership))
                .whileLeading(leadership -> lead(part, leadership))
                .start();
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

    /** The options of {@link Shares}. */
    public static final class Builder {
        private final ElectionSession session;
        private final String path;
        private final SortedSet<String> parts = new TreeSet<>();
        private BiConsumer<String, Leadership> overrun = (part, leadership) -> {};

        Builder(ElectionSession session, String path, Collection<String> names) {
            this.session = session;
            this.path = path;
            long planBytes = 0;
            for (String part : Objects.requireNonNull(names, "parts")) {
                if (Objects.requireNonNull(part, "part").isEmpty()
                        || part.chars().anyMatch(c -> c < ' ' || c == '/')) {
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
        }

        /** Sets the callback for work that ignores its interrupt and blocks its part; see {@link CandidacyBuilder#overrun}. */
        public Builder overrun(BiConsumer<String, Leadership> callback) {
            overrun = Objects.requireNonNull(callback, "callback");
            return this;
        }

        /**
         * Starts to take part. The servers need not be reachable yet.
         *
         * @throws IllegalStateException if the session is closed
         */
        public Shares start(Work work) {
            return new Shares(this, Objects.requireNonNull(work, "work"));
        }
    }
}
