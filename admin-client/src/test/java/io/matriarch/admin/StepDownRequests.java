package io.matriarch.admin;

import io.matriarch.candidate.internal.znode.HandoverRequest;
import io.matriarch.testkit.TestEnsemble;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** Asks a leader to step down, without waiting for the result as the operator's command does. */
public final class StepDownRequests {
    private StepDownRequests() {}

    public static void send(TestEnsemble ensemble, String path, long term) throws Exception {
        String name = new HandoverRequest(term, OptionalLong.empty(), Duration.ZERO).name();
        ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
        try {
            client.create(path + "/" + name, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } finally {
            client.close();
        }
    }
}
