package io.matriarch.candidate;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.junit.VerifyTier;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A group whose parent has more content than the member's client accepts in a reply. */
@Timeout(120)
@VerifyTier
class GroupParentContentTest extends TwoSessions {
    @Test
    void member_joins_withoutReadingTheContent() throws Exception {
        Queue<ClientProxy.Request> sent = new ConcurrentLinkedQueue<>();
        proxy.intercept(request -> {
            sent.add(request);
            return ClientProxy.Cut.NONE;
        });
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.JUTE_MAXBUFFER, "65536");
        ZooKeeper observer = server.client();
        try (ElectionSession session = ElectionSession.builder(proxy.connectString())
                .clientConfig(config)
                .start()) {
            observer.create("/group", new byte[100_000], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);

            Candidacy _ = session.group("/group").join(new byte[0]);

            await().until(() -> {
                assertThat(sent)
                        .noneMatch(request -> request.operation() == OpCode.getData
                                && request.text().contains("/group")
                                && !request.text().contains("/group/"));
                return observer.getChildren("/group", false).size() == 1;
            });
        } finally {
            observer.close();
        }
    }
}
