package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.internal.election.SignaledCheck;
import java.util.function.BooleanSupplier;

/** A health check for one job that lets a run finish. An unavailable instance starts no run, and leaves once it is idle or overdue. */
public final class DrainingCheck implements BooleanSupplier {
    private final BooleanSupplier isAvailable;
    private final BooleanSupplier isOverdue;
    private volatile BooleanSupplier isRunning = () -> false;

    /** Returns a check that must be signaled when {@code isAvailable} changes. Neither condition may block. */
    public static SignaledCheck of(BooleanSupplier isAvailable, BooleanSupplier isOverdue) {
        return new SignaledCheck(new DrainingCheck(isAvailable, isOverdue), isAvailable);
    }

    /** Returns a check that is always polled, and never overdue. {@code isAvailable} may block briefly. */
    public static SignaledCheck polled(BooleanSupplier isAvailable) {
        return new SignaledCheck(new DrainingCheck(isAvailable, () -> false), () -> false);
    }

    private DrainingCheck(BooleanSupplier isAvailable, BooleanSupplier isOverdue) {
        this.isAvailable = isAvailable;
        this.isOverdue = isOverdue;
    }

    void attach(JobRunner runner) {
        runner.startRunsOnlyIf(isAvailable);
        isRunning = runner::isRunning;
    }

    @Override
    public boolean getAsBoolean() {
        return isAvailable.getAsBoolean() || (isRunning.getAsBoolean() && !isOverdue.getAsBoolean());
    }
}
