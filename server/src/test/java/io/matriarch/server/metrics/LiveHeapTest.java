package io.matriarch.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ledger with the live heap that the JVM measures. */
class LiveHeapTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"-XX:+UseG1GC", "-XX:+UseG1GC -XX:G1HeapRegionSize=4m", "-XX:+UseSerialGC -XX:-UseCompressedOops"
            })
    void theLedgerMatchesEveryShapeOfTree(String options, @TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(options.split(" ", -1)));
        // By default, a full collection leaves some garbage in place.
        command.addAll(List.of("-Xms128m", "-Xmx128m", "-XX:MarkSweepDeadRatio=0", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), TreeShapes.class.getName()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        assertThat(Files.readAllLines(output))
                .filteredOn(line -> line.startsWith("shape,"))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String[] fields = line.split(",", -1);
                    assertThat(Integer.parseInt(fields[3])).as(fields[1]).isBetween(Integer.parseInt(fields[2]), 103);
                });
    }
}
