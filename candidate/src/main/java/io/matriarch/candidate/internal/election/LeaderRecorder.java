package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.LeaderRecord;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Stores the {@link LeaderRecord} of a candidate's latest leadership. Gives up if the servers reject it, because an election needs no such
 * permission. Used on the session's thread.
 */
final class LeaderRecorder {
    /** Keeps the requests away from the critical path of a failover. */
    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Session session;

    /** Null until the candidate has led. */
    private @Nullable Lease latest;

    private long sinceMillis;
    private @Nullable Instant stuckSince;
    private @Nullable ScheduledFuture<?> firstRead;

    LeaderRecorder(Session session) {
        this.session = session;
    }

    void start(Lease lease) {
        latest = lease;
        sinceMillis = System.currentTimeMillis();
        firstRead = session.after(DELAY_NANOS, this::read);
    }

    /** Spares the session's thread a wakeup after a short leadership. {@link #setStuck} starts a read of its own. */
    void stop() {
        if (firstRead != null && stuckSince == null) {
            firstRead.cancel(false);
        }
    }

    void setStuck(boolean isStuck) {
        if (isStuck != (stuckSince != null)) {
            stuckSince = isStuck ? Instant.ofEpochMilli(System.currentTimeMillis()) : null;
            read();
        }
    }

    private void read() {
        ZooKeeper client = session.keeper().present();
        Lease lease = latest;
        if (client == null || lease == null || (!lease.isCurrent() && stuckSince == null)) {
            return;
        }
        Requests.on(client).getData(ZnodePaths.parentOf(lease.path()), (code, path, context, content, stat) -> {
            if (stat != null && LeaderRecord.mayReplace(content)) {
                session.execute(() -> write(client, lease, stat.getVersion()));
            }
            retryIfUndecided(code);
        });
    }

    private void write(ZooKeeper client, Lease lease, int version) {
        LeaderRecord record =
                new LeaderRecord(ZnodePaths.nameOf(lease.path()), Instant.ofEpochMilli(sinceMillis), stuckSince);
        Requests.on(client)
                .multi(
                        List.of(
                                lease.guard(),
                                Op.setData(ZnodePaths.parentOf(lease.path()), record.content(), version)),
                        (code, path, context, results) -> retryIfUndecided(code));
    }

    /** The version has changed if an earlier record of this candidate was in flight. */
    private void retryIfUndecided(int number) {
        Code code = ResultCodes.codeOf(number);
        if (ResultCodes.isUnanswered(code) || code == Code.BADVERSION) {
            session.later(DELAY_NANOS, this::read);
        }
    }
}
