package io.matriarch.admin.member;

import io.matriarch.admin.batch.BatchClient;
import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.TimeLimit;
import io.matriarch.admin.report.Outcome;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** The deadline, the progress messages and the outcome of one operation on an ensemble. */
public final class StepRunner {
    private static final long POLL_MILLIS = 250;
    private static final long NOTICE_MILLIS = 5_000;
    private static final int SESSION_MILLIS = 10_000;

    private final TimeLimit limit;
    private final Consumer<String> steps;
    private final List<String> omissions = new ArrayList<>();

    /** The outcome if the operation fails now. It is never DONE. */
    private Outcome soFar = Outcome.NOT_DONE;

    /** The outcome of the {@link #omissions} together. */
    private Outcome omitted = Outcome.NOT_DONE;

    /** One try at a step that is safe to repeat. */
    public interface Attempt {
        /** Returns null if the step is done, or else why it is not. */
        @Nullable
        String obstacle() throws OperationException, InterruptedException;
    }

    /** Like {@link Attempt}, with a session. */
    public interface SessionAttempt {
        @Nullable
        String obstacle(BatchClient client) throws KeeperException, OperationException, InterruptedException;
    }

    public StepRunner(TimeLimit limit, Consumer<String> steps) {
        this.limit = limit;
        this.steps = steps;
    }

    public long leftMillis() {
        return limit.leftMillis();
    }

    public void report(String step) {
        steps.accept(step);
    }

    /** Records a step that has, or may have, changed something. It affects only the outcome of an operation that is incomplete. */
    public void recordChange(Outcome step) {
        soFar = soFar.andChange(step);
    }

    /** Records a requested step that is not done, or not known to be, while the operation continues. {@code why} names the remedy. */
    public void omit(Outcome step, String why) {
        omissions.add(why);
        omitted = omitted.andChange(step);
    }

    public List<String> omissions() {
        return List.copyOf(omissions);
    }

    /** Returns the outcome of an operation that has reached its end. */
    public Outcome outcome() {
        return omissions.isEmpty() ? Outcome.DONE : outcomeAfter(Outcome.NOT_DONE);
    }

    /** Returns the outcome of an operation that has stopped at a step with the outcome {@code failure}. */
    public Outcome outcomeAfter(Outcome failure) {
        return soFar.andChange(omitted).andChange(failure);
    }

    /** Repeats {@code attempt} until it succeeds. Reports an obstacle that lasts. */
    public void await(String goal, Attempt attempt) throws OperationException, InterruptedException {
        TimeLimit quiet = TimeLimit.after(NOTICE_MILLIS);
        String reported = "";
        for (String obstacle = attempt.obstacle(); obstacle != null; obstacle = attempt.obstacle()) {
            Thread.sleep(Math.min(POLL_MILLIS, leftMillis()));
            if (limit.isOver()) {
                throw new OperationException(
                        "timed out waiting for " + goal + ": " + obstacle + ". Run the command again to continue.");
            } else if (quiet.isOver() && !obstacle.equals(reported)) {
                report("Waiting for " + goal + ": " + obstacle);
                reported = obstacle;
                quiet = TimeLimit.after(NOTICE_MILLIS);
            }
        }
    }

    /** Runs {@code attempt} in a new session with {@code server}. A lost connection counts as an obstacle. */
    public @Nullable String inSession(Address server, ClientAccess access, SessionAttempt attempt)
            throws OperationException, InterruptedException {
        int timeoutMillis = (int) Math.max(1, Math.min(SESSION_MILLIS, leftMillis()));
        try {
            BatchClient client = BatchClient.open(server, timeoutMillis, access.settings());
            try {
                access.authenticate(client);
                return attempt.obstacle(client);
            } finally {
                client.close();
            }
        } catch (IOException e) {
            throw new OperationException("cannot connect to " + server + ": " + e.getMessage(), e);
        } catch (KeeperException e) {
            return switch (e.code()) {
                case CONNECTIONLOSS, SESSIONEXPIRED, SESSIONMOVED, OPERATIONTIMEOUT, REQUESTTIMEOUT ->
                    "the connection to " + server + " was lost";
                case BADVERSION, NODEEXISTS, RECONFIGINPROGRESS -> "another change is in progress";
                case NEWCONFIGNOQUORUM -> "too few of the new voters are up to date";
                case RECONFIGDISABLED ->
                    throw new OperationException(
                            "reconfiguration is disabled. Set reconfigEnabled=true on every server, and restart one at a time.",
                            e);
                case NOAUTH, AUTHFAILED, SESSIONCLOSEDREQUIRESASLAUTH ->
                    throw new OperationException(
                            server + " denied the request. Use the context of this ensemble's administrator.", e);
                default -> throw new OperationException(server + " rejected the request: " + e.getMessage(), e);
            };
        }
    }
}
