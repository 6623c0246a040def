package io.matriarch.compat.candidates;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Barrier;
import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.Counter;
import io.matriarch.candidate.DistributedLock;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.HeldLocks;
import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.Schedule;
import io.matriarch.candidate.ScheduledJob;
import io.matriarch.candidate.ServiceInstance;
import io.matriarch.candidate.Shares;
import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.WorkQueue;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** What the library offers, each used once from its beginning to its end, with all that must hold whatever happens to the connection. */
enum Recipe {
    ELECTION {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            Candidacy first = mine.candidacy(path).start();
            assertThat(first.awaitLeadership(TIMEOUT)).isPresent();
            Candidacy second = other.candidacy(path).start();
            assertThat(second.awaitLeadership(SHORT)).isEmpty();
            first.close();
            assertThat(second.awaitLeadership(TIMEOUT)).isPresent();
            second.close();
        }
    },
    FOLLOWER {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            var follower = mine.follow(path)
                    .listener(leader -> seen.add(
                            leader.map(member -> text(member.content())).orElse("nobody")))
                    .start();
            Candidacy leader = other.candidacy(path).content("a").start();
            awaitNext(seen, "a");
            leader.close();
            awaitNext(seen, "nobody");
            follower.close();
        }
    },
    LOCK {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            exclude(mine.lock(path), other.lock(path));
        }
    },
    READ_WRITE_LOCK {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            HeldLock together = other.readWriteLock(path).readLock().acquire();
            HeldLock reading = mine.readWriteLock(path).readLock().acquire();
            assertThat(together.isHeld()).isTrue();
            together.close();
            assertThat(other.readWriteLock(path).writeLock().tryAcquire(SHORT)).isEmpty();
            reading.close();
            exclude(
                    mine.readWriteLock(path).writeLock(),
                    other.readWriteLock(path).readLock());
        }
    },
    SEMAPHORE {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            HeldLock first = mine.semaphore(path, 2).tryAcquire(TIMEOUT).orElseThrow();
            HeldLock second = other.semaphore(path, 2).tryAcquire(TIMEOUT).orElseThrow();
            assertThat(other.semaphore(path, 2).tryAcquire(SHORT)).isEmpty();
            first.close();
            other.semaphore(path, 2).tryAcquire(TIMEOUT).orElseThrow().close();
            second.close();
        }
    },
    MULTI_LOCK {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            HeldLocks both = mine.multiLock(List.of(path + "/b", path + "/a"))
                    .tryAcquire(TIMEOUT)
                    .orElseThrow();
            assertThat(other.lock(path + "/b").tryAcquire(SHORT)).isEmpty();
            both.close();
            other.lock(path + "/a").tryAcquire(TIMEOUT).orElseThrow().close();
            other.lock(path + "/b").tryAcquire(TIMEOUT).orElseThrow().close();
        }
    },
    COUNTER {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            Counter counter = mine.counter(path);
            for (int i = 1; i <= 3; i++) {
                assertThat(counter.add(1)).isEqualTo(i);
            }
            assertThat(other.counter(path).get()).isEqualTo(3);
        }
    },
    QUEUE {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            WorkQueue queue = mine.queue(path);
            List<String> done = new ArrayList<>();
            for (String id : List.of("a", "b")) {
                queue.add(id, bytes(id));
            }
            for (int i = 0; i < 2; i++) {
                WorkQueue.Item item = queue.take(TIMEOUT).orElseThrow();
                done.add(item.id());
                assertThat(item.done()).isTrue();
            }
            assertThat(done).containsExactly("a", "b");
            assertThat(other.queue(path).take(SHORT)).isEmpty();
        }
    },
    KEPT_ZNODE {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            var watch = other.watchContent(
                    path, content -> seen.add(content.map(Recipe::text).orElse("nothing")));
            KeptZnode kept = mine.keep(path, bytes("a"));
            awaitNext(seen, "a");
            kept.publish(bytes("b"));
            awaitNext(seen, "b");
            kept.close();
            awaitNext(seen, "nothing");
            watch.close();
        }
    },
    CONTENT {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            var watch = mine.watchContent(
                    path, content -> seen.add(content.map(Recipe::text).orElse("nothing")));
            awaitNext(seen, "nothing");
            KeptZnode kept = other.keep(path, bytes("a"));
            awaitNext(seen, "a");
            kept.close();
            awaitNext(seen, "nothing");
            watch.close();
        }
    },
    TREE {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            Set<String> known = Collections.synchronizedSet(new HashSet<>());
            KeptZnode first = other.keep(path + "/a", bytes("a"));
            var watch = mine.watchTree(path, event -> {
                if (event instanceof TreeEvent.Added) {
                    assertThat(known.add(event.path())).isTrue();
                } else if (event instanceof TreeEvent.Removed) {
                    assertThat(known.remove(event.path())).isTrue();
                }
            });
            await().atMost(TIMEOUT).until(() -> known.contains(path + "/a"));
            KeptZnode second = other.keep(path + "/b", bytes("b"));
            await().atMost(TIMEOUT).until(() -> known.contains(path + "/b"));
            first.close();
            await().atMost(TIMEOUT).until(() -> !known.contains(path + "/a"));
            second.close();
            watch.close();
        }
    },
    GROUP {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            BlockingQueue<String> seen = new LinkedBlockingQueue<>();
            var watch = other.group(path)
                    .watch(members -> seen.add(members.stream()
                            .map(member -> text(member.content()))
                            .toList()
                            .toString()));
            Candidacy member = mine.group(path).join(bytes("a"));
            awaitNext(seen, "[a]");
            member.publish(bytes("b"));
            awaitNext(seen, "[b]");
            member.close();
            awaitNext(seen, "[]");
            watch.close();
        }
    },
    BARRIER {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            Barrier here = mine.barrier(path, 2);
            Barrier there = other.barrier(path, 2);
            CompletableFuture<Boolean> party = inBackground(() -> there.enter(TIMEOUT) && there.leave(TIMEOUT));
            assertThat(here.enter(TIMEOUT)).isTrue();
            assertThat(here.leave(TIMEOUT)).isTrue();
            assertThat(party.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    },
    JOB {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            Schedule schedule = Schedule.every(Duration.ofMillis(200));
            List<Instant> runs = new CopyOnWriteArrayList<>();
            ScheduledJob job = mine.job(path, schedule, runs::add);
            await().atMost(TIMEOUT).until(() -> runs.size() >= 3);
            job.close();
            for (int i = 1; i < runs.size(); i++) {
                assertThat(runs.get(i)).isEqualTo(schedule.next(runs.get(i - 1)));
            }
        }
    },
    SHARES {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            List<String> parts = List.of("a", "b", "c", "d");
            Shares here = mine.share(path, parts, (part, leadership) -> new CountDownLatch(1).await());
            Shares there = other.share(path, parts, (part, leadership) -> new CountDownLatch(1).await());
            await().atMost(TIMEOUT)
                    .until(() -> here.parts().size() == 2 && there.parts().size() == 2);
            assertThat(here.parts()).doesNotContainAnyElementsOf(there.parts());
            here.close();
            await().atMost(TIMEOUT).until(() -> there.parts().size() == parts.size());
            there.close();
        }
    },
    SERVICES {
        @Override
        void use(ElectionSession mine, ElectionSession other, String path) throws Exception {
            BlockingQueue<Integer> sizes = new LinkedBlockingQueue<>();
            var watch = other.services(path).watch("billing", found -> sizes.add(found.size()));
            KeptZnode one = mine.services(path).register(ServiceInstance.of("billing", "10.0.0.7", 8080));
            awaitNext(sizes, 1);
            one.close();
            awaitNext(sizes, 0);
            watch.close();
        }
    };

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final Duration SHORT = Duration.ofMillis(200);

    /** Something that may fail. */
    private interface Task<T> {
        T run() throws Exception;
    }

    /**
     * Uses it once.
     *
     * @param mine over the connection that is cut
     * @param path that nobody else uses
     */
    abstract void use(ElectionSession mine, ElectionSession other, String path) throws Exception;

    private static void exclude(DistributedLock mine, DistributedLock others) throws InterruptedException {
        HeldLock held = mine.acquire();
        assertThat(others.tryAcquire(SHORT)).isEmpty();
        held.close();
        Optional<HeldLock> next = others.tryAcquire(TIMEOUT);
        assertThat(next.orElseThrow().fencingToken()).isGreaterThan(held.fencingToken());
        next.orElseThrow().close();
    }

    private static <T> void awaitNext(BlockingQueue<T> seen, T wanted) throws InterruptedException {
        T next = seen.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        while (!wanted.equals(next)) {
            assertThat(next).as("what is told while waiting for " + wanted).isNotNull();
            next = seen.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static <T> CompletableFuture<T> inBackground(Task<T> task) {
        CompletableFuture<T> done = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                done.complete(task.run());
            } catch (Exception e) {
                done.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return done;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] content) {
        return new String(content, StandardCharsets.UTF_8);
    }
}
