package io.matriarch.console.candidates;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(90)
@VerifyTier
class CandidatesTest {
    private final Candidates candidates = new Candidates();

    @Test
    void aDeletedElectionMakesRoomForTheHistoryOfANewOne() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(1)) {
            ZooKeeper client = new ZooKeeper(ensemble.connectString(), 30_000, event -> {});
            try {
                for (int i = 0; i <= Candidates.MAX_ELECTIONS; i++) {
                    client.create("/e" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    join(client, "/e" + i);
                    assertThat(leadersSeen(client, "/e" + i)).isEqualTo(i < Candidates.MAX_ELECTIONS ? 1 : 0);
                }
                client.delete("/e0/n_0000000000", -1);
                candidates.poll(client);
                join(client, "/e0");
                ZKUtil.deleteRecursive(client, "/e1");
                candidates.poll(client);

                assertThat(leadersSeen(client, "/e" + Candidates.MAX_ELECTIONS)).isEqualTo(1);
                assertThat(leadersSeen(client, "/e0")).isEqualTo(2);
            } finally {
                client.close();
            }
        }
    }

    private static void join(ZooKeeper client, String path) throws Exception {
        client.create(path + "/n_", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
    }

    private int leadersSeen(ZooKeeper client, String path) throws Exception {
        return candidates.at(client, path).path("reigns").size();
    }
}
