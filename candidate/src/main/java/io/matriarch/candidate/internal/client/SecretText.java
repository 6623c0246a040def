package io.matriarch.candidate.internal.client;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what an editor or its user has probably added to a secret by mistake. Nothing is removed, because every text is a valid password:
 * a server would accept the changed one as another identity.
 */
public final class SecretText {
    private static final String BLANK = "[\\s\\p{Z}\\p{Cf}]";

    private SecretText() {}

    /**
     * A probable mistake.
     *
     * @param line the line within the secret, from 1
     * @param problem a phrase that follows "the secret", and contains no part of it
     */
    public record Doubt(int line, String problem) {}

    /** Returns the first doubt about a secret of any format; null if there is none. */
    public static @Nullable Doubt inAny(String secret) {
        return first(
                secret,
                new Rule("\\A(?=" + BLANK + ")", "starts with a blank or invisible character"),
                new Rule("\\R" + BLANK + "*\\z", "is followed by a blank line"),
                new Rule(BLANK + "\\z", "ends with a blank or invisible character"));
    }

    /** Returns the first doubt about a password or {@code USER:PASSWORD}; null if there is none. */
    public static @Nullable Doubt inPassword(String secret) {
        Doubt doubt = first(secret, new Rule("[\\x00\\uFFFD]", "is not valid UTF-8 text"));
        doubt = doubt != null ? doubt : inAny(secret);
        return doubt != null
                ? doubt
                : first(
                        secret,
                        new Rule("\\R", "has more than one line"),
                        new Rule("\\h#", "seems to be followed by a comment"),
                        new Rule("\\A([^:]*:)?[\"'\u201C\u2018].*[\"'\u201D\u2019]\\z", "is in quotes"),
                        new Rule("\\A[^:]*(\\h:|:\\h)", "has a blank next to its colon"));
    }

    private record Rule(String pattern, String problem) {}

    private static @Nullable Doubt first(String secret, Rule... rules) {
        for (Rule rule : rules) {
            Matcher found = Pattern.compile(rule.pattern()).matcher(secret);
            if (found.find()) {
                return new Doubt(secret.substring(0, found.end()).split("\\R", -1).length, rule.problem());
            }
        }
        return null;
    }
}
