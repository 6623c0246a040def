package io.matriarch.admin.batch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Removes the CREATE permission from znodes that other clients keep refilling during a deletion. Without that, a busy producer always adds
 * a child between the last listing and the delete of its parent.
 */
final class CreateBlocker {
    private static final int REFILLS_BEFORE_BLOCKING = 3;
    private static final int MAX_REFILLS = 100;

    private record Original(List<ACL> acl, int blockedVersion) {}

    private final ZooKeeper client;
    private final Consumer<String> warnings;
    private final Map<String, Integer> refills = new HashMap<>();
    private final Map<String, Original> blocked = new HashMap<>();

    CreateBlocker(ZooKeeper client, Consumer<String> warnings) {
        this.client = client;
        this.warnings = warnings;
    }

    /** Records that {@code path} has gained children. Throws NotEmpty if that does not end. */
    void refilled(String path) throws KeeperException, InterruptedException {
        int count = refills.merge(path, 1, Integer::sum);
        if (count >= MAX_REFILLS) {
            throw new KeeperException.NotEmptyException(path);
        } else if (count >= REFILLS_BEFORE_BLOCKING && !blocked.containsKey(path)) {
            block(path);
        }
    }

    void deleted(String path) {
        refills.remove(path);
        blocked.remove(path);
    }

    private void block(String path) throws KeeperException, InterruptedException {
        try {
            Stat stat = new Stat();
            List<ACL> acl = client.getACL(path, stat);
            // Recorded first, because the response can be lost.
            blocked.put(path, new Original(acl, stat.getAversion() + 1));
            List<ACL> withoutCreate = acl.stream()
                    .map(entry -> new ACL(entry.getPerms() & ~Perms.CREATE, entry.getId()))
                    .toList();
            client.setACL(path, withoutCreate, stat.getAversion());
            warnings.accept("another client keeps creating znodes below " + path
                    + "; removed the CREATE permission from its ACL to finish the deletion");
        } catch (KeeperException.NoAuthException
                | KeeperException.NoNodeException
                | KeeperException.BadVersionException
                | KeeperException.InvalidACLException
                | KeeperException.BadArgumentsException e) {
            // A later delete can still fall between two creates, and a full tree may then have room for the ACL.
            blocked.remove(path);
        }
    }

    /** Restores the ACLs of the znodes that remain, unless another client has changed them. */
    void restore() throws InterruptedException {
        for (Map.Entry<String, Original> entry : blocked.entrySet()) {
            try {
                client.setACL(entry.getKey(), entry.getValue().acl, entry.getValue().blockedVersion);
            } catch (KeeperException.NoNodeException | KeeperException.BadVersionException e) {
                // The changed ACL is no longer in effect.
            } catch (KeeperException e) {
                warnings.accept("cannot restore the CREATE permission of " + entry.getKey() + " (" + e.code()
                        + "); use setAcl, or delete it again");
            }
        }
    }
}
