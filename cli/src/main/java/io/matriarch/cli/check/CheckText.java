package io.matriarch.cli.check;

import io.matriarch.cli.terminal.Columns;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.DryStart;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.ServerConfig;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A {@link ServerCheck} for people: first whether a server would start, then what to look at, then everything else. */
public final class CheckText {
    private static final int MOST_COLUMNS = 80;
    /** Where meanings begin beside settings, and descriptions beside names. */
    private static final int MEANING_COLUMN = 38;

    private static final int DESCRIPTION_COLUMN = 24;

    private static final String NO_TRANSACTION = "0x0";
    private static final String INDENT = "  ";

    private final PrintWriter out;
    private final int width = Math.min(MOST_COLUMNS, Columns.ofTerminal());

    /** Prints to {@code out}. */
    public CheckText(PrintWriter out) {
        this.out = out;
    }

    /** Everything. */
    public void print(ServerCheck check) {
        headline(check);
        findings(check);
        table("In effect:", check.settings(Effect.USED));
        table("Defaults:", check.config().defaults());
        places(check);
        out.flush();
    }

    private void headline(ServerCheck check) {
        Path file = check.config().file();
        int exitCode = check.exitCode();
        if (exitCode != 0) {
            wrapped("", "The server would not start with " + file + ". It would exit with code " + exitCode + ".");
            return;
        }
        ServerConfig config = check.config().config().orElseThrow();
        String who = config.isStandalone()
                ? "a standalone server"
                : "server " + config.self() + " of an ensemble of "
                        + config.members().size();
        wrapped("", "The server would start with " + file + ": " + who + ".");
    }

    private void findings(ServerCheck check) {
        DryStart start = check.start();
        String refusal = start == null ? null : start.refusal();
        List<ConfigLine> refused = check.settings(Effect.REFUSED);
        if (!refused.isEmpty() || !check.config().problems().isEmpty() || refusal != null) {
            title("Errors:");
            refused.forEach(this::finding);
            check.config().problems().forEach(this::sentence);
            if (refusal != null) {
                sentence(refusal);
            }
        }
        List<ConfigLine> doubtful = check.settings(Effect.DOUBTFUL);
        List<String> notices = start == null ? List.of() : start.notices();
        if (!doubtful.isEmpty() || !check.config().warnings().isEmpty() || !notices.isEmpty()) {
            title("Warnings:");
            doubtful.forEach(this::finding);
            check.config().warnings().forEach(this::sentence);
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
        title("Data:");
        beside("snapshots", versioned(config.dataDir()));
        beside("transaction logs", versioned(config.dataLogDir()));
        DryStart.Database database =
                check.start() == null ? null : check.start().database();
        if (database != null) {
            beside("database", sizeOf(database));
        }
    }

    /** A database in words. */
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

    /** A heading, with an empty line before. */
    public void title(String title) {
        out.println();
        out.println(title);
    }

    /** A setting, and below it what it comes to. */
    public void finding(ConfigLine line) {
        wrapped(INDENT, settingOf(line));
        wrapped(INDENT.repeat(3), line.meaning());
    }

    /** A sentence of its own below a heading. */
    public void sentence(String text) {
        List<String> lines = Wrapping.of(text, width - 2 * INDENT.length());
        for (int i = 0; i < lines.size(); i++) {
            out.println(INDENT.repeat(i == 0 ? 1 : 2) + lines.get(i));
        }
    }

    /** {@code head} and, in a column of their own, some words about it. */
    public void beside(String head, String text) {
        beside(head, text, DESCRIPTION_COLUMN);
    }

    /** The words go below a head that is too long, or if one of them is. */
    private void beside(String head, String text, int column) {
        int longestWord =
                Stream.of(text.split(" ")).mapToInt(String::length).max().orElse(0);
        if (INDENT.length() + head.length() < column && column + longestWord <= width) {
            String before = INDENT + head + " ".repeat(column - INDENT.length() - head.length());
            Wrapping.behind(before, text, width).forEach(out::println);
        } else {
            out.println(INDENT + head);
            wrapped(INDENT.repeat(3), text);
        }
    }

    /** {@code text} in as many lines as it takes, each behind {@code indent}. */
    public void wrapped(String indent, String text) {
        Wrapping.of(text, width - indent.length()).forEach(line -> out.println(indent + line));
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
