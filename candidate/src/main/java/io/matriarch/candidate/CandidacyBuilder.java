package io.matriarch.candidate;

import io.matriarch.candidate.internal.concurrent.KeepAlive;
import io.matriarch.candidate.internal.concurrent.ShutdownHook;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.session.ChildSession;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.client.HostProvider;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * A builder for a {@link Candidacy}. Not thread-safe.
 *
 * <p>The methods from {@link #sessionTimeout} to {@link #addAuth} configure a session. If the builder comes from {@link
 * ElectionSession#candidacy}, they give the candidacy a session of its own. It inherits all other settings from the shared session, and is
 * closed with it.
 */
public final class CandidacyBuilder {
    private final @Nullable ElectionSession sharedSession;
    private final CandidateOptions options;
    private ElectionSession.@Nullable Builder ownSession;

    /** Null for the default. */
    private @Nullable Boolean hasShutdownHook;

    /** The work of a leader; see {@link #whileLeading}. */
    @FunctionalInterface
    public interface Task {
        /** Does the leader's work until the thread is interrupted. */
        void lead(Leadership leadership) throws Exception;
    }

    CandidacyBuilder(
            ElectionSession.@Nullable Builder ownSession, @Nullable ElectionSession sharedSession, String path) {
        this.ownSession = ownSession;
        this.sharedSession = sharedSession;
        this.options = new CandidateOptions(path).operable();
    }

    /** Sets the requested session timeout. The default is 10 seconds, and the servers may grant another value. */
    public CandidacyBuilder sessionTimeout(Duration timeout) {
        own().sessionTimeout(timeout);
        return this;
    }

    /**
     * Sets the provider that chooses the server, instead of a random order of the connect string. The supplier is called once for each new
     * session.
     */
    public CandidacyBuilder hosts(Supplier<HostProvider> hosts) {
        own().hosts(hosts);
        return this;
    }

    /** Configures ZooKeeper's client; see {@link ElectionSession.Builder#clientConfig}. */
    public CandidacyBuilder clientConfig(ZKClientConfig settings) {
        own().clientConfig(settings);
        return this;
    }

    /** See {@link ElectionSession.Builder#ownWitness(boolean)}. */
    public CandidacyBuilder ownWitness(boolean value) {
        own().ownWitness(value);
        return this;
    }

    /** See {@link ElectionSession.Builder#ownWitness()}. */
    public CandidacyBuilder ownWitness() {
        return ownWitness(true);
    }

    /** See {@link ElectionSession.Builder#rejoinAfterDataLoss}. */
    public CandidacyBuilder rejoinAfterDataLoss(boolean value) {
        own().rejoinAfterDataLoss(value);
        return this;
    }

    /** Sets the factory for clients; see {@link ElectionSession.Builder#clientFactory}. */
    public CandidacyBuilder clientFactory(ClientFactory factory) {
        own().clientFactory(factory);
        return this;
    }

    /** Adds credentials; see {@link ElectionSession.Builder#addAuth(String, String)}. */
    public CandidacyBuilder addAuth(String scheme, String credentials) {
        own().addAuth(scheme, credentials);
        return this;
    }

    /** As {@link #addAuth(String, String)}, for binary credentials. */
    public CandidacyBuilder addAuth(String scheme, byte[] credentials) {
        own().addAuth(scheme, credentials);
        return this;
    }

    private ElectionSession.Builder own() {
        if (ownSession == null) {
            ownSession = Objects.requireNonNull(sharedSession).toBuilder();
        }
        return ownSession;
    }

    /** Sets the content of the candidate's znode as UTF-8 text, often {@code host:port}. The default is empty. */
    public CandidacyBuilder content(String text) {
        options.content(text);
        return this;
    }

    /**
     * Sets the content of the candidate's znode. The default is empty.
     *
     * @throws IllegalArgumentException if the content does not fit into a request of this JVM's {@code jute.maxbuffer} (1 MB by default)
     */
    public CandidacyBuilder content(byte[] bytes) {
        options.content(bytes);
        return this;
    }

    /**
     * Sets the ACL of new znodes. The default is the {@linkplain ElectionSession.Builder#acl session's ACL}. It must let this candidate and
     * the candidates behind it read the znode.
     *
     * @throws IllegalArgumentException if the list is empty
     */
    public CandidacyBuilder acl(List<ACL> entries) {
        options.acl(entries);
        return this;
    }

    /** Sets the naming scheme of the candidates' znodes. The default is {@link Layout#MATRIARCH}. */
    public CandidacyBuilder layout(Layout names) {
        options.naming(Objects.requireNonNull(names, "names").naming());
        return this;
    }

    /**
     * Sets the priority, from 0 (the default) to 9999. A candidate that is about to lead rejoins the queue if another has a higher
     * priority.
     *
     * @throws IllegalArgumentException if the value is out of range
     */
    public CandidacyBuilder priority(int value) {
        options.priority(value);
        return this;
    }

    /** Sets whether a leader steps down when a candidate with a higher priority joins. The default is false. */
    public CandidacyBuilder preemptible(boolean value) {
        options.preemptible(value);
        return this;
    }

    /**
     * Sets the listener, which receives all events one at a time. It may block, which delays later events. An exception goes to the
     * thread's uncaught exception handler and is reported as {@link CandidacyEvent.Warning}. If the listener throws on {@link
     * CandidacyEvent.Leading}, the candidate resigns.
     *
     * <p>After such a resignation, it rejoins in 5 seconds. An Error is treated like an exception. No callback can delay the end of a
     * lease, the interrupt of a task, or {@code overrun}.
     */
    public CandidacyBuilder listener(Consumer<CandidacyEvent> listener) {
        options.listener(listener);
        return this;
    }

    /**
     * Runs {@code work} on its own thread while this candidate leads. It starts after the listener has returned from
     * {@link CandidacyEvent.Leading}, and is interrupted as soon as the leadership ends, whatever the listener does. When it returns or
     * throws by itself, the candidate resigns.
     *
     * <p>The candidate keeps its znode until {@code work} has returned. A task that ignores the interrupt therefore blocks the election
     * for as long as the session lives. That is logged, and {@link #overrun} is called. A read from a socket ignores interrupts, so use
     * {@link Leadership#closeOnEnd} and {@link #abandonAfter}. An exception after the end of the leadership is only logged.
     *
     * <p>A candidate that has resigned rejoins after 1 second if the task returned, and after 5 seconds if it threw.
     */
    public CandidacyBuilder whileLeading(Task work) {
        options.whileLeading(work);
        return this;
    }

    /**
     * Runs {@code work} when an operator asks this leader to step down, for example to finish the requests in flight. It runs on its own
     * thread while the lease is still renewed, so it may take any time. The leadership ends when it returns or throws. It is interrupted
     * if the leadership ends earlier. By default the leadership ends at once, as it does in {@link Candidacy#close}.
     */
    public CandidacyBuilder drain(Task work) {
        options.drain(work);
        return this;
    }

    /**
     * As {@link #healthy(BooleanSupplier, Duration, Duration)}. The timeout is the interval or the session timeout, whichever is longer.
     *
     * @throws IllegalArgumentException if the interval is not positive
     */
    public CandidacyBuilder healthy(BooleanSupplier check, Duration interval) {
        options.healthy(check, interval);
        return this;
    }

    /**
     * Takes part in the election only while {@code check} returns true. An unhealthy leader steps down. A check that throws has failed.
     *
     * @param interval the pause between two checks
     * @param timeout a check that takes longer is interrupted and has failed; no other check starts until it returns
     * @throws IllegalArgumentException if the interval or the timeout is not positive
     */
    public CandidacyBuilder healthy(BooleanSupplier check, Duration interval, Duration timeout) {
        options.healthy(check, interval, timeout);
        return this;
    }

    /**
     * Called when the task, or the listener with {@link CandidacyEvent.SteppedDown}, has not returned although another candidate may
     * lead from now on. That is three quarters of the session timeout after the last confirmation of the leadership was sent. The
     * callback runs on its own thread, and may halt the process.
     */
    public CandidacyBuilder overrun(Consumer<Leadership> callback) {
        options.overrun(callback);
        return this;
    }

    /**
     * Lets the next candidate lead if the work has not stopped {@code time} after the leadership ended. This candidate then stays out of
     * the election until the work has stopped. By default, it keeps its place for as long as its session lives.
     *
     * <p>The stuck work can continue while the next leader works, so use this only for work that is fenced.
     *
     * @throws IllegalArgumentException if the time is not positive
     */
    public CandidacyBuilder abandonAfter(Duration time) {
        options.abandonAfter(time);
        return this;
    }

    /**
     * Sets whether a shutdown hook closes this candidacy; see {@link ElectionSession.Builder#shutdownHook}. By default it does if the
     * candidacy has a task or a listener, because only then does the library know when the work has stopped.
     */
    public CandidacyBuilder shutdownHook(boolean value) {
        hasShutdownHook = value;
        return this;
    }

    /**
     * Sets the executor for the listener. By default the library starts threads on demand. It also uses them for tasks that the executor
     * rejects, or does not start within a quarter of the session timeout.
     */
    public CandidacyBuilder executor(Executor executor) {
        options.executor(executor);
        return this;
    }

    /**
     * Starts the candidacy. The servers need not be reachable yet.
     *
     * @throws IllegalArgumentException if the settings conflict
     * @throws IllegalStateException if the shared session is closed
     */
    public Candidacy start() {
        options.validate();
        Candidacy candidacy = sharedSession != null && ownSession == null
                ? new Candidacy(sharedSession, options.start(sharedSession.delegate()))
                : startOnOwnSession();
        if (options.hasTask()) {
            KeepAlive.until(candidacy.whenClosed());
        }
        boolean isDefault = (options.hasTask() || options.hasListener())
                && (sharedSession == null || sharedSession.hasShutdownHook());
        if (Objects.requireNonNullElse(hasShutdownHook, isDefault)) {
            ShutdownHook.add(candidacy::close, candidacy.whenClosed());
        }
        return candidacy;
    }

    private Candidacy startOnOwnSession() {
        if (sharedSession != null) {
            sharedSession.delegate().requireOpen();
        }
        if (options.hasListener()) {
            own().onWarning(what -> {}); // the listener receives these warnings
        }
        ElectionSession session = own().start();
        Candidate candidate = options.startDedicated(session.delegate());
        if (sharedSession != null) {
            ChildSession.closeWith(sharedSession.delegate(), session.delegate(), candidate.whenClosed());
        }
        return new Candidacy(session, candidate);
    }
}
