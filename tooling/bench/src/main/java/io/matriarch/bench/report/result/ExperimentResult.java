package io.matriarch.bench.report.result;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.matriarch.bench.run.Implementation;
import java.util.List;

/**
 * The result of one run of one experiment on one implementation.
 * @param isQuick whether this was a smoke test with small sizes, whose results are not reliable
 * @param loadAverage the machine's load average before the run
 * @param failure the error message; empty if the run succeeded
 */
public record ExperimentResult(
        String experiment,
        Implementation implementation,
        int run,
        boolean isQuick,
        String started,
        double tookSeconds,
        double loadAverage,
        List<Value> values,
        String failure) {
    @JsonIgnore
    public boolean isSuccessful() {
        return failure.isEmpty();
    }
}
