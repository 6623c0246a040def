package io.matriarch.bench.soak.framework;

/** The results of a {@link Scenario}. */
public interface ScenarioReport {
    SoakVerdict verdict();

    /** Returns the summary, in whole lines. It names each failed check. */
    String text();
}
