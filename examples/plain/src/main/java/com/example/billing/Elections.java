package com.example.billing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.candidate.Candidacy;
import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.candidate.ElectionFollower;
import io.matriarch.candidate.ElectionSession;
import java.time.Duration;
import java.util.function.Consumer;

/** Ways to make one instance active. */
final class Elections {
    private Elections() {}

    static Candidacy withListener(String servers, Ledger ledger) {
        // snippet: election
        Candidacy candidacy = Candidacy.builder(servers, "/elections/billing")
                .content("10.0.0.7:8080")
                .listener(event -> {
                    if (event instanceof CandidacyEvent.Leading leading) {
                        ledger.write("billing", "started", leading.leadership().fencingToken());
                    } else if (event instanceof CandidacyEvent.SteppedDown down) {
                        System.out.println("Stop the work before returning: " + down.reason());
                    }
                })
                .start();
        // end snippet
        return candidacy;
    }

    static Candidacy relayOutbox(ElectionSession session, Ledger ledger) {
        // snippet: while-leading
        Candidacy candidacy = session.candidacy("/elections/outbox")
                .healthy(ledger::isReachable, Duration.ofSeconds(2), Duration.ofSeconds(5)) // interval, timeout
                .whileLeading(leadership -> {
                    while (leadership.isCurrent()) {
                        ledger.write("outbox", "relayed", leadership.fencingToken());
                        Thread.sleep(5000); // interrupted when leadership ends
                    }
                })
                .start();
        // end snippet
        return candidacy;
    }

    static ElectionFollower follow(ElectionSession session, Consumer<String> routeTo) {
        // snippet: follow
        ElectionFollower follower = session.follow("/elections/billing")
                .listener(leader -> leader.ifPresent(member -> routeTo.accept(new String(member.content(), UTF_8))))
                .start();
        // end snippet
        return follower;
    }
}
