package io.matriarch.server.metrics;

/** Tracks the current {@link Period} for all summaries of one server. A summary rotates when it sees that the period has changed. */
final class Periods {
    private volatile Period now = new Period(0, 0);

    Period now() {
        return now;
    }

    synchronized void next() {
        now = new Period(now.number + 1, now.resets);
    }

    synchronized void reset() {
        now = new Period(now.number + 1, now.resets + 1);
    }
}
