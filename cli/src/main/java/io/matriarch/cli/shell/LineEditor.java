package io.matriarch.cli.shell;

import io.matriarch.storage.RealFileSystem;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import org.jline.reader.Completer;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** Reads lines from the terminal, with editing, completion and a persistent history. */
public final class LineEditor implements AutoCloseable {
    private final Terminal terminal;
    private final LineReader reader;

    /** Opens the terminal. Until it is closed, Ctrl-C outside {@link #read} interrupts the calling thread. */
    public LineEditor(Completer completer) throws IOException {
        // The query for grapheme clusters discards what the user has already typed, and a late response becomes input.
        terminal = TerminalBuilder.builder()
                .system(true)
                .dumb(true)
                .graphemeCluster(false)
                .build();
        reader = reader(terminal, completer, historyFile());
        Thread worker = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, signal -> worker.interrupt());
    }

    /** Returns whether standard input and standard output are both a terminal. */
    @SuppressWarnings("SystemConsoleNull") // Java 25 has no console for pipes
    public static boolean hasTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    /** Returns the entered text; empty after Ctrl-C, and null at the end of the input. */
    public @Nullable String read(String prompt) {
        try {
            return reader.readLine(prompt);
        } catch (UserInterruptException e) {
            return "";
        } catch (EndOfFileException e) {
            return null;
        }
    }

    void printAbove(String text) {
        reader.printAbove(text);
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }

    static LineReader reader(Terminal terminal, Completer completer, @Nullable Path history) {
        DefaultParser parser = new DefaultParser();
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .appName("matriarch")
                .terminal(terminal)
                .parser(parser)
                .completer(completer)
                // Data may contain exclamation marks and backslashes.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.CASE_INSENSITIVE, true)
                .option(LineReader.Option.HISTORY_IGNORE_SPACE, true)
                .history(new HistoryWithoutCredentials());
        if (history != null) {
            builder.variable(LineReader.HISTORY_FILE, history);
        }
        LineReader reader = builder.build();
        reader.getWidgets().put(LineReader.CALLBACK_INIT, () -> keepSignals(terminal));
        return reader;
    }

    /** JLine's raw mode disables the keys for signals, so Ctrl-Z would not suspend the shell. It enters that mode again after fg. */
    private static boolean keepSignals(Terminal terminal) {
        enableSignals(terminal);
        Terminal.SignalHandler resume = terminal.handle(Terminal.Signal.CONT, Terminal.SignalHandler.SIG_DFL);
        terminal.handle(Terminal.Signal.CONT, signal -> {
            resume.handle(signal);
            enableSignals(terminal);
        });
        return true;
    }

    private static void enableSignals(Terminal terminal) {
        Attributes attributes = terminal.getAttributes();
        attributes.setLocalFlag(Attributes.LocalFlag.ISIG, true);
        terminal.setAttributes(attributes);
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
            Path own = Files.createDirectories(directory.resolve("matriarch"));
            // Commands such as set contain znode data.
            new RealFileSystem().restrictToOwner(own.toString());
            return own.resolve("shell_history");
        } catch (IOException e) {
            return null;
        }
    }

    /** Omits {@code addauth} in any letter case, also as one of several pasted lines. */
    private static final class HistoryWithoutCredentials extends DefaultHistory {
        private static final Pattern ADD_AUTH = Pattern.compile("(?im)^\\W*addauth");

        @Override
        public void add(Instant time, String line) {
            if (!ADD_AUTH.matcher(line).find()) {
                super.add(time, line);
            }
        }
    }
}
