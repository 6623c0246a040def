package io.matriarch.bench.soak;

import java.util.ArrayList;
import java.util.List;

/**
 * A period without a leader.
 * @param fromNanos the last known time of the previous leadership
 * @param untilNanos the start of the next leadership
 * @param reason why the previous leadership ended
 * @param isSameCandidate whether the previous leader became leader again
 * @param quietNanos the longest part of the period in which no fault started or ended
 * @param disturbances the number of faults that started or ended in the period
 */
record LeaderlessPeriod(
        long fromNanos, long untilNanos, String reason, boolean isSameCandidate, long quietNanos, int disturbances) {
    long nanos() {
        return untilNanos - fromNanos;
    }

    /**
     * Returns the periods between consecutive leaderships.
     * @param leaderships the leaderships, ordered by start time
     * @param disturbances the times at which a fault started or ended, in ascending order
     */
    static List<LeaderlessPeriod> between(List<LeadershipPeriod> leaderships, List<Long> disturbances) {
        List<LeaderlessPeriod> found = new ArrayList<>();
        for (int i = 1; i < leaderships.size(); i++) {
            LeadershipPeriod before = leaderships.get(i - 1);
            LeadershipPeriod next = leaderships.get(i);
            long from = Math.min(before.ledUntilNanos(), next.fromNanos());
            boolean isSame = before.candidate().equals(next.candidate());
            found.add(of(from, next.fromNanos(), before.reason(), isSame, disturbances));
        }
        return found;
    }

    /** Creates the period from {@code from} to {@code until}. */
    static LeaderlessPeriod of(long from, long until, String reason, boolean isSame, List<Long> disturbances) {
        long quiet = 0;
        long since = from;
        int count = 0;
        for (long moment : disturbances) {
            if (moment > from && moment < until) {
                quiet = Math.max(quiet, moment - since);
                since = moment;
                count++;
            }
        }
        return new LeaderlessPeriod(from, until, reason, isSame, Math.max(quiet, until - since), count);
    }
}
