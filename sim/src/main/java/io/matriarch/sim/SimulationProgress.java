package io.matriarch.sim;

/** A callback that is invoked after each run, on the thread that executed the run. */
@FunctionalInterface
public interface SimulationProgress {
    /** Ignores progress. */
    SimulationProgress NONE = report -> {};

    /** Reports progress. {@code soFar} covers all runs that have finished. */
    void seedFinished(SimulationReport soFar);
}
