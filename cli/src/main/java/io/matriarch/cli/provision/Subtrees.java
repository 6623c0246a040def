package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.isolation.IsolationRule;
import io.matriarch.wire.text.ShellWords;
import java.nio.charset.StandardCharsets;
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

    /** Creates {@code path} for {@code owner} alone. An existing znode must already belong to that owner. */
    void create(String path, Id owner) throws KeeperException, InterruptedException, OperationException {
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
            if (client.exists(path.substring(0, slash), false) == null) {
                client.create(path.substring(0, slash), new byte[0], shared(ZooDefs.Perms.READ), CreateMode.PERSISTENT);
            }
        }
        if (client.exists(path, false) == null) {
            client.create(path, new byte[0], Arrays.asList(new ACL(ZooDefs.Perms.ALL, owner)), CreateMode.PERSISTENT);
        } else if (client.getACL(path, new Stat()).stream()
                .noneMatch(entry -> entry.getId().equals(owner))) {
            throw new OperationException(
                    path + " exists, and belongs to another user. Choose another --path, or hand it over in the"
                            + " administrator's shell first: setAcl -R " + ShellWords.quoted(path) + " "
                            + owner.getScheme() + ":" + owner.getId() + ":cdrwa");
        }
        byte[] line = (new IsolationRule.Owner(path, new io.matriarch.wire.Id(owner.getScheme(), owner.getId())).text()
                        + "\n")
                .getBytes(StandardCharsets.UTF_8);
        Stat stat = client.exists(IsolationPolicy.PATH, false);
        if (stat == null) {
            client.create(
                    IsolationPolicy.PATH,
                    line,
                    Arrays.asList(new ACL(ZooDefs.Perms.ALL, admin)),
                    CreateMode.PERSISTENT);
        } else {
            String rules = new String(client.getData(IsolationPolicy.PATH, false, stat), StandardCharsets.UTF_8);
            String added = new String(line, StandardCharsets.UTF_8);
            if (!rules.contains(added)) {
                client.setData(
                        IsolationPolicy.PATH, (added + rules).getBytes(StandardCharsets.UTF_8), stat.getVersion());
            }
        }
    }

    /** ZooKeeper's client calls {@code contains(null)}, which {@code List.of} rejects. */
    private List<ACL> shared(int permissions) {
        return Arrays.asList(new ACL(permissions, ZooDefs.Ids.ANYONE_ID_UNSAFE), new ACL(ZooDefs.Perms.ALL, admin));
    }
}
