package io.matriarch.bench.soak.framework;

import java.util.Locale;

/** The result of a soak run. Invalid options exit with 2. */
public enum SoakVerdict {
    PASSED(0),
    FAILED(1),
    /** No check has failed, but one could not be made, as on an overloaded machine. */
    INCONCLUSIVE(3);

    private final int exitCode;

    SoakVerdict(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
