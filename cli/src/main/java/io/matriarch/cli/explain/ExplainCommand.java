package io.matriarch.cli.explain;

import io.matriarch.admin.journal.Election;
import io.matriarch.admin.journal.ElectionText;
import io.matriarch.admin.journal.Elections;
import io.matriarch.admin.journal.ExplainJson;
import io.matriarch.admin.journal.Journal;
import io.matriarch.admin.journal.JournalCollector;
import io.matriarch.admin.journal.Timeline;
import io.matriarch.admin.journal.WhyLeads;
import io.matriarch.admin.report.WordWrap;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.terminal.Columns;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch explain}: fetches the election journals and prints the most recent elections. */
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = {
            "Explain the last election: its trigger, every vote, why the winner was chosen and how long each phase"
                    + " took.%n",
            "Each Matriarch server records its elections in a journal that survives restarts. This command merges all"
                    + " reachable journals into one timeline. ZooKeeper servers keep no journal, but their votes"
                    + " appear in the journals of Matriarch servers.%n",
            "Exit code: 0 on success, 1 if the journals contain no election, 2 if no journal could be read."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch explain --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch explain --servers zk1:2181,zk2:2181 --last 5 --json",
            "  matriarch explain --data-dir /var/lib/zookeeper --svg election.svg",
        })
public final class ExplainCommand implements Callable<Integer> {
    private static final int MAX_ELECTIONS = 10_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ServersOption servers;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            split = ",",
            description = "Read the journal from the dataDir of a running or stopped server. Can be repeated.")
    private List<Path> dataDirs = List.of();

    @Option(
            names = "--last",
            paramLabel = "N",
            defaultValue = "1",
            description = "Show the last N elections." + " Default: 1.")
    private int last;

    @Option(names = "--epoch", paramLabel = "N", description = "Show only the election that started this epoch.")
    private @Nullable Long epoch;

    @Option(names = "--list", description = "List all elections, one per line.")
    private boolean isList;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "Also write a timeline of the last election to this SVG file.")
    private @Nullable Path svg;

    private final ExplainJson json = new ExplainJson();

    @Override
    public Integer call() {
        if (!dataDirs.isEmpty()) {
            servers.connection().worksOnFiles(List.of());
        }
        if (!servers.isGiven() && dataDirs.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--servers or --data-dir is missing, and no --context names servers");
        }
        if (last < 1 || last > MAX_ELECTIONS) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid --last " + last + ": expected 1 to " + MAX_ELECTIONS + ".");
        }
        List<Journal> journals =
                new JournalCollector(this::note).collect(servers.network(null), servers.named(), dataDirs);
        if (journals.isEmpty()) {
            return ExitCode.USAGE;
        }
        List<Election> elections = Elections.in(journals).stream()
                .filter(election -> epoch == null || epoch.equals(election.epoch()))
                .toList();
        journals.forEach(journal -> journal.notes().forEach(note -> note(journal.source(), note)));
        if (elections.isEmpty()) {
            note("journals", epoch == null ? "contain no election" : "contain no election for epoch " + epoch);
            return ExitCode.SOFTWARE;
        }
        List<Election> shown =
                isList ? elections : elections.subList(Math.max(0, elections.size() - last), elections.size());
        print(shown);
        return draw(elections.get(elections.size() - 1));
    }

    private void print(List<Election> shown) {
        PrintWriter out = spec.commandLine().getOut();
        String separator = "";
        for (Election election : shown) {
            if (isJson) {
                out.println(json.of(election));
            } else if (isList) {
                out.println(ElectionText.title(election));
            } else {
                out.print(separator);
                WhyLeads.of(election)
                        .ifPresent(why -> WordWrap.of(why, Columns.ofTerminal()).forEach(out::println));
                ElectionText.of(election, Columns.ofTerminal()).forEach(out::println);
                separator = "\n";
            }
        }
        out.flush();
    }

    private int draw(Election election) {
        Path file = svg;
        if (file == null) {
            return ExitCode.OK;
        }
        try {
            Files.writeString(file, Timeline.of(election), StandardCharsets.UTF_8);
            return ExitCode.OK;
        } catch (IOException e) {
            note(file.toString(), "cannot be written: " + e);
            return ExitCode.USAGE;
        }
    }

    private void note(String source, String text) {
        if (isJson) {
            spec.commandLine().getOut().println(json.note(source, text));
        } else {
            spec.commandLine().getErr().println("note: " + source + " " + text);
        }
    }
}
