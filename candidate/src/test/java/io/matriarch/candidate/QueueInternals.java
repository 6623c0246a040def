package io.matriarch.candidate;

import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Gives the tests of the public API access to package-private parts of the queue. */
final class QueueInternals {
    static final int CAPACITY = QueueBacklog.CAPACITY;

    private QueueInternals() {}

    static String itemsPath(String path) {
        return new QueueLayout(path).items();
    }

    static Optional<QueueClaim> claimInOverflow(Session session, String path, String name)
            throws KeeperException, InterruptedException {
        return OverflowClaim.tryClaim(session, new BlockingRequests(session), new QueueLayout(path), name);
    }
}
