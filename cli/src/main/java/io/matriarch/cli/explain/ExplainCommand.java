package io.matriarch.cli.explain;

import io.matriarch.admin.connection.Network;
import io.matriarch.admin.journal.Election;
import io.matriarch.admin.journal.ElectionText;
import io.matriarch.admin.journal.Elections;
import io.matriarch.admin.journal.ExplainJson;
import io.matriarch.admin.journal.Journal;
import io.matriarch.admin.journal.JournalCollector;
import io.matriarch.admin.journal.Timeline;
import io.matriarch.admin.journal.WhyLeads;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.WordWrap;
import io.matriarch.backup.history.SessionExplanation;
import io.matriarch.backup.history.SessionLookup;
import io.matriarch.cli.contact.ServersOption;
import io.matriarch.cli.option.SessionIdParser;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.internal.log.LogText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch explain}: prints the most recent elections, or the history of one session. */
@Command(
        name = "explain",
        mixinStandardHelpOptions = true,
        description = {
            "Explain why the leader was elected, or what happened to a session.%n",
            "Each Matriarch server records its elections in a journal that survives restarts. This command merges all"
                    + " reachable journals into one timeline. ZooKeeper servers keep no journal, but their votes"
                    + " appear in the journals of Matriarch servers.%n",
            "For a session, it shows the client, when and why the session ended, and its ephemeral znodes and leaderships."
                    + " It queries the servers' admin ports, or reads --data-dir.%n",
            "Exit code: 0 on success, 1 if the election or session is not found, 2 if that is unknown because a"
                    + " source could not be read."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch explain --servers zk1:2181,zk2:2181,zk3:2181",
            "  matriarch explain --servers zk1:2181,zk2:2181 --last 5 --json",
            "  matriarch explain --data-dir /var/lib/zookeeper --svg election.svg",
            "  matriarch explain --session 0x100a3c5e2f40001 --servers zk1:2181",
            "%nA vote is shown as (epoch, zxid, server id). The time at which a killed leader died is"
                    + " unknown, so an outage has two durations: one from its detection, and an upper bound from the"
                    + " last contact.",
            "%nThe phase 'noticing' lasts from that contact until the first server starts an election. It"
                    + " is called 'starting' if there was no leader. 'gathering' ends when a quorum is looking,"
                    + " 'voting' when a server decides to lead, 'discovery' when a quorum has accepted the epoch,"
                    + " 'synchronization' when a quorum has the leader's history on disk, and 'first write' when a"
                    + " client's write is committed.",
            "%nSessions are read from the transaction log, so purging removes old ones. The admin ports"
                    + " hide what you may not read. The client is recorded only for sessions that wrote. Each server"
                    + " remembers its last 3,000 disconnects and expiries until it restarts; search its log for"
                    + " older ones.",
            "%nA leadership is an ephemeral sequential znode that is first among its siblings. A fixed"
                    + " name, such as Kafka's /controller, is listed only as a znode. In JSON, a session's state is"
                    + " alive, closed, expired, absent or unknown.",
        })
public final class ExplainCommand implements Callable<Integer> {
    private static final int MAX_ELECTIONS = 10_000;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ServersOption servers = ServersOption.orLocal();

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            converter = SessionIdParser.class,
            description = "The same as --session.")
    private @Nullable Long argument;

    @Option(
            names = "--session",
            paramLabel = "ID",
            converter = SessionIdParser.class,
            description = "Explain this session instead of an election.")
    private @Nullable Long session;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            split = ",",
            description =
                    "Read the dataDir of a running or stopped server. For a session, also its zoo.cfg or a backup."
                            + " Can be repeated.")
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

    @Option(names = "--votes", description = "List every vote that was cast or received, instead of the events.")
    private boolean listsVotes;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--svg",
            paramLabel = "FILE",
            description = "Also write a timeline of the last election to this SVG file.")
    private @Nullable Path svg;

    private final ExplainJson json = new ExplainJson();

    /** The notes for standard error, which follow the answer. */
    private final List<String> notes = new ArrayList<>();

    @Override
    public Integer call() {
        if (!dataDirs.isEmpty()) {
            servers.connection().worksOnFiles(List.of());
        }
        if (session != null && argument != null) {
            throw new ParameterException(
                    spec.commandLine(), "Give the session either as an argument or with --session.");
        }
        Long id = session == null ? argument : session;
        Outcome outcome = id == null ? explainElections() : explainSession(id);
        spec.commandLine().getOut().flush();
        notes.forEach(note -> spec.commandLine().getErr().println("note: " + note));
        return outcome.exitCode();
    }

    private Outcome explainSession(long id) {
        for (String option : List.of("--last", "--epoch", "--list", "--votes", "--svg")) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                throw new ParameterException(
                        spec.commandLine(), option + " applies to elections: omit it, or the session.");
            }
        }
        if (id == 0) {
            throw new ParameterException(
                    spec.commandLine(), "0x0 is not a session: a client logs that ID until it has connected.");
        }
        Network network = servers.network(null);
        List<String> skipped = new ArrayList<>();
        SessionLookup lookup = new SessionLookup(id, network.access(), skipped::add);
        dataDirs.forEach(lookup::read);
        lookup.query(network, servers.named(), servers.connection().adminUrls());
        skipped.forEach(text -> note("", LogText.escape(text)));
        SessionLookup.Result result = lookup.result();
        if (result == null) {
            return conclude(
                    Outcome.UNKNOWN,
                    "",
                    "no transaction log could be searched. On a server's host, use --data-dir with its dataDir or zoo.cfg.");
        }
        SessionExplanation explanation = new SessionExplanation(result);
        // A server with a quorum has all transactions. Otherwise, a skipped source may have the session.
        boolean isUnknown = explanation.state() == SessionHistory.State.UNKNOWN
                || (!explanation.isFound() && !result.isCurrent() && !skipped.isEmpty());
        Outcome outcome = isUnknown ? Outcome.UNKNOWN : Outcome.of(explanation.isFound());
        (isJson ? List.of(SessionJson.of(result, outcome)) : new SessionText(result).lines(Columns.ofTerminal()))
                .forEach(spec.commandLine().getOut()::println);
        return outcome;
    }

    private Outcome explainElections() {
        if (last < 1 || last > MAX_ELECTIONS) {
            throw new ParameterException(
                    spec.commandLine(), "Invalid --last " + last + ": expected 1 to " + MAX_ELECTIONS + ".");
        }
        Network network = servers.network(null);
        JournalCollector collector = new JournalCollector(this::note);
        List<Journal> journals = collector.collect(network, servers.named(), dataDirs);
        if (journals.isEmpty()) {
            return conclude(Outcome.UNKNOWN, "", "no journal could be read");
        }
        List<Election> elections = Elections.in(journals).stream()
                .filter(election -> epoch == null || epoch.equals(election.epoch()))
                .toList();
        journals.forEach(journal -> journal.notes().forEach(note -> note(journal.source(), note)));
        if (elections.isEmpty()) {
            String none = epoch == null ? "contain no election" : "contain no election for epoch " + epoch;
            return collector.isComplete(journals, network, servers.named())
                    ? conclude(Outcome.NOT_DONE, "journals", none)
                    : conclude(Outcome.UNKNOWN, "journals", "that could be read " + none + ", but the others may");
        }
        List<Election> shown =
                isList ? elections : elections.subList(Math.max(0, elections.size() - last), elections.size());
        Outcome outcome = Outcome.DONE.andChange(draw(elections.getLast()));
        print(shown, outcome);
        return outcome;
    }

    private void print(List<Election> shown, Outcome outcome) {
        PrintWriter out = spec.commandLine().getOut();
        String separator = "";
        for (Election election : shown) {
            if (isJson) {
                out.println(json.of(election, outcome));
            } else if (isList) {
                out.println(ElectionText.title(election));
            } else {
                out.print(separator);
                int width = Columns.ofTerminal();
                WhyLeads.of(election).ifPresent(why -> out.println(String.join("\n", WordWrap.of(why, width)) + "\n"));
                (listsVotes ? ElectionText.withVotes(election, width) : ElectionText.of(election, width))
                        .forEach(out::println);
                separator = "\n";
            }
        }
        out.flush();
    }

    private Outcome draw(Election election) {
        Path file = svg;
        if (file == null) {
            return Outcome.DONE;
        }
        try {
            Files.writeString(file, Timeline.of(election), StandardCharsets.UTF_8);
            return Outcome.DONE;
        } catch (IOException e) {
            note(file.toString(), "cannot be written: " + e);
            return Outcome.NOT_DONE;
        }
    }

    /** Ends a run that has nothing to show. */
    private Outcome conclude(Outcome outcome, String source, String text) {
        if (isJson) {
            spec.commandLine().getOut().println(json.note(source, text, outcome));
        } else {
            note(source, text);
        }
        return outcome;
    }

    private void note(String source, String text) {
        if (isJson) {
            spec.commandLine().getOut().println(json.note(source, text));
        } else {
            notes.add((source + " " + text).strip());
        }
    }
}
