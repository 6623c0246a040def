package io.matriarch.bench.soak.recipes;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.zookeeper.KeeperException;

/** Leaders that use Curator's LeaderLatch, for comparison. They have the library's session timeout, and Curator's default error policy. */
final class LatchFleet extends HoldingFleet {
    private final List<CuratorFramework> clients = new CopyOnWriteArrayList<>();

    LatchFleet(Context context) {
        super(context);
    }

    @Override
    Connected connect(int number) throws InterruptedException, KeeperException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
                .connectString(context.servers())
                .sessionTimeoutMs((int) context.timeout().toMillis())
                .retryPolicy(new ExponentialBackoffRetry(1000, 3))
                .ensembleTracker(false) // the servers' own addresses would bypass the proxies
                .build();
        clients.add(client);
        client.start();
        if (!client.blockUntilConnected(1, TimeUnit.MINUTES)) {
            throw new KeeperException.ConnectionLossException();
        }
        long sessionId = sessionId(client);
        return new Connected(sessionId, () -> lead(client, number, sessionId), client::close);
    }

    private static long sessionId(CuratorFramework client) {
        try {
            return client.getZookeeperClient().getZooKeeper().getSessionId();
        } catch (Exception e) {
            throw new IllegalStateException("Curator has no client", e);
        }
    }

    private void lead(CuratorFramework client, int number, long sessionId) {
        LeaderLatch latch = new LeaderLatch(client, resourceOf(number));
        AtomicInteger losses = new AtomicInteger();
        latch.addListener(new LeaderLatchListener() {
            @Override
            public void isLeader() {
                int before = losses.get();
                acquired(number, resourceOf(number), sessionId, () -> losses.get() == before);
            }

            @Override
            public void notLeader() {
                losses.incrementAndGet();
                context.log().accept("instance " + number + " no longer leads");
            }
        });
        try {
            latch.start();
        } catch (Exception e) {
            throw new IllegalStateException("cannot start the latch at " + resourceOf(number), e);
        }
    }

    @Override
    void start(Instance instance) {
        throw new IllegalStateException("a LeaderLatch cannot use the session of " + instance);
    }

    @Override
    public void close() {
        super.close();
        clients.forEach(CuratorFramework::close);
    }
}
