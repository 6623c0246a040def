package io.matriarch.cli.shell;

import io.matriarch.cli.terminal.AnsiStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** The interactive prompt in a terminal. */
final class InteractivePrompt {
    private final Shell shell;

    InteractivePrompt(Shell shell) {
        this.shell = shell;
    }

    /** Runs until the user quits. Returns the status of the last command. */
    int run() throws IOException {
        try (Terminal terminal =
                TerminalBuilder.builder().system(true).dumb(true).build()) {
            LineReader reader = reader(terminal);
            Thread worker = Thread.currentThread();
            // Ctrl-C interrupts a running command. At the prompt, the line reader handles it instead.
            terminal.handle(Terminal.Signal.INT, signal -> worker.interrupt());
            shell.screen().printAbove(reader::printAbove);
            int status = Shell.OK;
            while (!shell.isOver()) {
                try {
                    status = shell.execute(reader.readLine(prompt()));
                } catch (UserInterruptException e) {
                    // Ctrl-C discards the line.
                } catch (EndOfFileException e) {
                    break;
                }
            }
            return status;
        } finally {
            shell.screen().printAbove(null);
        }
    }

    private LineReader reader(Terminal terminal) {
        DefaultParser parser = new DefaultParser();
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .appName("matriarch")
                .terminal(terminal)
                .parser(parser)
                .completer(new Completion(shell))
                // Data may contain exclamation marks.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                // Keep credentials out of the history.
                .variable(LineReader.HISTORY_IGNORE, "addauth*:ADDAUTH*: *");
        Path history = historyFile();
        if (history != null) {
            builder.variable(LineReader.HISTORY_FILE, history);
        }
        return builder.build();
    }

    /**
     * Returns {@code $XDG_STATE_HOME/matriarch/shell_history}, by default under {@code ~/.local/state}; null if the directory cannot be
     * created.
     */
    private static @Nullable Path historyFile() {
        String state = System.getenv("XDG_STATE_HOME");
        Path directory = state == null || state.isEmpty()
                ? Path.of(System.getProperty("user.home"), ".local", "state")
                : Path.of(state);
        try {
            return Files.createDirectories(directory.resolve("matriarch")).resolve("shell_history");
        } catch (IOException e) {
            return null;
        }
    }

    private String prompt() {
        String state = shell.session().state();
        AnsiStyle ink = state.startsWith("CONNECTED") ? AnsiStyle.GOOD : AnsiStyle.SERVER_A;
        return "[zk: " + shell.session().servers() + "(" + shell.screen().ink(ink, state) + ") "
                + shell.history().size() + "] ";
    }
}
