package io.matriarch.cli.ensemble;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleDiscovery;
import io.matriarch.admin.load.EnsembleLoad;
import io.matriarch.admin.load.LoadQuery;
import io.matriarch.admin.report.Outcome;
import io.matriarch.cli.option.TimeSpan;
import io.matriarch.cli.terminal.ColorOption;
import io.matriarch.server.internal.load.Usage.Measure;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch ensemble top}: shows the busiest clients and paths across all servers. */
@Command(
        name = "top",
        mixinStandardHelpOptions = true,
        description = {
            "Show the busiest clients, hosts and paths across all servers, by requests, bytes, watch events or watches.%n",
            "Clients and hosts are counted exactly. Paths are estimated from samples on a busy server. /a/** stands for"
                    + " all descendants of /a. ZooKeeper servers cannot be measured.%n",
            "Permission: the certificate of an administrator or a monitor. For other callers, each server's"
                    + " 4lw.commands.whitelist must include 'busy'.%n",
            "Exit code: 0 if all servers were measured, 2 if a server was not measured or has withheld clients or paths."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch ensemble top --servers zk1:2181",
            "  matriarch ensemble top --servers zk1:2181 --sort bytes --follow",
        })
public final class TopCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 300;
    private static final String CLEAR_SCREEN = "\u001b[H\u001b[2J";

    @Spec
    private CommandSpec spec;

    @Mixin
    private EnsembleAddressOptions ensemble = EnsembleAddressOptions.withLocalDefault();

    @Mixin
    private ColorOption colors = new ColorOption();

    @Option(
            names = "--sort",
            paramLabel = "requests|bytes|events|watches",
            description = "The sort order (default: requests).")
    private String sort = "requests";

    @Option(names = "--limit", paramLabel = "N", description = "Rows per table, at most 50 (default: 10).")
    private int limit = 10;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            converter = TimeSpan.class,
            description = "How long to measure, from 1s to 5m, rounded down to seconds (default: 2s).")
    private long durationMillis = 2000;

    @Option(names = "--follow", description = "Repeat until interrupted.")
    private boolean isFollowing;

    @Option(names = "--json", description = "Print one JSON object per measurement.")
    private boolean isJson;

    @Override
    public Integer call() throws InterruptedException {
        Measure measure = validMeasure();
        int seconds = validSeconds();
        if (limit < 1 || limit > EnsembleLoad.MAX_ROWS) {
            throw invalid("--limit must be between 1 and " + EnsembleLoad.MAX_ROWS + ", not " + limit);
        }
        Network network = ensemble.network();
        EnsembleDiscovery discovery;
        try {
            discovery = new EnsembleDiscovery(network, ensemble.addresses());
        } catch (CannotVerifyException e) {
            spec.commandLine().getErr().println(e.getMessage());
            return Outcome.UNKNOWN.exitCode();
        }
        if (durationMillis > 5000) {
            spec.commandLine().getErr().println("Measuring for " + seconds + " s.");
            spec.commandLine().getErr().flush();
        }
        LoadQuery query = new LoadQuery(network);
        PrintWriter out = spec.commandLine().getOut();
        while (true) {
            EnsembleLoad load = query.measure(discovery.report(), seconds);
            print(out, load, measure);
            // checkError flushes, and reports a closed pipe.
            if (out.checkError() || !isFollowing || load.servers().isEmpty()) {
                return load.outcome().exitCode();
            }
        }
    }

    private void print(PrintWriter out, EnsembleLoad load, Measure measure) {
        if (isJson) {
            out.println(
                    load.json(measure, limit).put(Outcome.FIELD, load.outcome().id()));
            return;
        }
        if (isFollowing && colors.isEnabled()) {
            out.print(CLEAR_SCREEN);
        }
        TopText.print(out, load, measure, limit);
    }

    private Measure validMeasure() {
        try {
            return EnsembleLoad.measure(sort);
        } catch (IllegalArgumentException e) {
            throw invalid("--sort: " + e.getMessage());
        }
    }

    private int validSeconds() {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(durationMillis);
        if (seconds < 1 || seconds > MAX_SECONDS) {
            throw invalid("--duration must be between 1s and 5m, not " + durationMillis + "ms");
        }
        return (int) seconds;
    }

    private ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
