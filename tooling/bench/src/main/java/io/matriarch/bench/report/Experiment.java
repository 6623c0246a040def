package io.matriarch.bench.report;

import io.matriarch.bench.run.Implementation;
import java.io.IOException;
import java.util.List;

/**
 * A group of measurements that run together.
 * @param name a unique name, which is the prefix of its result files
 * @param extent the reports that include it
 * @param implementations the implementations that it supports
 */
record Experiment(String name, Extent extent, List<Implementation> implementations, Procedure procedure) {
    static final List<Implementation> ZOOKEEPERS = List.of(Implementation.MATRIARCH, Implementation.APACHE);

    /** The reports that include an experiment. */
    enum Extent {
        /** Every report. */
        HEADLINE,
        /** With {@code --full}. */
        FULL
    }

    /** The code of an experiment. */
    interface Procedure {
        /** Runs the measurements and adds their results to {@code context}. */
        void run(ExperimentContext context) throws IOException;
    }

    static Experiment headline(String name, Procedure procedure) {
        return new Experiment(name, Extent.HEADLINE, ZOOKEEPERS, procedure);
    }

    static Experiment full(String name, Procedure procedure) {
        return new Experiment(name, Extent.FULL, ZOOKEEPERS, procedure);
    }
}
