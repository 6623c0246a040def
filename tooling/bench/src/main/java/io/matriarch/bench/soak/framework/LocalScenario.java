package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** A scenario that injects a selection of faults into a {@link LocalEnsemble} of either implementation. */
public abstract class LocalScenario extends Scenario {
    @Option(
            names = "--flavor",
            paramLabel = "NAME",
            description = "Server implementation: matriarch or apache (default matriarch).")
    protected Flavor flavor = Flavor.MATRIARCH;

    @Option(names = "--servers", paramLabel = "N", description = "Number of servers (default 3).")
    protected int servers = 3;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            description = "Inject only these faults. An unsupported name prints the list.")
    private List<String> faultNames = new ArrayList<>();

    protected List<Fault> faults = List.of();

    /** Sets {@link #faults} to those that the user has named, by default all that the scenario supports. */
    protected final void selectFaults(List<Fault> supported) {
        List<String> names = supported.stream().map(Fault::toString).toList();
        for (String name : faultNames) {
            require(names.contains(name), "Unsupported fault '" + name + "' for --faults: expected one of " + names);
        }
        faults = faultNames.isEmpty()
                ? supported
                : faultNames.stream()
                        .distinct()
                        .map(name -> supported.get(names.indexOf(name)))
                        .toList();
    }

    /** Builds the servers unless they are up to date, and prints the setup. */
    protected final void prepare(String setup) throws IOException {
        require(
                Installation.offers(flavor),
                "Cannot start " + flavor.label() + " servers: run this command in a built checkout of Matriarch");
        Installation.prepare(command().getErr()::println);
        command().getOut().println(servers + " servers of " + flavor.label() + ", " + setup);
    }
}
