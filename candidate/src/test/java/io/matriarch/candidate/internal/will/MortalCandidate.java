package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.ElectionSession;
import java.time.Duration;

/** Leads in a process of its own until it is killed: arguments SERVERS PATH TIMEOUT-MILLIS. Says "will" when its last will is left. */
public final class MortalCandidate {
    private MortalCandidate() {}

    /** Says what becomes of its last will. */
    public static ElectionSession session(String[] args) {
        return ElectionSession.builder(args[0])
                .sessionTimeout(Duration.ofMillis(Long.parseLong(args[2])))
                .onLastWillChange(isLeft -> System.out.println(isLeft ? "will" : "no will"))
                .start();
    }

    public static void main(String[] args) throws Exception {
        ElectionSession session = session(args);
        Candidacy candidacy = session.candidacy(args[1]).start();
        boolean isLeading = candidacy.awaitLeadership(Duration.ofMinutes(1)).isPresent();
        System.out.println(isLeading ? "leads" : "does not lead");
        if (System.in.read() >= 0) {
            session.close();
        }
    }
}
