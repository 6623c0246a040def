package io.matriarch.spring;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyBuilder;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Layout;
import io.matriarch.candidate.Problem;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** The application's election and the named elections of {@link LeaderOnly} methods. */
final class Elections {
    /** The name of the application's election. */
    static final String DEFAULT = "";

    private static final Log LOG = LogFactory.getLog(Elections.class);

    /** Limits the wait for deleted znodes, so that unreachable servers do not delay shutdown. */
    private static final Duration DELETE_TIMEOUT = Duration.ofSeconds(2);

    private final ElectionSession session;
    private final ZnodePaths paths;
    private final String content;
    private final StarterProperties properties;
    private final Availability availability;
    private final ProblemLog problemLog;
    private final RunningCalls running;
    private final EventForwarder events;
    private final Map<String, Election> byName = new ConcurrentHashMap<>();
    private final Registrations<Election> inUse = new Registrations<>();

    /** The election of the starter's {@code candidacy} bean. It does not join if the application has its own bean for that path. */
    private @Nullable Election provided;

    private boolean hasJoined;
    private volatile boolean hasEverJoined;
    private boolean isClosed;

    Elections(
            ElectionSession session,
            ZnodePaths paths,
            String content,
            StarterProperties properties,
            RunningCalls running,
            Availability availability,
            ProblemLog problemLog,
            EventForwarder events) {
        this.session = session;
        this.paths = paths;
        this.content = content;
        this.properties = properties;
        this.availability = availability;
        this.problemLog = problemLog;
        this.running = running;
        this.events = events;
    }

    synchronized Candidacy provideCandidacy(boolean joinsEarly) {
        Election election = new Election(builder(paths.application()), running, availability, problemLog, events, null);
        provided = election;
        byName.put(DEFAULT, election);
        if (joinsEarly) {
            election.join();
        }
        return election.candidacy();
    }

    /**
     * Chooses the application's election after all singletons have been created.
     *
     * @param named the bean named {@code candidacy}
     * @param all all {@link Candidacy} beans
     */
    void chooseDefault(Candidacy named, Collection<Candidacy> all) {
        Election chosen;
        synchronized (this) {
            Candidacy own = provided == null
                    ? named
                    : all.stream()
                            .filter(other ->
                                    !other.equals(named) && other.path().equals(named.path()))
                            .findFirst()
                            .orElse(null);
            if (own != null) {
                if (provided != null) {
                    provided.pause();
                }
                byName.put(
                        DEFAULT,
                        new Election(
                                builder(ZnodePaths.guardOf(own.path()))
                                        .layout(Layout.MATRIARCH), // no other library takes part
                                running,
                                availability,
                                problemLog,
                                Election.Listener.NONE,
                                own));
            }
            chosen = byName.get(DEFAULT);
        }
        inUse.add(chosen);
    }

    /** Creates the election with that name unless it exists. */
    void declare(String name) {
        Election election;
        synchronized (this) {
            if (isClosed || byName.containsKey(name)) {
                return;
            }
            String path = paths.election(name);
            election = byName.values().stream()
                    .filter(other -> other.candidacy().path().equals(path))
                    .findFirst()
                    .orElseGet(() -> new Election(
                            builder(path), running, availability, problemLog, Election.Listener.NONE, null));
            byName.put(name, election);
            if (hasJoined) {
                election.join();
            }
        }
        inUse.add(election);
    }

    private CandidacyBuilder builder(String path) {
        CandidacyBuilder builder = session.candidacy(path)
                .content(content)
                .layout(properties.layout())
                .priority(properties.priority())
                .shutdownHook(false)
                .overrun(leadership -> events.overrun(path, leadership));
        Optional.ofNullable(properties.abandonAfter()).ifPresent(builder::abandonAfter);
        return builder;
    }

    /** Returns the election with that name; empty while the application is starting. */
    Optional<Election> find(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    boolean isConnected() {
        return find(DEFAULT).filter(Election::isConnected).isPresent();
    }

    /** Includes the problems of a candidacy that the application has created on another session. */
    List<Problem> problems() {
        return Stream.concat(
                        session.problems().stream(),
                        inUse.all().stream().flatMap(election -> election.candidacy().problems().stream()))
                .distinct()
                .toList();
    }

    ElectionSession session() {
        return session;
    }

    Registrations<Election> inUse() {
        return inUse;
    }

    boolean hasEverJoined() {
        return hasEverJoined;
    }

    synchronized void join() {
        hasEverJoined = true;
        hasJoined = !isClosed;
        if (hasJoined) {
            byName.values().forEach(Election::join);
        }
    }

    /** Stops the listener containers while the leases last, so that the messages and fenced transactions in flight are completed. */
    void drain(long deadlineNanos) {
        long startNanos = System.nanoTime();
        byName.values().forEach(Election::startDrain);
        if (Call.current() == null) { // a listener would wait for itself
            Monitors.poll(
                    () -> byName.values().stream().allMatch(one -> one.isDrained(startNanos) || one.isExiting()),
                    deadlineNanos);
        }
    }

    /** Leaves all elections until the next {@link #join}, and waits for running calls until the deadline. */
    void pause(long deadlineNanos) throws InterruptedException {
        synchronized (this) {
            hasJoined = false;
            byName.values().forEach(Election::pause);
        }
        awaitStopped(deadlineNanos);
    }

    /** Leaves all elections permanently, and waits for running calls until the deadline. */
    void close(long deadlineNanos) throws InterruptedException {
        CompletableFuture<?> closed;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            isClosed = true;
            hasJoined = false;
            closed = CompletableFuture.allOf(
                    byName.values().stream().map(Election::closeAsync).toArray(CompletableFuture<?>[]::new));
            if (provided != null) {
                closed = CompletableFuture.allOf(closed, provided.closeAsync());
            }
        }
        if (awaitStopped(deadlineNanos)) {
            try {
                closed.get(DELETE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("The remaining znodes are deleted when the session ends", e);
            }
        }
    }

    private boolean awaitStopped(long deadlineNanos) throws InterruptedException {
        List<Election> elections = List.copyOf(byName.values());
        if (elections.stream().anyMatch(Election::isListenerThread)) {
            return false; // the thread would wait for itself
        }
        if (Call.current() != null) {
            elections.forEach(election -> election.awaitSteppedDown(deadlineNanos));
            return false;
        }
        boolean allStopped = true;
        for (Election election : elections) {
            if (!election.awaitStopped(deadlineNanos)) {
                allStopped = false;
                LOG.warn(
                        "A @LeaderOnly method or an event listener of "
                                + election.candidacy().path()
                                + " is still running after matriarch.candidate.shutdown-timeout. Make it respond to interrupts.");
            }
        }
        return allStopped;
    }
}
