package io.matriarch.bench.scaling;

import io.matriarch.candidate.Barrier;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Counter;
import io.matriarch.candidate.DistributedLock;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Semaphore;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.WorkQueue;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** A connected session of Matriarch's library. It uses only the API of release 0.3.0, so that it runs with an older build. */
final class MatriarchClient implements RecipeClient {
    private static final Duration FOREVER = Duration.ofDays(1);

    private final ElectionSession session;
    private final List<Thread> consumers = new ArrayList<>();

    MatriarchClient(String servers) throws InterruptedException {
        session = ElectionSession.builder(servers)
                .sessionTimeout(Duration.ofSeconds(30))
                .start();
        // A read waits for the connection.
        session.counter("/absent").get();
    }

    ElectionSession session() {
        return session;
    }

    @Override
    public Resource elect(String path) {
        Candidacy candidacy = session.candidacy(path).start();
        return () -> {
            RecipeTrial.verify(candidacy.awaitLeadership(FOREVER).isPresent(), "a candidate did not lead");
            return candidacy::close;
        };
    }

    @Override
    public Resource lock(String path) {
        return resource(session.lock(path));
    }

    @Override
    public Resource readLock(String path) {
        return resource(session.readWriteLock(path).readLock());
    }

    @Override
    public Resource writeLock(String path) {
        return resource(session.readWriteLock(path).writeLock());
    }

    private static Resource resource(DistributedLock lock) {
        return () -> lock.acquire()::close;
    }

    @Override
    public Resource semaphore(String path, int permits) {
        Semaphore semaphore = session.semaphore(path, permits);
        return () -> semaphore.tryAcquire(FOREVER).orElseThrow()::close;
    }

    @Override
    public Step incrementer(String path) {
        Counter counter = session.counter(path);
        return () -> counter.add(1);
    }

    @Override
    public long counterValue(String path) throws InterruptedException {
        return session.counter(path).get();
    }

    @Override
    public void produce(String path, int count) throws InterruptedException {
        WorkQueue queue = session.queue(path);
        for (int i = 0; i < count; i++) {
            queue.add("item", ByteBuffer.allocate(100).putInt(i).array());
        }
    }

    @Override
    public void consume(String path, IntConsumer onItem) {
        WorkQueue queue = session.queue(path);
        consumers.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    WorkQueue.Item item = queue.take(FOREVER).orElseThrow();
                    onItem.accept(ByteBuffer.wrap(item.content()).getInt());
                    item.done();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    @Override
    public void passBarrier(String path, int parties, Step inside) throws Exception {
        try (Barrier barrier = session.barrier(path, parties)) {
            RecipeTrial.verify(barrier.enter(FOREVER), "a party did not enter");
            inside.run();
            RecipeTrial.verify(barrier.leave(FOREVER), "a party did not leave");
        }
    }

    @Override
    public void joinGroup(String path, int member) {
        session.group(path).join(new byte[20]);
    }

    @Override
    public void watchGroup(String path, IntConsumer onSize) {
        session.group(path).watch(members -> onSize.accept(members.size()));
    }

    @Override
    public void register(String path, int port) {
        session.services(path).register(ServiceInstance.of("service", "127.0.0.1", port));
    }

    @Override
    public void watchServices(String path, IntConsumer onSize) {
        session.services(path).watch("service", instances -> onSize.accept(instances.size()));
    }

    @Override
    public void watchTree(String path, Consumer<String> onZnode) {
        session.watchTree(path, event -> {
            if (event instanceof TreeEvent.Added added) {
                onZnode.accept(added.path());
            }
        });
    }

    @Override
    public void watchContent(String path, Consumer<String> onZnode) {
        session.watchContent(path, content -> {
            if (content.isPresent()) {
                onZnode.accept(path);
            }
        });
    }

    @Override
    public void close() {
        consumers.forEach(Thread::interrupt);
        session.close();
    }
}
