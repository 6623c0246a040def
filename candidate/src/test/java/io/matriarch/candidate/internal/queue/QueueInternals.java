package io.matriarch.candidate.internal.queue;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.session.Session;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Gives the tests of the public API access to package-private parts of the queue. */
public final class QueueInternals {
    public static final int CAPACITY = QueueBacklog.CAPACITY;

    private QueueInternals() {}

    public static String itemsPath(String path) {
        return new QueueLayout(path).items();
    }

    public static Optional<QueueClaim> claimInOverflow(Session session, String path, String name)
            throws KeeperException, InterruptedException {
        return OverflowClaim.tryClaim(session, new BlockingRequests(session), new QueueLayout(path), name);
    }
}
