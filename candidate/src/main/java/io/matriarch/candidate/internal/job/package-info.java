/** Scheduled jobs and cron expressions. The leader of an {@code election} plans, records and starts each run. */
@NullMarked
package io.matriarch.candidate.internal.job;

import org.jspecify.annotations.NullMarked;
