package io.matriarch.bench.workload;

import io.matriarch.bench.run.Machine;
import io.matriarch.bench.run.Runner;
import io.matriarch.bench.run.Turn;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Runs the standard workloads on each implementation and reports the results. */
public final class WorkloadBenchmark {
    private final WorkloadSettings settings;

    /** The light workload, which runs first if it is selected, and has its own rounds and tables. */
    public interface LightRun {
        /** Prints the results, and returns them as JSON. */
        ObjectNode run(Machine machine, Consumer<String> failures) throws IOException, InterruptedException;
    }

    /** Creates the benchmark. */
    public WorkloadBenchmark(WorkloadSettings settings) {
        this.settings = settings;
    }

    /**
     * Runs all rounds, even after a failure, and returns whether every round succeeded.
     * @param json the file that also receives the results, or null
     */
    public boolean run(PrintWriter out, PrintWriter progress, @Nullable Path json, @Nullable LightRun light)
            throws IOException, InterruptedException {
        Instant started = Instant.now();
        if (settings.flavors().contains(Flavor.MATRIARCH)) {
            Installation.prepare(progress::println);
        }
        Machine machine = Machine.inspect(settings.directory());
        if (machine.fileSystem().equals("tmpfs")) {
            progress.println("note: " + settings.directory() + " is on tmpfs, so the results exclude fsync latency");
        }
        List<Measurement> measurements = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        ObjectNode lightResults = light == null ? null : light.run(machine, failures::add);
        boolean hasWorkloads = !settings.workloads().isEmpty();
        WorkloadRound round = new WorkloadRound(settings, measurement -> {
            measurements.add(measurement);
            progress.println("  " + WorkloadReport.line(measurement));
        });
        Runner.of(settings.flavors())
                .rounds(hasWorkloads ? settings.rounds() : 0)
                .alternating()
                .dataIn(settings.directory(), settings.isDataKept())
                .onFailure((turn, e) -> {
                    failures.add(name(turn) + ": " + e.getMessage());
                    progress.println("  failed: " + e.getMessage());
                })
                .run(turn -> {
                    progress.println(name(turn));
                    round.run(turn.subject(), turn.directory());
                });
        WorkloadReport report = new WorkloadReport(settings, machine, started, measurements, failures);
        if (hasWorkloads) {
            out.println();
            out.print(report.table());
            out.flush();
        }
        if (json != null) {
            report.writeJson(json, lightResults);
            progress.println("results written to " + json);
        }
        return failures.isEmpty();
    }

    private String name(Turn<Flavor> turn) {
        return "round " + turn.round() + "/" + settings.rounds() + ", "
                + turn.subject().label();
    }
}
