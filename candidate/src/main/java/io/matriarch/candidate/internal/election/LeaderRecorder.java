package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.LeaderRecord;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;

/** Stores the {@link LeaderRecord} of one leadership. Gives up if the servers reject it, because an election needs no such permission. */
final class LeaderRecorder {
    /** Keeps the requests away from the critical path of a failover. */
    private static final long DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Session session;
    private final Lease lease;
    private final String parent;
    private final long sinceMillis = System.currentTimeMillis();

    LeaderRecorder(Session session, Lease lease) {
        this.session = session;
        this.lease = lease;
        this.parent = ZnodePaths.parentOf(lease.path());
    }

    void start() {
        session.later(DELAY_NANOS, this::read);
    }

    private void read() {
        ZooKeeper client = session.keeper().present();
        if (client == null || !lease.isCurrent()) {
            return;
        }
        client.getData(
                parent,
                false,
                (code, path, context, content, stat) -> {
                    if (stat != null && LeaderRecord.mayReplace(content)) {
                        write(client, stat.getVersion());
                    }
                    retryIfUnanswered(code);
                },
                null);
    }

    private void write(ZooKeeper client, int version) {
        LeaderRecord record = new LeaderRecord(ZnodePaths.nameOf(lease.path()), Instant.ofEpochMilli(sinceMillis));
        client.multi(
                List.of(lease.guard(), Op.setData(parent, record.content(), version)),
                (code, path, context, results) -> retryIfUnanswered(code),
                null);
    }

    private void retryIfUnanswered(int code) {
        if (ResultCodes.isUnanswered(ResultCodes.codeOf(code))) {
            start();
        }
    }
}
