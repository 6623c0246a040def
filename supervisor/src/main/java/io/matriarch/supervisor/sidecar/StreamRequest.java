package io.matriarch.supervisor.sidecar;

import io.matriarch.candidate.Layout;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The parameters of a streaming request.
 *
 * @param isLock whether the stream ends with its first lease
 * @param waits whether the service queues behind other candidates
 * @param clockMillis the service's clock before it sent the request
 * @param graceMillis how long the service may keep leading after an operator has asked it to step down
 */
record StreamRequest(
        String path,
        boolean isLock,
        Layout layout,
        String data,
        int priority,
        boolean waits,
        long clockMillis,
        long graceMillis) {
    private static final List<String> NAMES = List.of("path", "data", "priority", "layout", "wait", "clock", "grace");
    private static final List<Layout> SHARED =
            List.of(Layout.MATRIARCH, Layout.CURATOR_LATCH, Layout.CURATOR_SELECTOR, Layout.KAZOO, Layout.MESOS);

    /** Throws IllegalArgumentException for an invalid query. The candidate library checks the path and the priority. */
    static StreamRequest parse(boolean isLock, Map<String, List<String>> query) {
        query.forEach((name, values) -> {
            if (!NAMES.contains(name)) {
                throw new IllegalArgumentException("Unknown parameter '" + name + "': expected one of " + NAMES + ".");
            } else if (values.size() > 1) {
                throw new IllegalArgumentException("The parameter '" + name + "' is repeated: specify it once.");
            }
        });
        if (!query.containsKey("path")) {
            throw new IllegalArgumentException("The parameter 'path' is missing: add one such as ?path=/billing.");
        }
        String priority = value(query, "priority", "0");
        String wait = value(query, "wait", "true");
        String grace = value(query, "grace", "0");
        require(grace.matches("\\d{1,9}"), "grace", grace, "whole milliseconds, such as 30000");
        require(priority.matches("\\d{1,4}"), "priority", priority, "0 to 9999");
        require(wait.equals("true") || wait.equals("false"), "wait", wait, "true or false");
        return new StreamRequest(
                value(query, "path", ""),
                isLock,
                layout(value(query, "layout", Layout.MATRIARCH.name()), isLock),
                value(query, "data", ""),
                Integer.parseInt(priority),
                wait.equals("true"),
                clockMillis(value(query, "clock", "0")),
                Long.parseLong(grace));
    }

    /** Parses a reading of the service's clock. Throws IllegalArgumentException if it is invalid. */
    static long clockMillis(String text) {
        require(text.matches("-?\\d{1,15}"), "clock", text, "whole milliseconds of a monotonic clock");
        return Long.parseLong(text);
    }

    /** Parses a fencing token. Throws IllegalArgumentException if it is invalid. */
    static long fencingToken(String text) {
        require(text.matches("\\d{1,19}"), "token", text, "the fencingToken of a line");
        return Long.parseUnsignedLong(text);
    }

    private static Layout layout(String name, boolean isLock) {
        String upper = name.toUpperCase(Locale.ROOT);
        require(SHARED.stream().anyMatch(one -> one.name().equals(upper)), "layout", name, "one of " + SHARED);
        Layout layout = Layout.valueOf(upper);
        // The library's own locks use this naming.
        return isLock && layout == Layout.MATRIARCH ? Layout.WRITE : layout;
    }

    private static String value(Map<String, List<String>> query, String name, String fallback) {
        return query.getOrDefault(name, List.of(fallback)).get(0);
    }

    private static void require(boolean isValid, String name, String value, String expected) {
        if (!isValid) {
            throw new IllegalArgumentException("Invalid " + name + " '" + value + "': expected " + expected + ".");
        }
    }
}
