package io.matriarch.cli.check;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.WordWrap;
import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.ShellLines;
import io.matriarch.provision.check.ClientLoad;
import io.matriarch.provision.check.LimitResult.Status;
import io.matriarch.provision.check.ServerCheck;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.ServerConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints a {@link ServerCheck} as text: first whether the server would start, then errors and warnings, then the other settings. */
public final class CheckText {
    private static final int COMMAND_COLUMNS = 74;
    private static final int MOST_COLUMNS = 80;
    /** The column in which the explanation of a setting starts. The next constant is the same for ports and directories. */
    private static final int MEANING_COLUMN = 38;

    private static final int DESCRIPTION_COLUMN = 24;

    private static final String NO_TRANSACTION = "0x0";
    private static final String INDENT = "  ";

    private final PrintWriter out;
    private final int width = Math.min(MOST_COLUMNS, Columns.ofTerminal());

    /** Creates a printer that writes to {@code out}. */
    public CheckText(PrintWriter out) {
        this.out = out;
    }

    /** Prints the verdict, whatever needs attention, and the ports and data. */
    public void printSummary(ServerCheck check) {
        headline(check);
        findings(check);
        places(check);
        title("Add --full to list the effect of each setting and the result for each limit.");
        result(check.outcome());
    }

    /** Prints the full report. */
    public void print(ServerCheck check) {
        headline(check);
        findings(check);
        table("In effect:", check.settings(Effect.USED));
        table("Defaults:", check.config().defaults());
        places(check);
        limits(check);
        out.println();
        result(check.outcome());
    }

    /** Prints the last line of a report. */
    public void result(Outcome outcome) {
        out.println(
                switch (outcome) {
                    case DONE -> "The check passed.";
                    case NOT_DONE, PARTLY_DONE -> "The check failed.";
                    case UNKNOWN -> "The result is unknown, because a check could not be made.";
                });
        out.flush();
    }

    /** Prints the checks that could not be made, if there are any. */
    public void unchecked(List<String> reasons) {
        if (!reasons.isEmpty()) {
            title("Not checked:");
            reasons.forEach(this::sentence);
        }
    }

    private void headline(ServerCheck check) {
        Path file = check.config().file();
        int exitCode = check.startExitCode();
        if (exitCode != 0) {
            wrapped("", "The server would not start with " + file + ". It would exit with code " + exitCode + ".");
            return;
        }
        ServerConfig config = check.config().config().orElseThrow();
        String who = config.isStandalone()
                ? "a standalone server"
                : "server " + config.self() + " of an ensemble of "
                        + config.members().size();
        String verdict =
                check.outcome() == Outcome.UNKNOWN ? "The check is incomplete for " : "The server would start with ";
        wrapped("", verdict + file + ": " + who + ".");
        if (!check.rejectedCertificates().isEmpty()) {
            wrapped("", "A certificate would keep a server out of the ensemble. See the errors.");
        } else if (!check.findings(Status.EXCEEDED).isEmpty()) {
            wrapped("", "It would reject work that ZooKeeper accepts. See the warnings.");
        }
    }

    private void findings(ServerCheck check) {
        DryStart start = check.start();

        List<ConfigLine> refused = check.settings(Effect.REFUSED);
        if (!check.obstacles().isEmpty()) {
            title("Errors:");
            refused.forEach(this::finding);
            check.config().problems().forEach(this::sentence);
            check.startErrors().forEach(this::sentence);
            check.rejectedCertificates().forEach(this::sentence);
        }
        unchecked(check.unchecked());
        List<ConfigLine> doubtful = check.settings(Effect.DOUBTFUL);
        List<String> notices = start == null ? List.of() : start.notices();
        if (!doubtful.isEmpty() || !check.warnings().isEmpty() || !notices.isEmpty()) {
            title("Warnings:");
            doubtful.forEach(this::finding);
            check.warnings().forEach(this::sentence);
            notices.forEach(notice -> sentence("at startup the server will log: " + notice));
        }
        List<ConfigLine> ignored = check.settings(Effect.IGNORED);
        if (!ignored.isEmpty()) {
            title("Ignored settings:");
            ignored.forEach(this::finding);
        }
    }

    private void places(ServerCheck check) {
        ServerConfig config = check.config().config().orElse(null);
        if (config == null) {
            return;
        }
        title("Ports:");
        check.ports().forEach(port -> beside(port.address(), port.purpose()));
        check.narrowedPorts().forEach(this::sentence);
        title("Data:");
        beside("snapshots", versioned(config.dataDir()));
        beside("transaction logs", versioned(config.dataLogDir()));
        DryStart.Database database =
                check.start() == null ? null : check.start().database();
        if (database != null) {
            beside("database", sizeOf(database));
        }
    }

    /** Prints the result for every restriction. The caller has printed the details of the problems. */
    public void limits(ServerCheck check) {
        title("Limits that ZooKeeper lacks (docs/reference/compatibility.md#limits-and-refusals):");
        beside("server heap", check.heap().toString());
        for (Status status : Status.values()) {
            List<String> ids = new ArrayList<>();
            check.limits().forEach((restriction, result) -> {
                if (result.status() != status) {
                    return;
                }
                if (result.details().isEmpty() || (status != Status.PASSED && status != Status.UNKNOWN)) {
                    ids.add(restriction.id());
                } else if (result.details().get(0).startsWith("run matriarch ")) {
                    // A wrapped command could not be pasted into a shell.
                    beside(restriction.id(), CheckJson.nameOf(status) + "; run");
                    ShellLines.of(result.details().get(0).substring("run ".length()), COMMAND_COLUMNS)
                            .forEach(line -> out.println("      " + line));
                    result.details().stream().skip(1).forEach(meaning -> beside("", meaning));
                } else {
                    beside(restriction.id(), CheckJson.nameOf(status) + "; " + String.join("; ", result.details()));
                }
            });
            if (!ids.isEmpty()) {
                beside(status == Status.UNKNOWN ? "not tested" : CheckJson.nameOf(status), String.join(", ", ids));
            }
        }
        if (check.start() != null && check.load().equals(ClientLoad.UNKNOWN)) {
            sentence("Add --servers to measure the connections and watches of running servers.");
        }
    }

    /** Describes a database in one line: its size, last zxid and snapshot. */
    public static String sizeOf(DryStart.Database database) {
        if (database.last().equals(NO_TRANSACTION)) {
            return "empty: no transactions yet";
        }
        return database.isTrusted()
                ? database.znodes() + " znodes, last zxid " + database.last() + ": snapshot " + database.snapshot()
                        + " and " + database.replayed() + " transactions after it"
                : "none yet; the leader will send it";
    }

    private static String versioned(Path directory) {
        return directory.toAbsolutePath().normalize().resolve("version-2").toString();
    }

    // --- lines -------------------------------------------------------------------------------------------------------

    private void table(String title, List<ConfigLine> lines) {
        if (!lines.isEmpty()) {
            title(title);
            lines.forEach(line -> beside(settingOf(line), line.meaning(), MEANING_COLUMN));
        }
    }

    /** Prints a blank line and a heading. */
    public void title(String title) {
        out.println();
        out.println(title);
    }

    /** Prints a setting, with its explanation on the following lines. */
    public void finding(ConfigLine line) {
        wrapped(INDENT, settingOf(line));
        wrapped(INDENT.repeat(3), line.meaning());
    }

    /** Prints an indented, wrapped sentence under a heading. */
    public void sentence(String text) {
        List<String> lines = WordWrap.of(text, width - 2 * INDENT.length());
        for (int i = 0; i < lines.size(); i++) {
            out.println(INDENT.repeat(i == 0 ? 1 : 2) + lines.get(i));
        }
    }

    /** Prints {@code head} and {@code text} in two columns. */
    public void beside(String head, String text) {
        beside(head, text, DESCRIPTION_COLUMN);
    }

    /** Prints the text below the head if the head or a word of the text does not fit its column. */
    private void beside(String head, String text, int column) {
        int longestWord =
                Stream.of(text.split(" ")).mapToInt(String::length).max().orElse(0);
        if (INDENT.length() + head.length() < column && column + longestWord <= width) {
            String before = INDENT + head + " ".repeat(column - INDENT.length() - head.length());
            WordWrap.withPrefix(before, text, width).forEach(out::println);
        } else {
            out.println(INDENT + head);
            wrapped(INDENT.repeat(3), text);
        }
    }

    /** Prints {@code text} wrapped to the terminal width, with {@code indent} before each line. */
    public void wrapped(String indent, String text) {
        WordWrap.of(text, width - indent.length()).forEach(line -> out.println(indent + line));
    }

    private static String settingOf(ConfigLine line) {
        if (line.effect() == Effect.DEFAULT) {
            return line.key();
        }
        String file = line.file();
        String place = file == null ? "-D" : Path.of(file).getFileName() + ":" + line.number() + " ";
        return place + line.key() + "=" + line.value();
    }
}
