package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.LeaseChecker;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.HeldLocks;
import io.matriarch.candidate.KeptZnode;
import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.Schedule;
import io.matriarch.wire.text.Hex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.KeeperException;

/** Holders of a leadership, a running job, parts of a share, a lock or a permit, on sessions with the library's default settings. */
final class LeaseFleet extends HoldingFleet {
    private static final Schedule SCHEDULE = Schedule.every(Duration.ofMillis(300));

    private final Map<Instance, Long> sessionIds = new ConcurrentHashMap<>();

    LeaseFleet(Context context) {
        super(context);
    }

    @Override
    Connected connect(int number) throws InterruptedException, KeeperException {
        Instance instance = new Instance(number, ElectionSession.builder(context.servers()), context.log());
        instances.add(instance);
        // The API reveals a session's ID only to leaders.
        String marker = "/session-" + UUID.randomUUID();
        KeptZnode kept = instance.session().keep(marker, new byte[0]);
        long sessionId = context.operator().awaitOwner(marker);
        kept.close();
        sessionIds.put(instance, sessionId);
        return new Connected(sessionId, () -> start(instance), () -> {
            instances.remove(instance);
            instance.close();
        });
    }

    @Override
    void start(Instance instance) {
        contend(instance, instance.number());
    }

    @Override
    void addStandbys() {
        if (size() > 1 && context.deployment().recipe() != Recipe.SHARE) {
            instances.forEach(instance -> contend(instance, instance.number() % size() + 1));
        }
    }

    private void contend(Instance instance, int owner) {
        ElectionSession session = instance.session();
        String resource = resourceOf(owner);
        switch (context.deployment().recipe()) {
            case ELECTION ->
                session.candidacy(resource)
                        .whileLeading(leadership -> lead(instance, resource, leadership))
                        .start();
            case JOB ->
                session.job(resource, SCHEDULE).start((due, leadership) -> lead(instance, resource, leadership));
            case SHARE ->
                session.share(path, ShareFleet.PARTS)
                        .start((part, leadership) -> lead(instance, "part " + part, leadership));
            case MULTI_LOCK ->
                repeat(instance, () -> {
                    List<String> paths = List.of(resource + "/left", resource + "/right");
                    try (HeldLocks locks =
                            session.multiLock(paths).tryAcquire(FOREVER).orElseThrow()) {
                        hold(instance, resource, LeaseChecker.NO_TOKEN, locks::isHeld);
                    }
                });
            default ->
                repeat(instance, () -> {
                    try (HeldLock lock = acquire(session, resource, owner == instance.number() && owner > 2)) {
                        hold(instance, resource, LeaseChecker.NO_TOKEN, lock::isHeld);
                    }
                });
        }
    }

    private HeldLock acquire(ElectionSession session, String resource, boolean isReader) throws InterruptedException {
        return switch (context.deployment().recipe()) {
            case LOCK -> session.lock(resource).acquire();
            case READ_WRITE_LOCK ->
                isReader
                        ? session.readWriteLock(resource).readLock().acquire()
                        : session.readWriteLock(resource).writeLock().acquire();
            case SEMAPHORE -> session.semaphore(resource, 1).tryAcquire(FOREVER).orElseThrow();
            default -> throw new IllegalArgumentException(context.deployment() + " has no lock");
        };
    }

    private void lead(Instance instance, String resource, Leadership leadership) throws InterruptedException {
        hold(instance, resource, leadership.fencingToken(), leadership::isCurrent);
    }

    /** Works until the lease ends. An interrupt is a loss too, even if the lease stays valid. */
    private void hold(Instance instance, String resource, long token, BooleanSupplier isValid)
            throws InterruptedException {
        safety.granted(resource, instance, 1, token, isValid);
        AtomicBoolean isWorking = new AtomicBoolean(true);
        long sessionId = Objects.requireNonNull(sessionIds.get(instance));
        acquired(instance.number(), resource, sessionId, () -> isWorking.get() && isValid.getAsBoolean());
        context.log().accept(instance + " holds " + resource + " in session " + Hex.of(sessionId));
        try {
            while (isValid.getAsBoolean() && !isClosed()) {
                Thread.sleep(200);
            }
        } finally {
            isWorking.set(false);
            context.log().accept(instance + " no longer holds " + resource);
        }
    }
}
