package io.matriarch.candidate;

import io.matriarch.candidate.internal.will.MortalCandidate;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Stands for election until it is killed: arguments SERVERS PATH TIMEOUT-MILLIS. Says "will", and whenever it begins or ceases to lead;
 * behind a pause of a second also whether it still does: "woke leading" or "woke".
 */
final class WokenCandidate {
    private static final long LONG_MILLIS = 1000;

    private WokenCandidate() {}

    public static void main(String[] args) throws Exception {
        Candidacy candidacy = MortalCandidate.session(args).candidacy(args[1]).start();
        boolean wasLeading = false;
        long lastMillis = System.currentTimeMillis();
        while (candidacy.whenClosed().getNow(null) == null) {
            long millis = System.currentTimeMillis();
            Optional<Leadership> leadership = candidacy.leadership();
            boolean isLeading = leadership.isPresent() && leadership.get().isCurrent();
            if (millis - lastMillis >= LONG_MILLIS) {
                System.out.println(isLeading ? "woke leading" : "woke");
            } else if (isLeading != wasLeading) {
                System.out.println(isLeading ? "leads" : "does not lead");
            }
            wasLeading = isLeading;
            lastMillis = millis;
            LockSupport.parkNanos(1_000_000);
        }
    }
}
