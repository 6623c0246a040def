package io.matriarch.bench.scaling;

import io.matriarch.harness.ensemble.ChildProcesses;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import io.matriarch.harness.proxy.ClientProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A standalone server in a temporary directory, with a relay if the measured client has a round-trip time. */
final class ScratchServer implements AutoCloseable {
    private static final int HEAP_MEGABYTES = 1024;

    private final Path directory;
    private final EnsembleProcess ensemble;
    private final @Nullable ClientProxy relay;

    ScratchServer(Path launcher, Duration roundTrip) throws IOException {
        directory = ChildProcesses.temporaryDirectory("matriarch-bench-");
        ensemble = EnsembleProcess.start(EnsembleOptions.of(directory, Flavor.MATRIARCH, 1)
                .withLauncher(launcher)
                .withHeapMegabytes(HEAP_MEGABYTES));
        int port = ensemble.server(1).clientAddress().getPort();
        relay = roundTrip.isZero() ? null : ClientProxy.raw(port, () -> new DelayedReplies(roundTrip));
    }

    /** Returns the server. Its own address has no added round-trip time. */
    ServerProcess process() {
        return ensemble.server(1);
    }

    /** Returns the address for the measured client. */
    String connectString() {
        return relay == null ? ensemble.connectString() : relay.connectString();
    }

    /** Returns the path of a file that is deleted with the server. */
    Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() {
        if (relay != null) {
            relay.close();
        }
        ensemble.close();
        ChildProcesses.delete(directory.toFile());
    }
}
