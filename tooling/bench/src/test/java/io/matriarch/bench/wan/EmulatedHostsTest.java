package io.matriarch.bench.wan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assumptions.abort;

import io.matriarch.bench.run.Programs;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.ReleaseTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks only lower bounds of the delays, which hold under any load. */
@ReleaseTier
class EmulatedHostsTest {
    private static final Topology TOPOLOGY = new Topology(List.of(1, 1, 1), 50, 50, 10);
    private static final int FSYNC_MILLIS = 40;

    @TempDir
    Path directory;

    @Test
    void packetsConnectsAndFsyncs_areDelayed() throws IOException {
        List<String> unshare;
        try {
            unshare = PrivateNetwork.unshare();
            Programs.run(List.of("sh", "-c", "command -v cc && command -v ip && command -v nsenter"), "");
        } catch (IOException unsupported) {
            unshare = abort("this machine cannot emulate a network: " + unsupported.getMessage());
        }
        ProcessCommand inside = ProcessCommand.java(Inside.class, "-D" + PrivateNetwork.ENTERED + "=true")
                .arguments(directory.toString())
                .wrappedIn(unshare);
        assertThat(inside.run().checked().output()).contains("RTT");
    }

    @Test
    void outsideAPrivateNetwork_nothingIsCreated() {
        assertThatIllegalStateException().isThrownBy(() -> new EmulatedHosts(TOPOLOGY, 0, directory));
        assertThat(directory).isEmptyDirectory();
    }

    static final class Inside {
        private Inside() {}

        public static void main(String[] arguments) throws IOException {
            Path directory = Path.of(arguments[0]);
            try (EmulatedHosts hosts = new EmulatedHosts(TOPOLOGY, FSYNC_MILLIS, directory)) {
                Calibration measured = Calibration.measure(hosts, 3, 1, directory);
                assertThat(measured.minRttMillis()).isGreaterThanOrEqualTo(40);
                assertThat(measured.connectMillis()).isGreaterThanOrEqualTo(40);
                assertThat(measured.fsyncMillis()).isGreaterThanOrEqualTo(FSYNC_MILLIS);
                System.out.println(measured);
            }
        }
    }
}
