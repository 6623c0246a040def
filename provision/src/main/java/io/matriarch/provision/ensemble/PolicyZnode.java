package io.matriarch.provision.ensemble;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The znode of the isolation policy, as one session has read it. */
record PolicyZnode(String text, Stat stat) {
    /** Returns null if there is no such znode. */
    static @Nullable PolicyZnode read(ZooKeeper client) throws KeeperException, InterruptedException {
        try {
            Stat stat = new Stat();
            byte[] data = client.getData(IsolationPolicy.PATH, false, stat);
            return new PolicyZnode(data == null ? "" : new String(data, StandardCharsets.UTF_8), stat);
        } catch (KeeperException.NoNodeException e) {
            return null;
        }
    }

    /** Stores {@code changed} if it differs. Fails with BadVersion if another client has changed the policy since it was read. */
    void replace(ZooKeeper client, String changed) throws KeeperException, InterruptedException {
        if (!changed.lines().toList().equals(text.lines().toList())) {
            client.setData(IsolationPolicy.PATH, changed.getBytes(StandardCharsets.UTF_8), stat.getVersion());
        }
    }

    /** Explains why the leader has refused {@code changed}, or a quota. */
    static PolicyUpdate.RejectedException rejected(String changed, KeeperException e) {
        List<String> problems = IsolationPolicy.parse(Bytes.utf8(changed)).problems();
        return new PolicyUpdate.RejectedException(
                "the leader rejected a change of " + e.getPath() + ". "
                        + (problems.isEmpty()
                                ? "Check the identities in the policy, and whether 'matriarch status' reports a full tree."
                                : "Correct the policy in the administrator's shell: " + String.join("; ", problems)),
                e);
    }
}
