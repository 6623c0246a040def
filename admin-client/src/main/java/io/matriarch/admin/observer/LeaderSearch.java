package io.matriarch.admin.observer;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleMembers;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds one leader after the other for a long-running observer: which servers to try, in which order, and when. Not thread-safe. */
public final class LeaderSearch {
    private static final int REDISCOVER_EVERY_FAILURES = 5;
    private static final long FIRST_RETRY_MILLIS = 50;
    private static final long MAX_RETRY_MILLIS = 500;

    /** After this many consecutive failures, the cause is not an election, and retries slow down. */
    private static final int PROMPT_RETRIES = 60;

    private static final long SLOW_RETRY_MILLIS = 5_000;

    private final Source source;
    private @Nullable Target target;
    private long lastLeader = -1;
    private int failures;

    /** The servers and the credentials for their quorum ports. */
    public record Target(EnsembleMembers members, QuorumConnector connector) {}

    /** Supplies the members and credentials, which change over time. */
    public interface Source {
        /** Is called at the start, and again after failures. */
        Target find() throws CannotVerifyException;

        /** Returns the connector for one attempt, with the certificates that the files hold now. */
        QuorumConnector connector(Target target, boolean diagnoses);
    }

    public LeaderSearch(Source source) {
        this.source = source;
    }

    /** Returns the servers for the next attempt. If they cannot be found again, the last known ones are used. */
    public Target target() throws CannotVerifyException {
        Target known = target;
        if (known != null && failures % REDISCOVER_EVERY_FAILURES != REDISCOVER_EVERY_FAILURES - 1) {
            return known;
        }
        try {
            Target found = source.find();
            target = found;
            return found;
        } catch (CannotVerifyException e) {
            if (known == null) {
                throw e;
            }
            return known;
        }
    }

    /**
     * Makes one attempt, as {@link ObserverConnection#join} does.
     *
     * @param explainsAtOnce whether to diagnose a refusal before the first leader is found. Otherwise the first retries skip the
     *     diagnosis, because it takes time.
     */
    public <T> T join(Target servers, long ownId, boolean explainsAtOnce, ObserverConnection.Joiner<T> joiner)
            throws CannotVerifyException {
        boolean diagnoses = failures >= REDISCOVER_EVERY_FAILURES - 1 || (explainsAtOnce && lastLeader < 0);
        return ObserverConnection.join(inOrder(servers), ownId, source.connector(servers, diagnoses), connection -> {
            lastLeader = connection.leaderSid();
            return joiner.joined(connection);
        });
    }

    /** Puts the previous leader last. If its host is down, connecting to it takes the whole timeout. */
    private Map<Long, List<Address>> inOrder(Target servers) {
        Map<Long, List<Address>> ordered = new LinkedHashMap<>(servers.members().quorumAddresses());
        List<Address> previous = ordered.remove(lastLeader);
        if (previous != null) {
            ordered.put(lastLeader, previous);
        }
        return ordered;
    }

    /** Records a failed attempt or a lost connection, and returns the number of consecutive failures. */
    public int failed() {
        return ++failures;
    }

    /** Records that a connection has been useful, so that the next retries are prompt again. */
    public void succeeded() {
        failures = 0;
    }

    /** Returns the pause after the last failure. */
    public long retryMillis() {
        return failures > PROMPT_RETRIES ? SLOW_RETRY_MILLIS : doubled(FIRST_RETRY_MILLIS, failures, MAX_RETRY_MILLIS);
    }

    /** Returns the pause after an attempt, counted from 1, for an exponential backoff. */
    public static long doubled(long firstMillis, int attempt, long maxMillis) {
        return Math.min(maxMillis, firstMillis << Math.min(attempt - 1, Short.SIZE));
    }
}
