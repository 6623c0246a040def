package io.matriarch.bench.wan;

import io.matriarch.cli.option.TimeSpan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code matriarch bench} that describe an emulated network. */
public final class WanOptions {
    private static final int MAX_MILLIS = 500;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--rtt",
            paramLabel = "TIME",
            converter = TimeSpan.OrFractionalMillis.class,
            split = ",",
            description = "Emulate a network with these round-trip times between sites, such as 1,30, and also measure"
                    + " etcd. Requires Linux and a C compiler. The default is one round of the workloads write-leader,"
                    + " write-follower, write-pipelined, read-leader, read-follower, failover and site-loss."
                    + " --only stability counts elections during --duration." + " A bare number is in milliseconds.")
    private List<Double> rttMillis = new ArrayList<>();

    @Option(
            names = "--jitter",
            paramLabel = "TIME",
            converter = TimeSpan.OrFractionalMillis.class,
            description = "With --rtt: vary each round trip by up to this much in either direction (default 0)."
                    + " A bare number is in milliseconds.")
    private double jitterMillis;

    @Option(
            names = "--fsync",
            paramLabel = "TIME",
            converter = TimeSpan.OrFractionalMillis.class,
            description = "With --rtt: replace each fsync by a wait of this length (default: use the real disk)."
                    + " A bare number is in milliseconds.")
    private double fsyncMillis;

    @Option(
            names = "--sites",
            paramLabel = "LAYOUT",
            description = "With --rtt: servers per site, such as 2+2+1 (default: one site for each of --servers).")
    private @Nullable String sites;

    @Option(
            names = "--last-site-rtt",
            paramLabel = "TIME",
            converter = TimeSpan.OrFractionalMillis.class,
            description = "With --rtt: round-trip time between the last site and the others (default: --rtt)."
                    + " A bare number is in milliseconds.")
    private @Nullable Double lastSiteRttMillis;

    @Option(
            names = "--use-conditional-commits",
            description = "With --rtt: set matriarch.conditionalCommits=true on the servers.")
    private boolean hasConditionalCommits;

    /** Creates the options; picocli sets them. */
    public WanOptions() {}

    boolean hasConditionalCommits() {
        return hasConditionalCommits;
    }

    /**
     * Returns whether the user asked for an emulated network.
     * @throws ParameterException if an option is given that needs {@code --rtt}
     */
    public boolean isRequested() {
        for (String name : List.of("--jitter", "--fsync", "--sites", "--last-site-rtt", "--use-conditional-commits")) {
            require(!rttMillis.isEmpty() || !isGiven(name), name + " requires --rtt, such as --rtt 30ms");
        }
        return !rttMillis.isEmpty();
    }

    double fsyncMillis() {
        requireMillis("--fsync", fsyncMillis, 0, MAX_MILLIS);
        return fsyncMillis;
    }

    /** Returns one topology for each round-trip time. */
    List<Topology> topologies(int servers) {
        for (String name : List.of("--report", "--tls")) {
            require(!isGiven(name), "--rtt cannot be combined with " + name + ": run them separately");
        }
        List<Integer> layout = layout(servers);
        List<Topology> topologies = new ArrayList<>();
        for (double rtt : rttMillis) {
            double last = lastSiteRttMillis == null ? rtt : lastSiteRttMillis;
            requireMillis("--rtt", rtt, Topology.LOCAL_RTT_MILLIS, MAX_MILLIS);
            requireMillis("--last-site-rtt", last, Topology.LOCAL_RTT_MILLIS, MAX_MILLIS);
            requireMillis("--jitter", jitterMillis, 0, Math.min(rtt, last));
            topologies.add(new Topology(layout, rtt, last, jitterMillis));
        }
        return topologies;
    }

    /** Returns the workloads whose names start with one of the prefixes, or the default workloads if there is no prefix. */
    List<WanWorkload> workloads(List<String> prefixes) {
        List<WanWorkload> offered = Arrays.stream(WanWorkload.values())
                .filter(workload -> workload != WanWorkload.SITE_LOSS_WRITE)
                .toList();
        List<String> labels = offered.stream().map(WanWorkload::label).toList();
        for (String prefix : prefixes) {
            require(
                    labels.stream().anyMatch(label -> label.startsWith(prefix)),
                    "Unknown workload '" + prefix + "' for --only: with --rtt, expected one of "
                            + String.join(", ", labels));
        }
        return offered.stream()
                .filter(workload -> prefixes.isEmpty()
                        ? workload != WanWorkload.STABILITY
                        : prefixes.stream().anyMatch(workload.label()::startsWith))
                .toList();
    }

    private List<Integer> layout(int servers) {
        if (sites == null) {
            require(servers >= 3, "Invalid value " + servers + " for --servers: with --rtt, expected 3 to 9");
            return Collections.nCopies(servers, 1);
        }
        String invalid = "Invalid layout '" + sites + "' for --sites: ";
        require(sites.matches("[1-9](\\+[1-9]){0,8}"), invalid + "expected the servers per site, such as 2+2+1");
        List<Integer> layout =
                Arrays.stream(sites.split("\\+")).map(Integer::valueOf).toList();
        int total = layout.stream().mapToInt(Integer::intValue).sum();
        require(total <= 9, invalid + "expected at most 9 servers");
        require(!isGiven("--servers") || total == servers, invalid + "--servers is " + servers + "; omit it");
        require(
                total - Collections.max(layout) > total / 2,
                invalid + "a majority must survive the loss of any site, as in 2+2+1");
        return layout;
    }

    private boolean isGiven(String name) {
        return spec.commandLine().getParseResult().hasMatchedOption(name);
    }

    private void requireMillis(String name, double value, double min, double max) {
        require(
                value >= min && value <= max,
                "Invalid value " + value + " for " + name + ": expected milliseconds from " + min + " to " + max);
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }
}
