package io.matriarch.admin.leader;

import io.matriarch.admin.report.Progress;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.text.DurationUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The session, the deadline and the latest view of the election during one operation of {@link LeaderControl}. */
final class ControlSession {
    private static final long POLL_MILLIS = 100;

    private final ZooKeeper client;
    private final String path;
    private final long timeoutMillis;
    private final Progress progress;
    private final long startNanos = System.nanoTime();
    private final List<String> warnings = new ArrayList<>();
    private @Nullable CandidateZnode leader;

    /** Requests that are safe to repeat. */
    interface Call<T> {
        T send() throws KeeperException, InterruptedException;
    }

    ControlSession(ZooKeeper client, String path, long timeoutMillis, Progress progress) {
        this.client = client;
        this.path = path;
        this.timeoutMillis = timeoutMillis;
        this.progress = progress;
    }

    ZooKeeper client() {
        return client;
    }

    String path() {
        return path;
    }

    String timeoutText() {
        return DurationUnit.format(timeoutMillis);
    }

    static boolean isReplyLost(KeeperException e) {
        return ResultCodes.isUnanswered(e.code()) || e.code() == Code.REQUESTTIMEOUT;
    }

    /** Repeats a call for as long as the session can survive, also after the deadline, so that a request can still be withdrawn. */
    <T> T retrying(Call<T> call) throws KeeperException, InterruptedException {
        long firstMillis = elapsedMillis();
        while (true) {
            try {
                return call.send();
            } catch (KeeperException e) {
                if (!isReplyLost(e)
                        || !client.getState().isAlive()
                        || elapsedMillis() - firstMillis > client.getSessionTimeout()) {
                    throw e;
                }
                progress.show(() -> "Reconnecting to the servers.");
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    /** Waits until the server has applied all earlier writes, including one whose reply was lost. */
    void sync() throws KeeperException, InterruptedException {
        retrying(() -> {
            CompletableFuture<Code> synced = new CompletableFuture<>();
            client.sync(path, (code, at, context) -> synced.complete(ResultCodes.codeOf(code)), null);
            if (synced.join() != Code.OK) {
                throw KeeperException.create(synced.join(), path);
            }
            return true;
        });
    }

    ElectionState read() throws KeeperException, InterruptedException {
        ElectionState state =
                retrying(() -> ElectionState.readOrEmpty(client, path, ElectionQueue.Selection.LEADER_AND_NEXT, null));
        leader = state.queue().leader();
        return state;
    }

    RunHistory history(JobState job) throws KeeperException, InterruptedException {
        return retrying(() -> RunHistory.read(client, job, null));
    }

    Optional<Stat> stat(String znode) throws KeeperException, InterruptedException {
        return retrying(() -> Optional.ofNullable(client.exists(znode, false)));
    }

    /** Reports the progress and waits for the next poll. Returns false after the deadline. */
    boolean awaitPoll(String status) throws InterruptedException {
        if (elapsedMillis() >= timeoutMillis) {
            return false;
        }
        progress.show(() -> status);
        Thread.sleep(POLL_MILLIS);
        return true;
    }

    private long elapsedMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }

    void warn(String warning) {
        warnings.add(warning);
    }

    ControlResult result(ControlResult.RequestOutcome outcome, String message) {
        return new ControlResult(outcome, message, List.copyOf(warnings), leader);
    }
}
