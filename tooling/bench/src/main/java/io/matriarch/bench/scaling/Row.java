package io.matriarch.bench.scaling;

import java.io.IOException;
import java.util.Optional;

/** A recipe or a command to measure. */
interface Row {
    String name();

    /** Returns the smaller of the two sizes. */
    int usualSize();

    /** Returns the name of the other client that has the same function, if there is one. */
    Optional<String> peer();

    /** Runs Matriarch's client or the peer once, and verifies the result. */
    RowOutcome measure(Testbed testbed, int size, boolean isPeer) throws IOException, InterruptedException;
}
