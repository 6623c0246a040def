package com.example.billing;

import io.matriarch.candidate.CandidacyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** A message consumer that is active only on the leader. */
@Component
class PaymentConsumer {
    private volatile boolean isConsuming;

    // snippet: spring-events
    @EventListener
    void start(CandidacyEvent.Leading event) {
        isConsuming = true;
    }

    @EventListener
    void stop(CandidacyEvent.SteppedDown event) {
        isConsuming = false; // return only after the work has stopped
    }
    // end snippet

    boolean isConsuming() {
        return isConsuming;
    }
}
