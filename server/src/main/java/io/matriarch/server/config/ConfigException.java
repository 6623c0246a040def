package io.matriarch.server.config;

import io.matriarch.server.config.Problem.Kind;
import java.util.List;

/** Thrown when a configuration is invalid. {@link #problems} lists every error found, and the message the first 20. */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private static final int EXIT_INVALID = 2;
    private static final int EXIT_DATA_DIRECTORY = 3;

    private final List<String> problems;
    private final int exitCode;

    ConfigException(String what, List<Problem> errors) {
        super(textOf(what, Problem.texts(errors)));
        this.problems = Problem.texts(errors);
        this.exitCode = exitCodeOf(errors);
    }

    /** Returns 0 if there are no errors. */
    static int exitCodeOf(List<Problem> errors) {
        if (errors.isEmpty()) {
            return 0;
        }
        return errors.stream().allMatch(error -> error.kind() == Kind.DIRECTORY) ? EXIT_DATA_DIRECTORY : EXIT_INVALID;
    }

    /** Returns one line per error, with the file, line, key, value and what is allowed. The list is never empty. */
    public List<String> problems() {
        return problems;
    }

    /** Returns the exit code for the process (SURFACE-1.1). */
    public int exitCode() {
        return exitCode;
    }

    private static String textOf(String what, List<String> problems) {
        StringBuilder text = new StringBuilder(what)
                .append(" is invalid, ")
                .append(problems.size() == 1 ? "1 problem:" : problems.size() + " problems:");
        for (String problem : Excerpt.ofMessages(problems)) {
            text.append(System.lineSeparator()).append("  ").append(problem);
        }
        return text.toString();
    }
}
