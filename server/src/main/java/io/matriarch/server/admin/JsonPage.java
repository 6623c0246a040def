package io.matriarch.server.admin;

import io.matriarch.wire.text.Escapes;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pretty-prints maps, lists, strings, numbers, booleans and null as JSON.
 *
 * <p>Compat: the whitespace is exactly ZooKeeper's, because scripts {@code grep} for {@code "error" : null}.
 */
final class JsonPage {
    private static final String INDENT = "  ";

    private final StringBuilder text = new StringBuilder();

    private JsonPage() {}

    static String of(Map<?, ?> answer) {
        JsonPage page = new JsonPage();
        page.object(answer, "\n");
        return page.text.toString();
    }

    private void value(@Nullable Object value, String lineStart) {
        if (value instanceof Map<?, ?> map) {
            object(map, lineStart);
        } else if (value instanceof Iterable<?> list) {
            array(list, lineStart);
        } else if (value == null || value instanceof Boolean || isFinite(value)) {
            text.append(value);
        } else {
            Escapes.appendJson(text, value.toString());
        }
    }

    /** JSON has no NaN and no infinity. */
    private static boolean isFinite(Object value) {
        return value instanceof Number number && Double.isFinite(number.doubleValue());
    }

    private void object(Map<?, ?> map, String lineStart) {
        if (map.isEmpty()) {
            text.append("{ }");
            return;
        }
        String inner = lineStart + INDENT;
        String separator = "{";
        for (Map.Entry<?, ?> field : map.entrySet()) {
            text.append(separator).append(inner);
            Escapes.appendJson(text, String.valueOf(field.getKey()));
            text.append(" : ");
            value(field.getValue(), inner);
            separator = ",";
        }
        text.append(lineStart).append('}');
    }

    private void array(Iterable<?> list, String lineStart) {
        text.append("[ ");
        for (Iterator<?> each = list.iterator(); each.hasNext(); ) {
            value(each.next(), lineStart);
            text.append(each.hasNext() ? ", " : " ");
        }
        text.append(']');
    }
}
