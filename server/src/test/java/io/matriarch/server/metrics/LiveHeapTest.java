package io.matriarch.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.junit.VerifyTier;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the ledger with the live heap that the JVM measures. */
@VerifyTier
class LiveHeapTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"-XX:+UseG1GC", "-XX:+UseG1GC -XX:G1HeapRegionSize=4m", "-XX:+UseSerialGC -XX:-UseCompressedOops"
            })
    void theLedgerMatchesEveryShapeOfTree(String options) {
        // By default, a full collection leaves some garbage in place.
        String[] jvmOptions = (options + " -Xms128m -Xmx128m -XX:MarkSweepDeadRatio=0").split(" ", -1);
        ProcessResult result = ProcessCommand.java(TreeShapes.class, jvmOptions).run(Duration.ofMinutes(2));

        assertThat(result.checked().lines())
                .filteredOn(line -> line.startsWith("shape,"))
                .isNotEmpty()
                .allSatisfy(line -> {
                    String[] fields = line.split(",", -1);
                    assertThat(Integer.parseInt(fields[3])).as(fields[1]).isBetween(Integer.parseInt(fields[2]), 103);
                });
    }
}
