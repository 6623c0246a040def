package io.matriarch.bench.batch;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.batch.BatchCommand.Result;
import io.matriarch.harness.ensemble.Flavor;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BatchCommandTest {
    private final StringWriter text = new StringWriter();

    @Test
    void theRatioUsesZooKeepersFastestMethodForTheSameTask() {
        BatchCommand.print(
                List.of(
                        new Result(Flavor.APACHE, BatchMethod.LIST_MULTI_READ, List.of(1.0)),
                        new Result(Flavor.APACHE, BatchMethod.DELETE_PIPELINED, List.of(1.0, 90.0, 99.0)),
                        new Result(Flavor.APACHE, BatchMethod.DELETE_MULTIS, List.of(60.0, 80.0)),
                        new Result(Flavor.MATRIARCH, BatchMethod.DELETE_MULTIS, List.of(30.0)),
                        new Result(Flavor.MATRIARCH, BatchMethod.DELETE_RECURSIVE, List.of(20.0))),
                new PrintWriter(text));
        assertThat(text.toString().lines().reduce((first, last) -> last).orElseThrow())
                .contains("3.5", BatchMethod.DELETE_MULTIS.label);
    }

    @Test
    void aSubtreeAboveTheServersLimitIsRejected() {
        assertThat(new CommandLine(new BatchCommand())
                        .setErr(new PrintWriter(text))
                        .execute("--znodes", "12001"))
                .isEqualTo(2);
        assertThat(text.toString()).contains("12001", "12000");
    }
}
