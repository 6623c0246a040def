package io.matriarch.cli.demo;

import io.matriarch.candidate.CandidacyEvent;
import io.matriarch.core.port.TraceEvent;

/** An event of the demo. A {@link Narrator} prints it as text or JSON. */
sealed interface DemoEvent {
    record Opened(String version, int servers, int candidates, String directory) implements DemoEvent {}

    /** A step has started. It must complete within {@code boundMillis}. */
    record StepBegun(int number, String title, long boundMillis) implements DemoEvent {}

    /** An action or observation of the demo itself. */
    record Noted(String text) implements DemoEvent {}

    record ServerTold(long sid, TraceEvent event) implements DemoEvent {}

    record CandidateTold(String name, CandidacyEvent event) implements DemoEvent {}

    /** A check of the current step has passed. */
    record CameTrue(String what) implements DemoEvent {}

    record StepFailed(int number, String title, String what) implements DemoEvent {}

    record Finished(Summary summary) implements DemoEvent {}
}
