package io.matriarch.bench.scaling;

import io.matriarch.bench.run.Build;
import java.io.IOException;
import java.time.Duration;

/**
 * The conditions that all rows share.
 * @param classPath the class path for Matriarch's recipes, with the library of the measured build
 * @param recipeServer the server of all recipes; each command starts its own
 * @param duration how long contending sessions are measured
 */
record Testbed(
        Build build,
        String classPath,
        ScratchServer recipeServer,
        double scale,
        Duration roundTrip,
        Duration duration,
        Duration timeLimit) {

    static int scaled(int size, double scale) {
        return (int) Math.max(1, Math.round(size * scale));
    }

    ScratchServer startServer() throws IOException {
        return new ScratchServer(build.launcher(), roundTrip);
    }
}
