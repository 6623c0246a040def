package io.matriarch.provision.check;

import java.io.IOException;

/** The JVM of an installed server, with its options, environment and user. */
public interface ServerJvm {
    /** Runs {@code mainClass} with the path of zoo.cfg as its argument. Standard error is merged into standard output. */
    Process start(String mainClass) throws IOException;

    /** Returns the error and its fix for a JVM that has exited with this output. */
    String failure(String output);
}
