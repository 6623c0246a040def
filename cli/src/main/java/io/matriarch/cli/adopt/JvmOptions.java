package io.matriarch.cli.adopt;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A server's JVM options, collected from its process or its startup files. The last value of an option wins. */
final class JvmOptions {
    /** Matches an option in a command line or shell script. The value or the whole option may be quoted. */
    private static final Pattern OPTION = Pattern.compile(
            "(?<![\\w./-])-(?:D([\\w.-]+)(?:=(\"[^\"]*\"|'[^']*'|[^\\s\"']*))?|(X[^\\s\"']+|javaagent:[^\\s\"']+))");

    /** ZooKeeper's scripts turn this variable into {@code -Xmx}. */
    private static final Pattern HEAP = Pattern.compile("\\bZK_SERVER_HEAP=[\"']?(\\d+)");

    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> others = new ArrayList<>();

    /** Adds one command-line argument of a running process. */
    void addArgument(String argument) {
        if (argument.startsWith("-D")) {
            int end = argument.indexOf('=');
            properties.put(
                    argument.substring(2, end < 0 ? argument.length() : end),
                    end < 0 ? "" : argument.substring(end + 1));
        } else if (argument.startsWith("-X") || argument.startsWith("-javaagent:")) {
            others.add(argument);
        }
    }

    /** Adds the options in one line of a shell script or systemd unit. */
    void addLine(String line) {
        Matcher option = OPTION.matcher(line);
        while (option.find()) {
            if (option.group(1) != null) {
                String value = option.group(2) == null ? "" : option.group(2).replaceAll("^[\"']|[\"']$", "");
                properties.put(option.group(1), value);
            } else {
                others.add("-" + option.group(3));
            }
        }
        Matcher heap = HEAP.matcher(line);
        if (heap.find()) {
            others.add("-Xmx" + heap.group(1) + "m");
        }
    }

    /** Returns the values of the {@code -D} options by name. */
    Map<String, String> properties() {
        return properties;
    }

    /** Returns the last {@code -Xms} and {@code -Xmx} options, which also suit Matriarch. */
    List<String> heap() {
        Map<String, String> sizes = new LinkedHashMap<>();
        others.stream().filter(JvmOptions::isHeap).forEach(option -> sizes.put(option.substring(0, 4), option));
        return List.copyOf(sizes.values());
    }

    /** Returns the other {@code -X} options and Java agents. These are specific to ZooKeeper and its Java version. */
    List<String> tuning() {
        return others.stream().filter(option -> !isHeap(option)).distinct().toList();
    }

    private static boolean isHeap(String option) {
        return option.startsWith("-Xmx") || option.startsWith("-Xms");
    }
}
