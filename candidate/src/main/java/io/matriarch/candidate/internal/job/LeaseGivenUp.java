package io.matriarch.candidate.internal.job;

/**
 * Thrown by work that has stopped because its lease seemed to have ended. The run and the leadership then end as if it had, even if a
 * renewal has arrived in the meantime.
 */
public final class LeaseGivenUp extends InterruptedException {
    private static final long serialVersionUID = 1;
}
