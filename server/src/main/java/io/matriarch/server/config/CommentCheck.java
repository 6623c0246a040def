package io.matriarch.server.config;

import java.io.File;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rule for a {@link TrailingComment} to every line and JVM option, so that no parser has to. The value keeps its comment, as
 * in ZooKeeper. If the value is invalid, the comment replaces the parser's error. If the comment weakens a protection, it is an error too.
 * Any other comment causes a warning.
 */
final class CommentCheck {
    private static final String POSSIBLE = "if the value ends with a comment, put the comment on a separate line";

    /** The entries of the whitelist that disclose data or reset statistics. */
    private static final Set<String> SENSITIVE_WORDS =
            Set.of("*", "conf", "cons", "crst", "dirs", "dump", "envi", "srst", "stat", "stmk", "wchc", "wchp", "wchs");

    private final Settings settings;
    /** The values that have or may have a comment. */
    private final List<Settings.Given> commented;

    CommentCheck(Settings settings) {
        this.settings = settings;
        this.commented = settings.given().stream()
                .filter(given -> hasComment(given) || mayHaveComment(given))
                .toList();
    }

    /** Returns the error with its real cause, if it is about a value that has a comment. */
    String explain(String problem) {
        for (Settings.Given given : commented) {
            if (problem.startsWith(given.subject())) {
                return hasComment(given) ? given.subject() + TrailingComment.ADVICE : problem + "; " + POSSIBLE;
            }
        }
        // A refusal shows no warnings, so an error that follows from another setting must name that setting's comment.
        for (Settings.Given given : commented) {
            if (problem.contains(" " + given.key() + "=") && hasComment(given)) {
                return problem + "; " + given.name() + " " + TrailingComment.ADVICE;
            }
        }
        return problem;
    }

    /** Reports the comments that have caused no error. Runs after all values are parsed. */
    void check() {
        for (Settings.Given given : settings.given()) {
            if (given.key().endsWith(".passwordPath")) {
                PasswordFileCheck.check(settings, given);
            }
            boolean isCertain = hasComment(given);
            if ((!isCertain && !mayHaveComment(given)) || indexOf(given, settings.problems()) >= 0) {
                continue;
            }
            int warned = indexOf(given, settings.warnings());
            if (isCertain && weakens(ConfigKeys.find(given.key()), given.value())) {
                settings.problems().add(given.subject() + TrailingComment.ADVICE);
            } else if (isCertain) {
                // The cause comes before its consequences.
                int at = warned < 0 ? settings.warnings().size() : warned;
                settings.warnings().add(at, given.subject() + TrailingComment.ADVICE);
            } else if (warned >= 0) {
                settings.warnings().add(warned + 1, given.subject() + POSSIBLE);
            }
        }
    }

    /** A value that names an existing file is meant literally. */
    private static boolean hasComment(Settings.Given given) {
        return TrailingComment.isIn(given.value()) && !new File(given.value()).exists();
    }

    private static boolean mayHaveComment(Settings.Given given) {
        return TrailingComment.mayBeIn(given.value())
                && Secrets.shown(given.key(), given.value()).equals(given.value())
                && !new File(given.value()).exists();
    }

    private static int indexOf(Settings.Given given, List<String> messages) {
        String subject = given.subject();
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).startsWith(subject)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns whether the comment adds entries to a list of what is allowed, or makes a protective value fall back to its default. */
    private boolean weakens(@Nullable Key<?> key, String value) {
        Object actual = key == null ? null : settings.parsed().get(key);
        if (key == null || actual == null) {
            return false;
        }
        String meant = TrailingComment.removeFrom(value);
        if (actual instanceof Collection<?> entries) {
            List<Object> added = new ArrayList<>(entries);
            added.retainAll(entriesOf(value.substring(meant.length()), 1));
            added.removeAll(entriesOf(meant, 0));
            if (key.equals(ClientKeys.FOUR_LETTER_WORDS)) {
                return added.stream().anyMatch(SENSITIVE_WORDS::contains)
                        && !entriesOf(meant, 0).contains("*");
            }
            return key.isProtective() && !added.isEmpty();
        }
        // NearMisses checks the switches.
        return key.isProtective()
                && key.protectiveState() == null
                && actual.equals(key.defaultValue())
                && !meant.isEmpty()
                && !meant.equalsIgnoreCase(actual.toString());
    }

    private static Set<String> entriesOf(String list, int skipped) {
        Set<String> entries = new HashSet<>();
        String[] parts = list.split(",", -1);
        for (int i = skipped; i < parts.length; i++) {
            entries.add(parts[i].strip());
        }
        return entries;
    }
}
