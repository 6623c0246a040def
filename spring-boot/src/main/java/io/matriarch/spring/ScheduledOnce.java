package io.matriarch.spring;

import io.matriarch.candidate.ScheduledJob.MissedRuns;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method once for each scheduled time, on one of the application's instances. Use it instead of {@code @Scheduled}.
 *
 * <p>The start of each run is recorded in a znode, so a failover or clock skew does not repeat a scheduled time. Runs of one job do not
 * overlap. A run continues while the servers are unreachable, and is interrupted before another run can start. {@link CurrentLeadership}
 * provides the fencing token.
 *
 * <p>The method belongs to a singleton or refresh-scoped bean and returns {@code void}. It has no parameter, or one
 * {@link java.time.Instant} that receives the scheduled time. String attributes may contain {@code ${...}} placeholders.
 *
 * <p>{@code @EnableScheduling} is not required. Combining the annotation with {@code @Scheduled}, {@code @LeaderOnly} or {@code @Async} is
 * a startup error.
 *
 * <p>Each job has its own election, and each run a thread. A run that throws is logged and is not repeated. The rules for direct calls and
 * refreshes, and the differences from ShedLock, are in docs/reference/jobs.md.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface ScheduledOnce {
    /** The name that identifies the job across instances and releases, or its absolute path. */
    String name();

    /** A six-field cron expression or a macro, as for {@code @Scheduled}; {@code "-"} disables the job. Excludes {@link #every}. */
    String cron() default "";

    /** The time zone of {@link #cron}. By default, the job keeps the zone of the JVM that led it first. */
    String zone() default "";

    /** A period such as {@code 5m} or {@code PT5M}. Runs are due at multiples of the period since 1970. Excludes {@link #cron}. */
    String every() default "";

    /** The policy for times that passed while no instance was running, or during a slow run. */
    MissedRuns missedRuns() default MissedRuns.RECENT;

    /** The number of retries, 0 to 10, of a run whose instance died or lost leadership. The method must then be idempotent. */
    int retryAbandoned() default 0;

    /** The time after which a run is interrupted and has failed, such as {@code 30m}. By default, there is no limit. */
    String timeLimit() default "";
}
