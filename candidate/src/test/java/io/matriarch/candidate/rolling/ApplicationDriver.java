package io.matriarch.candidate.rolling;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.Barrier;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.DistributedLock;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Member;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.WorkQueue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * An application written for the old library. {@link LibraryVersions} compiles this file against the old API and runs the same class files
 * on both versions, so it must not use anything that was added later.
 */
public final class ApplicationDriver implements Application {
    private final ElectionSession session;
    private final Map<String, WorkQueue> queues = new ConcurrentHashMap<>();

    public ApplicationDriver(String servers) {
        session = ElectionSession.builder(servers).start();
    }

    @Override
    public ClassLoader libraryLoader() {
        return ElectionSession.class.getClassLoader();
    }

    @Override
    public long sessionId() throws InterruptedException {
        try (Candidacy alone = session.candidacy("/probe-" + UUID.randomUUID()).start()) {
            return alone.awaitLeadership(Duration.ofSeconds(30)).orElseThrow().sessionId();
        }
    }

    @Override
    public Candidate joinElection(String path, String content, int priority) {
        Candidacy candidacy =
                session.candidacy(path).content(content).priority(priority).start();
        return new Candidate() {
            @Override
            public Optional<Long> awaitLeadership(Duration timeout) throws InterruptedException {
                return candidacy.awaitLeadership(timeout).map(Leadership::fencingToken);
            }

            @Override
            public void resign() {
                candidacy.resign();
            }

            @Override
            public void close() {
                candidacy.close();
            }
        };
    }

    @Override
    public Resource followElection(String path, Consumer<String> listener) {
        return session.follow(path)
                .listener(leader ->
                        listener.accept(leader.map(ApplicationDriver::contentOf).orElse("")))
                .start()::close;
    }

    private static String contentOf(Member member) {
        return new String(member.content(), UTF_8);
    }

    @Override
    public Optional<Ownership> tryLock(String path, LockKind kind, Duration timeout) throws InterruptedException {
        DistributedLock lock = switch (kind) {
            case EXCLUSIVE -> session.lock(path);
            case READ -> session.readWriteLock(path).readLock();
            case WRITE -> session.readWriteLock(path).writeLock();
        };
        return lock.tryAcquire(timeout).map(ApplicationDriver::ownership);
    }

    @Override
    public Optional<Ownership> tryPermit(String path, int permits, Duration timeout) throws InterruptedException {
        return session.semaphore(path, permits).tryAcquire(timeout).map(ApplicationDriver::ownership);
    }

    private static Ownership ownership(HeldLock lock) {
        return new Ownership() {
            @Override
            public long fencingToken() {
                return lock.fencingToken();
            }

            @Override
            public void close() {
                lock.close();
            }
        };
    }

    @Override
    public long addToCounter(String path, long delta) throws InterruptedException {
        return session.counter(path).add(delta);
    }

    @Override
    public long readCounter(String path) throws InterruptedException {
        return session.counter(path).get();
    }

    @Override
    public Resource joinGroup(String path, String content) {
        return session.group(path).join(content.getBytes(UTF_8))::close;
    }

    @Override
    public Resource watchGroup(String path, Consumer<List<String>> listener) {
        return session.group(path)
                .watch(members -> listener.accept(
                        members.stream().map(ApplicationDriver::contentOf).toList()))::close;
    }

    @Override
    public Party barrier(String path, int parties) {
        Barrier barrier = session.barrier(path, parties);
        return new Party() {
            @Override
            public boolean enter(Duration timeout) throws InterruptedException {
                return barrier.enter(timeout);
            }

            @Override
            public boolean leave(Duration timeout) throws InterruptedException {
                return barrier.leave(timeout);
            }

            @Override
            public void close() {
                barrier.close();
            }
        };
    }

    private WorkQueue queue(String path) {
        return queues.computeIfAbsent(path, session::queue);
    }

    @Override
    public void enqueue(String path, String id, String content) throws InterruptedException {
        queue(path).add(id, content.getBytes(UTF_8));
    }

    @Override
    public Optional<Claim> take(String path, Duration timeout) throws InterruptedException {
        return queue(path).take(timeout).map(ApplicationDriver::claim);
    }

    private static Claim claim(WorkQueue.Item item) {
        return new Claim() {
            @Override
            public String id() {
                return item.id();
            }

            @Override
            public String content() {
                return new String(item.content(), UTF_8);
            }

            @Override
            public long fencingToken() {
                return item.fencingToken();
            }

            @Override
            public boolean done() throws InterruptedException {
                return item.done();
            }

            @Override
            public void close() {
                item.close();
            }
        };
    }

    @Override
    public int remove(String path, String id) throws InterruptedException {
        return queue(path).remove(id);
    }

    @Override
    public Job schedule(String path, Duration period, Task<Instant> work) {
        return schedule(path, Schedule.every(period), work);
    }

    @Override
    public Job schedule(String path, String cron, ZoneId zone, Task<Instant> work) {
        return schedule(path, Schedule.cron(cron, zone), work);
    }

    private Job schedule(String path, Schedule schedule, Task<Instant> work) {
        ScheduledJob job = session.job(path, schedule, due -> work.run(due));
        return new Job() {
            @Override
            public List<Run> runs() throws InterruptedException {
                return job.runs().stream()
                        .map(run -> new Run(run.due(), run.outcome().name()))
                        .toList();
            }

            @Override
            public void close() {
                job.close();
            }
        };
    }

    @Override
    public Resource share(String path, List<String> parts, Task<String> work) {
        return session.share(path, parts, (part, leadership) -> work.run(part))::close;
    }

    @Override
    public Resource register(String path, String name, String id, int port, String payload) {
        return session.services(path).register(new ServiceInstance(name, id, "host", port, payload))::close;
    }

    @Override
    public Resource watchService(String path, String name, Consumer<List<String>> listener) {
        return session.services(path)
                .watch(
                        name,
                        found -> listener.accept(
                                found.stream().map(ApplicationDriver::describe).toList()))::close;
    }

    private static String describe(ServiceInstance instance) {
        return instance.id() + " " + instance.address() + ":" + instance.port() + " " + instance.payload();
    }

    @Override
    public void close() {
        session.close();
    }
}
