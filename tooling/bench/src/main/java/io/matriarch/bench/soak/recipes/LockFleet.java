package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.LeaseChecker;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.HeldLock;
import io.matriarch.candidate.HeldLocks;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Instances that take turns with a lock, a read-write lock, a multi-lock or a semaphore. Each must acquire it. */
final class LockFleet extends Fleet {
    private static final String ACQUISITION = "acquisition";

    LockFleet(Context context) {
        super(context);
    }

    @Override
    void start(Instance instance) {
        repeat(instance, () -> {
            useOnce(instance, instance.session());
            pause(400);
        });
    }

    private void useOnce(Instance instance, ElectionSession session) throws InterruptedException {
        switch (context.deployment().recipe()) {
            case LOCK -> holdExclusively(instance, session.lock(path).acquire());
            case READ_WRITE_LOCK -> {
                if (context.random().nextBoolean()) {
                    holdExclusively(
                            instance, session.readWriteLock(path).writeLock().acquire());
                } else {
                    holdShare(instance, session.readWriteLock(path).readLock().acquire(), 1.0 / size());
                }
            }
            case SEMAPHORE -> {
                int permits = Math.max(1, size() / 2);
                HeldLock permit =
                        session.semaphore(path, permits).tryAcquire(FOREVER).orElseThrow();
                holdShare(instance, permit, 1.0 / permits);
            }
            default -> {
                List<String> paths = List.of(path + "/left", path + "/right");
                try (HeldLocks locks =
                        session.multiLock(paths).tryAcquire(FOREVER).orElseThrow()) {
                    hold(instance, 1, LeaseChecker.NO_TOKEN, locks::isHeld);
                }
            }
        }
    }

    private void holdExclusively(Instance instance, HeldLock lock) throws InterruptedException {
        try (lock) {
            hold(instance, 1, lock.fencingToken(), lock::isHeld);
        }
    }

    private void holdShare(Instance instance, HeldLock lock, double share) throws InterruptedException {
        try (lock) {
            hold(instance, share, LeaseChecker.NO_TOKEN, lock::isHeld);
        }
    }

    private void hold(Instance instance, double share, long token, BooleanSupplier isHeld) throws InterruptedException {
        safety.granted("the lock", instance, share, token, isHeld);
        if (isHeld.getAsBoolean()) {
            record(by(ACQUISITION, instance.number()));
        }
        pause(500);
        maybeOutlastFault();
    }

    @Override
    List<String> required() {
        return byEach(ACQUISITION);
    }
}
