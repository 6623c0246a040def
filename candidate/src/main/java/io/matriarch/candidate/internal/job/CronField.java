package io.matriarch.candidate.internal.job;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The five fields of a crontab(5) expression, with their values and syntax. */
enum CronField {
    MINUTE(0, 59, ""),
    HOUR(0, 23, ""),
    DAY_OF_MONTH(1, 31, ""),
    MONTH(1, 12, "jan feb mar apr may jun jul aug sep oct nov dec"),
    /** Sunday is both 0 and 7 in the text, and 0 in the parsed set. */
    DAY_OF_WEEK(0, 7, "sun mon tue wed thu fri sat");

    private static final String VALUE = "[0-9]{1,9}|[a-z]{3}";
    private static final Pattern ELEMENT = Pattern.compile(
            "(?:\\*|(?<from>" + VALUE + ")(?:-(?<to>" + VALUE + "))?)(?:/(?<step>[0-9]{1,9}))?",
            Pattern.CASE_INSENSITIVE);

    private final int min;
    private final int max;

    /** The names of the values from {@link #min} on, separated by spaces. */
    private final String names;

    CronField(int min, int max, String names) {
        this.min = min;
        this.max = max;
        this.names = names;
    }

    /** Returns the values that {@code text} selects, or throws IllegalArgumentException. */
    BitSet parse(String text) {
        BitSet values = new BitSet();
        for (String element : text.split(",", -1)) {
            Matcher parts = ELEMENT.matcher(element);
            if (!parts.matches()) {
                throw invalid(element, "expected *, a value, a range (A-B) or a step (*/N or A-B/N)");
            }
            add(parts, values);
        }
        return values;
    }

    private void add(Matcher parts, BitSet values) {
        String first = parts.group("from");
        String last = parts.group("to");
        String stride = parts.group("step");
        int from = first == null ? min : number(first);
        // Deviation: cron(8) rejects 5/10. Earlier versions of this library read it as 5-59/10, so existing schedules
        // may use it.
        int to = last != null ? number(last) : first == null || stride != null ? max : from;
        int step = stride == null ? 1 : Integer.parseInt(stride);
        if (this == DAY_OF_WEEK && from > 0 && to == 0) {
            to = max; // A range may end on Sunday, as in cronie.
        }
        if (from > to) {
            throw invalid(parts.group(), "a range cannot wrap around; use two ranges separated by a comma");
        }
        if (step == 0) {
            throw invalid(parts.group(), "the step must be at least 1");
        }
        for (int value = from; value <= to; value += step) {
            values.set(this == DAY_OF_WEEK ? value % 7 : value);
        }
    }

    private int number(String text) {
        int value = Character.isDigit(text.charAt(0))
                ? Integer.parseInt(text)
                : min + List.of(names.split(" ", -1)).indexOf(text.toLowerCase(Locale.ROOT));
        if (value < min || value > max) {
            throw invalid(text, "expected " + min + " to " + max + (names.isEmpty() ? "" : " or one of " + names));
        }
        return value;
    }

    private IllegalArgumentException invalid(String text, String fix) {
        String field = name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new IllegalArgumentException("'" + text + "' is not a valid " + field + "; " + fix);
    }
}
