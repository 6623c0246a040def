package io.matriarch.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Splits a line into words by the rules under "Quoting" in {@link ShellHelp}. Quotation marks and backslashes are also common in data, so they
 * are removed only where they serve as quoting.
 */
final class LineTokenizer {
    private final String line;
    private final Consumer<String> warnings;
    private int at;

    private LineTokenizer(String line, Consumer<String> warnings) {
        this.line = line;
        this.warnings = warnings;
    }

    /** Splits {@code line}. Reports each word that loses characters that may be data to {@code warnings}. */
    static List<String> of(String line, Consumer<String> warnings) throws ShellException {
        // Undecodable bytes from a script or a terminal arrive as this character.
        int replaced = line.indexOf(0xfffd);
        if (replaced >= 0) {
            throw ShellException.usage("invalid UTF-8 or the replacement character U+FFFD at column " + (replaced + 1)
                    + "; convert the input to UTF-8, or pass the data as base64 with set -b");
        }
        return new LineTokenizer(line, warnings).split();
    }

    private List<String> split() throws ShellException {
        List<String> words = new ArrayList<>();
        while (at < line.length()) {
            int start = at;
            if (isSeparator(line.charAt(at))) {
                at++;
            } else {
                words.add(skipJson() ? line.substring(start, at) : word());
            }
        }
        return words;
    }

    /** Advances past the next word if it is enclosed in balanced braces or brackets. */
    private boolean skipJson() {
        if ("{[".indexOf(line.charAt(at)) < 0) {
            return false;
        }
        int end = at;
        int depth = 0;
        boolean isInString = false;
        do {
            char c = line.charAt(end++);
            if (c == '\\') {
                if (!isInString) {
                    // The user has escaped the value, as in {\"a\":1}.
                    return false;
                }
                end++;
            } else if (c == '"') {
                isInString = !isInString;
            } else if (!isInString && (c == '{' || c == '[')) {
                depth++;
            } else if (!isInString && (c == '}' || c == ']')) {
                depth--;
            }
        } while (depth > 0 && end < line.length());
        if (depth > 0 || !isWordEnd(end)) {
            return false;
        }
        at = end;
        return true;
    }

    private String word() throws ShellException {
        int start = at;
        StringBuilder unquoted = new StringBuilder();
        boolean hasQuotes = false;
        boolean isAmbiguous = false;
        boolean hasBareText = false;
        boolean hasBareBackslash = false;
        while (!isWordEnd(at)) {
            char c = line.charAt(at++);
            if (c == '"' || c == '\'') {
                hasQuotes = true;
                isAmbiguous |= quoted(c, unquoted);
                isAmbiguous |= line.startsWith("'", at) || line.startsWith("\"", at);
            } else if (c == '\\' && at == line.length()) {
                throw ShellException.usage("the line ends with a backslash; use \\\\ for a literal backslash");
            } else if (c == '\\' && isEscapable()) {
                unquoted.append(line.charAt(at++));
            } else {
                hasBareText = true;
                hasBareBackslash |= c == '\\';
                unquoted.append(c);
            }
        }
        boolean isMixed = hasBareBackslash || (hasQuotes && hasBareText);
        String typed = line.substring(start, at);
        if (isMixed && typed.chars().noneMatch(LineTokenizer::isSeparator)) {
            return typed;
        }
        if (isMixed || isAmbiguous) {
            // The argument may be a password, so the warning does not repeat it.
            warnings.accept("removed the quoting inside the argument at column " + (start + 1)
                    + "; to keep every character, put the whole argument in single quotes and write each ' as '\\''");
        }
        return unquoted.toString();
    }

    /** Appends a quoted part. Returns whether it has both an escaped and a literal backslash, so that both may be data. */
    private boolean quoted(char quote, StringBuilder word) throws ShellException {
        int column = at;
        boolean hasEscapedBackslash = false;
        boolean hasLiteralBackslash = false;
        while (at < line.length()) {
            char c = line.charAt(at++);
            if (c == quote) {
                return hasEscapedBackslash && hasLiteralBackslash;
            }
            if (c == '\\' && quote == '"' && isEscapable()) {
                c = line.charAt(at++);
                hasEscapedBackslash |= c == '\\';
            } else {
                hasLiteralBackslash |= c == '\\';
            }
            word.append(c);
        }
        throw ShellException.usage("the quotation mark " + quote + " at column " + column + " is never closed");
    }

    private boolean isEscapable() {
        return at < line.length() && (isSeparator(line.charAt(at)) || "\"'\\".indexOf(line.charAt(at)) >= 0);
    }

    private boolean isWordEnd(int index) {
        return index == line.length() || isSeparator(line.charAt(index));
    }

    /** Other Unicode spaces are data. */
    private static boolean isSeparator(int c) {
        return c == ' ' || c == '\t' || c == '\r' || c == '\n';
    }
}
