package io.matriarch.core.request;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The work for a request is linear in the depth of its path. The measure is allocated memory, which does not depend on the machine. */
class LinearWorkTest {
    private static final int DEPTH = 250;
    private static final int FACTOR = 4;

    enum Feature {
        NONE,
        QUOTA_ELSEWHERE,
        QUOTA_ABOVE,
        RECURSIVE_WATCH_ELSEWHERE,
        RECURSIVE_WATCH_ABOVE
    }

    @ParameterizedTest
    @EnumSource
    void aDeeperPathCostsProportionallyMore(Feature feature) {
        allocatedBytes(feature, 2); // loads the classes

        long shallow = allocatedBytes(feature, DEPTH);
        long deep = allocatedBytes(feature, FACTOR * DEPTH);

        // A quadratic cost grows by the square of the factor.
        assertThat(deep).isLessThan((FACTOR + 1) * shallow);
    }

    private static long allocatedBytes(Feature feature, int depth) {
        Server server = Server.serving();
        server.hasFastReaders = true;
        TestClient client = server.connected();
        String path = "";
        for (int i = 0; i < depth; i++) {
            path += "/deep";
            assertThat(client.err(create(path, ""))).isEqualTo(ErrorCode.OK);
        }
        client.err(create("/other", ""));
        switch (feature) {
            case NONE -> {}
            case QUOTA_ELSEWHERE -> setQuota(client, "/other");
            case QUOTA_ABOVE -> setQuota(client, "/deep");
            case RECURSIVE_WATCH_ELSEWHERE -> server.connected().err(new Request.AddWatch("/other", 1));
            case RECURSIVE_WATCH_ABOVE -> server.connected().err(new Request.AddWatch("/deep", 1));
        }
        String leaf = path + "/leaf";
        List<Request> requests = List.of(
                create(leaf, "a"),
                TestClient.set(leaf, -1),
                new Request.SetAcl(leaf, Acl.OPEN, -1),
                new Request.Multi(List.of(TestClient.set(leaf, -1), new Request.Check(leaf, -1))),
                new Request.GetData(leaf, true),
                new Request.Exists(leaf, true),
                new Request.GetChildren(path, true, true),
                new Request.GetAllChildrenNumber(path),
                new Request.Delete(leaf, -1));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        requests.forEach(client::send);
        server.settle();
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(server.tree.find(path).createdChildren()).isEqualTo(1);
        assertThat(server.tree.find(leaf)).isNull();
        return bytes;
    }

    private static void setQuota(TestClient client, String path) {
        String quota = "/zookeeper/quota" + path;
        client.err(create(quota, ""));
        client.err(create(quota + "/zookeeper_limits", "count=100000,bytes=-1"));
        client.err(create(quota + "/zookeeper_stats", "count=0,bytes=0"));
        assertThat(client.server.tree.quotas().above(path)).isEqualTo(path);
    }

    private static Request create(String path, String data) {
        return new Request.Create(OpCode.CREATE, path, Bytes.utf8(data), Acl.OPEN, 0, Request.Create.NO_TTL);
    }
}
