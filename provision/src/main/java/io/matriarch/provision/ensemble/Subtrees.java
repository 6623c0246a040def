package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.wire.text.ShellWords;
import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;

/** Sets the ACLs of the root and of the applications' subtrees. */
final class Subtrees {
    private final ZooKeeper client;
    private final Id admin;

    Subtrees(ZooKeeper client, Id admin) {
        this.client = client;
        this.admin = admin;
    }

    /** Protects the built-in znodes, unless their ACL was ever changed. Without TLS, anonymous clients may still create znodes. */
    void protectRoot(boolean isTls) throws KeeperException, InterruptedException {
        for (String path : List.of("/zookeeper/quota", "/zookeeper", "/")) {
            Stat stat = client.exists(path, false);
            if (stat != null && stat.getAversion() == 0) {
                client.setACL(
                        path,
                        shared(
                                isTls || !path.equals("/")
                                        ? ZooDefs.Perms.READ
                                        : ZooDefs.Perms.ALL & ~ZooDefs.Perms.ADMIN),
                        0);
            }
        }
    }

    /** Refuses an existing znode unless its ACL names {@code owner}. */
    void requireAvailable(String path, io.matriarch.wire.Id owner)
            throws KeeperException, InterruptedException, OperationException {
        if (client.exists(path, false) != null
                && client.getACL(path, new Stat()).stream()
                        .noneMatch(entry -> entry.getId().equals(inAcl(owner)))) {
            throw new OperationException(
                    path + " exists, and belongs to another user. Choose another --path, or hand it over in the"
                            + " administrator's shell first: setAcl -R " + ShellWords.quoted(path) + " "
                            + owner.scheme() + ":" + owner.id() + ":cdrwa");
        }
    }

    /** Creates {@code path} for {@code owner} alone. */
    void createIfMissing(String path, io.matriarch.wire.Id owner) throws KeeperException, InterruptedException {
        if (client.exists(path, false) == null) {
            createParents(path);
            client.create(
                    path, new byte[0], Arrays.asList(new ACL(ZooDefs.Perms.ALL, inAcl(owner))), CreateMode.PERSISTENT);
        }
    }

    void createParents(String path) throws KeeperException, InterruptedException {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (client.exists(path.substring(0, slash), false) == null) {
                client.create(path.substring(0, slash), new byte[0], readable(), CreateMode.PERSISTENT);
            }
        }
    }

    /** Returns the ACL of a znode that only the administrator can change. */
    List<ACL> readable() {
        return shared(ZooDefs.Perms.READ);
    }

    private static Id inAcl(io.matriarch.wire.Id identity) {
        return new Id(identity.scheme(), identity.id());
    }

    /** ZooKeeper's client calls {@code contains(null)}, which {@code List.of} rejects. */
    private List<ACL> shared(int permissions) {
        return Arrays.asList(new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE), new ACL(ZooDefs.Perms.ALL, admin));
    }
}
