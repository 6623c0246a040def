package io.matriarch.cli.shell;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.cli.terminal.Wrapping;
import io.matriarch.server.json.Json;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the shell's output as plain text, colored text, or one JSON object per line. Thread-safe. */
final class Screen {
    /** The output format. */
    enum Style {
        PLAIN,
        COLOURED,
        JSON
    }

    private final PrintWriter out;
    private final PrintWriter err;
    private final Style style;
    private final boolean isTerminal;
    private @Nullable Consumer<String> above;

    /** Creates the output. If {@code isTerminal} is set, {@link #safe} escapes control characters. */
    Screen(PrintWriter out, PrintWriter err, Style style, boolean isTerminal) {
        this.isTerminal = isTerminal;
        this.out = out;
        this.err = err;
        this.style = style;
    }

    boolean isJson() {
        return style == Style.JSON;
    }

    /** Sends asynchronous notifications to {@code printer}, which prints them above the prompt. Null restores normal output. */
    synchronized void printAbove(@Nullable Consumer<String> printer) {
        above = printer;
    }

    /** Prints a result: {@code fields} in JSON mode, otherwise {@code text} unless it is empty. */
    synchronized void printResult(String text, Map<String, ?> fields) {
        if (isJson() || !text.isEmpty()) {
            printLine(text, fields);
        }
    }

    /** Like {@link #printResult}, but prints empty text as an empty line. */
    synchronized void printLine(String text, Map<String, ?> fields) {
        out.println(isJson() ? json(fields) : text);
        out.flush();
    }

    /** Prints an asynchronous notification, such as a watch event. */
    synchronized void printNotification(String text, Map<String, ?> fields) {
        Consumer<String> printer = above;
        if (isJson()) {
            printResult("", fields);
        } else if (printer != null) {
            printer.accept(ink(AnsiStyle.SERVER_B, text));
        } else {
            printResult(ink(AnsiStyle.SERVER_B, text), fields);
        }
    }

    /** Prints a note to standard error, except in JSON mode. */
    synchronized void remark(String text) {
        if (!isJson()) {
            err.println(ink(AnsiStyle.FAINT, text));
            err.flush();
        }
    }

    /** Returns a progress line on standard error, which is silent in JSON mode. */
    Progress progress() {
        return new ProgressLine(isJson() ? new PrintWriter(Writer.nullWriter()) : err, style == Style.COLOURED);
    }

    /** Prints a warning to standard error, also in JSON mode. */
    synchronized void warn(String text) {
        err.println(isJson() ? json(Map.of("warning", text)) : Wrapping.atTerminal("Warning: " + text));
        err.flush();
    }

    /** Prints an error to standard error. */
    void failed(String kind, String text) {
        failed(kind, null, text);
    }

    /** Like {@link #failed(String, String)}, for a command that may report an outcome. */
    synchronized void failed(String kind, @Nullable Outcome outcome, String text) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("error", kind);
        fields.put("message", text);
        if (outcome != null) {
            fields.put(Outcome.FIELD, outcome.id());
        }
        err.println(isJson() ? json(fields) : ink(AnsiStyle.BAD, Wrapping.atTerminal(text)));
        err.flush();
    }

    /** Colors {@code text} if colors are enabled. */
    String ink(AnsiStyle ink, String text) {
        return style == Style.COLOURED ? ink.on(text) : text;
    }

    /** Escapes control characters in untrusted text if the output is a terminal. */
    String safe(String stored) {
        if (!isTerminal || stored.chars().noneMatch(Screen::isControl)) {
            return stored;
        }
        StringBuilder safe = new StringBuilder();
        stored.codePoints().forEach(c -> {
            if (isControl(c)) {
                safe.append(String.format("\\x%02x", c));
            } else {
                safe.appendCodePoint(c);
            }
        });
        return safe.toString();
    }

    private static boolean isControl(int c) {
        return Character.isISOControl(c) && c != '\n' && c != '\t';
    }

    private String json(Map<String, ?> fields) {
        return Json.MAPPER.writeValueAsString(fields);
    }
}
