package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.LockLayout;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.junit.VerifyTier;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Locks with a {@link LockLayout} and the real locks of Curator and kazoo exclude each other, in both directions. */
@Timeout(120)
@VerifyTier
class LockLayoutTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.of(1);

    private static final Duration LONG = Duration.ofSeconds(30);
    /** The timeout of an attempt that must fail. */
    private static final Duration SHORT = Duration.ofMillis(200);

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private ElectionSession session;
    private CuratorFramework curator;

    /** A lock of any library. The result releases it. */
    private interface Lock {
        Optional<? extends AutoCloseable> tryAcquire(Duration timeout) throws Exception;
    }

    @BeforeEach
    void connect() {
        String servers = SERVERS.ensemble().connectString();
        session = ElectionSession.builder(servers).onWarning(warnings::add).start();
        curator = CuratorFrameworkFactory.newClient(
                servers, Clients.SESSION_TIMEOUT_MILLIS, 15_000, new RetryForever(50));
        curator.start();
    }

    @AfterEach
    void disconnect() {
        session.close();
        curator.close();
        assertThat(warnings).noneMatch(warning -> warning.contains("holds znodes of"));
    }

    private static void assertExclusive(Lock one, Lock other) throws Exception {
        for (List<Lock> order : List.of(List.of(one, other), List.of(other, one))) {
            AutoCloseable held = order.get(0).tryAcquire(LONG).orElseThrow();
            assertThat(order.get(1).tryAcquire(SHORT)).isEmpty();
            held.close();
        }
    }

    private static void assertShared(Lock one, Lock other) throws Exception {
        for (List<Lock> order : List.of(List.of(one, other), List.of(other, one))) {
            AutoCloseable held = order.get(0).tryAcquire(LONG).orElseThrow();
            order.get(1).tryAcquire(LONG).orElseThrow().close();
            held.close();
        }
    }

    private void assertReadWrite(String path, LockLayout layout, Lock read, Lock write) throws Exception {
        Lock ownRead = session.readWriteLock(path, layout).readLock()::tryAcquire;
        Lock ownWrite = session.readWriteLock(path, layout).writeLock()::tryAcquire;
        assertShared(ownRead, read);
        assertExclusive(ownRead, write);
        assertExclusive(ownWrite, read);
        assertExclusive(ownWrite, write);
    }

    private static Lock of(InterProcessLock lock) {
        return timeout -> lock.acquire(timeout.toMillis(), TimeUnit.MILLISECONDS)
                ? Optional.<AutoCloseable>of(lock::release)
                : Optional.empty();
    }

    @Test
    void curatorMutex() throws Exception {
        Lock mutex = of(new InterProcessMutex(curator, "/mutex"));

        assertExclusive(session.lock("/mutex", LockLayout.CURATOR)::tryAcquire, mutex);
        assertExclusive(session.multiLock(List.of("/mutex", "/another"), LockLayout.CURATOR)::tryAcquire, mutex);
    }

    @Test
    void curatorReadWriteLock() throws Exception {
        InterProcessReadWriteLock lock = new InterProcessReadWriteLock(curator, "/read-write");

        assertReadWrite("/read-write", LockLayout.CURATOR, of(lock.readLock()), of(lock.writeLock()));
    }

    @Test
    void curatorSemaphore() throws Exception {
        InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(curator, "/permits", 2);
        Lock ofCurator =
                timeout -> Optional.<Lease>ofNullable(semaphore.acquire(timeout.toMillis(), TimeUnit.MILLISECONDS));
        Lock own = session.semaphore("/permits", 2, LockLayout.CURATOR)::tryAcquire;

        assertShared(own, ofCurator);
        HeldLock first = session.semaphore("/permits", 2, LockLayout.CURATOR)
                .tryAcquire(LONG)
                .orElseThrow();
        assertExclusive(own, ofCurator);
        first.close();
    }

    @Test
    void kazooLocks() throws Exception {
        assumeThat(Kazoo.isInstalled()).as("python3-kazoo is installed").isTrue();
        try (ChildProcess kazoo = Kazoo.script(
                                "kazoo_locks.py", SERVERS.ensemble().connectString(), "/kazoo")
                        .start();
                BufferedReader replies = kazoo.reader();
                PrintWriter commands = new PrintWriter(kazoo.input(), true)) {
            assertExclusive(session.lock("/kazoo", LockLayout.KAZOO)::tryAcquire, kazoo("Lock", commands, replies));
            assertReadWrite(
                    "/kazoo",
                    LockLayout.KAZOO,
                    kazoo("ReadLock", commands, replies),
                    kazoo("WriteLock", commands, replies));
        }
    }

    private static Lock kazoo(String kind, PrintWriter commands, BufferedReader replies) {
        AutoCloseable release = () -> {
            commands.println("release");
            assertThat(replies.readLine()).isEqualTo("released");
        };
        return timeout -> {
            commands.println(kind + " " + timeout.toMillis());
            String reply = replies.readLine();
            assertThat(reply).isIn("held", "timeout");
            return reply.equals("held") ? Optional.of(release) : Optional.empty();
        };
    }
}
