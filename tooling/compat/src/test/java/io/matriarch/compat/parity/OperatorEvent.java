package io.matriarch.compat.parity;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One event, printed as {@code kill(at=leader,for=3)}.
 *
 * @param values one for each of the kind's parameters, in their order
 */
public record OperatorEvent(EventKind kind, List<String> values) {
    static OperatorEvent parse(String text) {
        for (EventKind kind : EventKind.values()) {
            String syntax = kind.parameters().stream()
                    .map(parameter -> parameter.label() + "=(" + parameter.pattern() + ")")
                    .collect(Collectors.joining(",", kind.label() + "\\(", "\\)"));
            Matcher parts = Pattern.compile(syntax).matcher(text.strip());
            if (parts.matches()) {
                return new OperatorEvent(
                        kind,
                        IntStream.rangeClosed(1, parts.groupCount())
                                .mapToObj(parts::group)
                                .toList());
            }
            if (text.strip().startsWith(kind.label() + "(")) {
                throw new IllegalArgumentException("Invalid event '" + text.strip() + "': expected " + syntax);
            }
        }
        throw new IllegalArgumentException("Unknown event '" + text.strip() + "': expected one of "
                + Stream.of(EventKind.values()).map(EventKind::label).toList());
    }

    public boolean changesMembers() {
        return kind == EventKind.GROW || kind == EventKind.SHRINK;
    }

    /** Returns whether the event can change a server's data other than by replication. */
    public boolean changesDisks() {
        return switch (kind) {
            case REPLACE_DISK, GROW, MISCONFIGURE, SEPARATE, CORRUPT -> true;
            case ROLL -> text(EventParameter.DISK).equals("new");
            default -> false;
        };
    }

    boolean has(EventParameter parameter) {
        return kind.parameters().contains(parameter);
    }

    String text(EventParameter parameter) {
        return values.get(kind.parameters().indexOf(parameter));
    }

    int number(EventParameter parameter) {
        return Integer.parseInt(text(parameter));
    }

    @Override
    public String toString() {
        return kind.parameters().stream()
                .map(parameter -> parameter.label() + "=" + text(parameter))
                .collect(Collectors.joining(",", kind.label() + "(", ")"));
    }
}
