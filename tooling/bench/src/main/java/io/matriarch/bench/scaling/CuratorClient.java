package io.matriarch.bench.scaling;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.AtomicValue;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.framework.recipes.queue.DistributedQueue;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.apache.curator.x.discovery.ServiceCache;
import org.apache.curator.x.discovery.ServiceDiscovery;
import org.apache.curator.x.discovery.ServiceDiscoveryBuilder;
import org.apache.curator.x.discovery.ServiceInstance;
import org.apache.curator.x.discovery.details.ServiceCacheListener;
import org.apache.zookeeper.CreateMode;
import org.jspecify.annotations.Nullable;

/** A connected session of Apache Curator. */
final class CuratorClient implements RecipeClient {
    private final CuratorFramework curator;
    private @Nullable ServiceDiscovery<String> discovery;

    CuratorClient(String servers) throws InterruptedException {
        curator = CuratorFrameworkFactory.newClient(servers, 30_000, 15_000, new ExponentialBackoffRetry(1000, 3));
        curator.start();
        curator.blockUntilConnected();
    }

    @Override
    public Resource elect(String path) {
        LeaderLatch latch = new LeaderLatch(curator, path);
        try {
            latch.start();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return () -> {
            latch.await();
            return latch::close;
        };
    }

    @Override
    public Resource lock(String path) {
        return resource(new InterProcessMutex(curator, path));
    }

    @Override
    public Resource readLock(String path) {
        return resource(new InterProcessReadWriteLock(curator, path).readLock());
    }

    @Override
    public Resource writeLock(String path) {
        return resource(new InterProcessReadWriteLock(curator, path).writeLock());
    }

    private static Resource resource(InterProcessLock lock) {
        return () -> {
            lock.acquire();
            return lock::release;
        };
    }

    @Override
    public Resource semaphore(String path, int permits) {
        InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(curator, path, permits);
        return () -> semaphore.acquire()::close;
    }

    @Override
    public Step incrementer(String path) {
        DistributedAtomicLong counter = counter(path);
        return () -> {
            AtomicValue<Long> result;
            do {
                result = counter.increment();
            } while (!result.succeeded());
        };
    }

    @Override
    public long counterValue(String path) throws Exception {
        return counter(path).get().postValue();
    }

    private DistributedAtomicLong counter(String path) {
        return new DistributedAtomicLong(curator, path, new ExponentialBackoffRetry(10, 10, 1000));
    }

    @Override
    public void produce(String path, int count) throws Exception {
        try (DistributedQueue<Integer> queue = queue(path, null)) {
            for (int i = 0; i < count; i++) {
                queue.put(i);
            }
        }
    }

    @Override
    public void consume(String path, IntConsumer onItem) throws Exception {
        queue(path, new QueueConsumer<>() {
            @Override
            public void consumeMessage(Integer item) {
                onItem.accept(item);
            }

            @Override
            public void stateChanged(CuratorFramework client, ConnectionState state) {}
        });
    }

    private DistributedQueue<Integer> queue(String path, @Nullable QueueConsumer<Integer> consumer) throws Exception {
        DistributedQueue<Integer> queue = QueueBuilder.builder(curator, consumer, new ItemSerializer(), path)
                .lockPath(path + "-locks")
                .putInBackground(false)
                .buildQueue();
        queue.start();
        return queue;
    }

    private static final class ItemSerializer implements QueueSerializer<Integer> {
        @Override
        public byte[] serialize(Integer item) {
            return ByteBuffer.allocate(100).putInt(item).array();
        }

        @Override
        public Integer deserialize(byte[] bytes) {
            return ByteBuffer.wrap(bytes).getInt();
        }
    }

    @Override
    public void passBarrier(String path, int parties, Step inside) throws Exception {
        DistributedDoubleBarrier barrier = new DistributedDoubleBarrier(curator, path, parties);
        barrier.enter();
        inside.run();
        barrier.leave();
    }

    /** Uses the parts of Curator's GroupMember, which would give each member its own cache of the group. */
    @Override
    public void joinGroup(String path, int member) {
        new PersistentNode(curator, CreateMode.EPHEMERAL, false, path + "/" + member, new byte[20]).start();
    }

    @Override
    public void watchGroup(String path, IntConsumer onSize) {
        AtomicInteger members = new AtomicInteger();
        watchTree(path, znode -> onSize.accept(znode.equals(path) ? members.get() : members.incrementAndGet()));
    }

    @Override
    public void register(String path, int port) throws Exception {
        discovery(path)
                .registerService(ServiceInstance.<String>builder()
                        .name("service")
                        .address("127.0.0.1")
                        .port(port)
                        .build());
    }

    @Override
    public void watchServices(String path, IntConsumer onSize) throws Exception {
        ServiceCache<String> cache =
                discovery(path).serviceCacheBuilder().name("service").build();
        cache.addListener(new ServiceCacheListener() {
            @Override
            public void cacheChanged() {
                onSize.accept(cache.getInstances().size());
            }

            @Override
            public void stateChanged(CuratorFramework client, ConnectionState state) {}
        });
        cache.start();
    }

    /** A session uses only one path for discovery. */
    private ServiceDiscovery<String> discovery(String path) throws Exception {
        if (discovery == null) {
            discovery = ServiceDiscoveryBuilder.builder(String.class)
                    .client(curator)
                    .basePath(path)
                    .build();
            discovery.start();
        }
        return discovery;
    }

    @Override
    public void watchTree(String path, Consumer<String> onZnode) {
        start(CuratorCache.build(curator, path), onZnode);
    }

    @Override
    public void watchContent(String path, Consumer<String> onZnode) {
        start(CuratorCache.build(curator, path, CuratorCache.Options.SINGLE_NODE_CACHE), onZnode);
    }

    private static void start(CuratorCache cache, Consumer<String> onZnode) {
        cache.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forCreates(znode -> onZnode.accept(znode.getPath()))
                        .build());
        cache.start();
    }

    @Override
    public void close() {
        curator.close();
    }
}
