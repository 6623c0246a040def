package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.internal.session.Session;
import java.util.List;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;

/**
 * Decides whether a lock is acquired in one round trip. Its candidate then sends the create, the first confirmation and the
 * list together. The reply to the create has the fencing token. The confirmation checks the parent, because the name of the znode is not
 * known yet, and the list shows that the znode exists. Thread-safe.
 *
 * <p>That skips two requests that also check permissions, so their outcome must be known:
 *
 * <ul>
 *   <li>The list before the create keeps a caller that cannot list the path out of the queue. The session must have listed the path before.
 *   <li>The read before the grant refuses a znode whose lease could not be renewed. The ACL must let the creator read the znode.
 * </ul>
 */
final class Pipelining {
    private final Session session;
    private volatile boolean isSupported = true;

    private Pipelining(Session session) {
        this.session = session;
    }

    /** The instance that belongs to {@code session}. */
    static Pipelining of(Session session) {
        return session.shared(Pipelining.class, () -> new Pipelining(session));
    }

    boolean isPossible(String path, List<ACL> acl) {
        ZooKeeper client = session.keeper().present();
        return isSupported
                && client != null
                && session.services().childLists().isKnownToFit(client, path)
                && acl.stream().anyMatch(Pipelining::letsCreatorRead);
    }

    private static boolean letsCreatorRead(ACL entry) {
        return (entry.getPerms() & ZooDefs.Perms.READ) != 0
                && (entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)
                        || entry.getId().equals(ZooDefs.Ids.AUTH_IDS));
    }

    /** Records that the server is older than 3.5, and cannot return a czxid from a create. */
    void disable() {
        isSupported = false;
    }
}
