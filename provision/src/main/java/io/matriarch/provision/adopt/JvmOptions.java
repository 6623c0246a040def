package io.matriarch.provision.adopt;

import io.matriarch.provision.check.ServerHeap;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A server's JVM options, collected from its process or its startup files. The last value of an option wins. */
final class JvmOptions {
    /** Matches an option in a command line or shell script. The value or the whole option may be quoted. */
    private static final Pattern OPTION = Pattern.compile(
            "(?<![\\w./-])-(?:D([\\w.-]+)(?:=(\"[^\"]*\"|'[^']*'|[^\\s\"']*))?|(X[^\\s\"']+|(?:javaagent|agentlib|agentpath):[^\\s\"']+))");

    /** ZooKeeper's scripts turn this variable into {@code -Xmx}. */
    private static final Pattern HEAP = Pattern.compile("\\bZK_SERVER_HEAP=[\"']?(\\d+)([mMgG]?)");

    private static final String MAX_HEAP = "-XX:MaxHeapSize=";

    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> others = new ArrayList<>();

    /** The scripts put this before all other options, wherever the variable is set. */
    private @Nullable String scriptHeap;

    static JvmOptions of(List<String> arguments) {
        JvmOptions options = new JvmOptions();
        arguments.forEach(options::addArgument);
        return options;
    }

    /** Adds one command-line argument of a running process. */
    void addArgument(String argument) {
        if (argument.startsWith("-D")) {
            int end = argument.indexOf('=');
            properties.put(
                    argument.substring(2, end < 0 ? argument.length() : end),
                    end < 0 ? "" : argument.substring(end + 1));
        } else if (argument.startsWith("-X") || isExtension(argument)) {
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
            scriptHeap = "-Xmx" + heap.group(1) + (heap.group(2).isEmpty() ? "m" : heap.group(2));
        }
    }

    /** Returns the values of the {@code -D} options by name. */
    Map<String, String> properties() {
        return properties;
    }

    /** Returns the last {@code -Xms} and {@code -Xmx} options, which also suit Matriarch. */
    List<String> heap() {
        Map<String, String> sizes = new LinkedHashMap<>();
        if (scriptHeap != null) {
            sizes.put("-Xmx", scriptHeap);
        }
        others.stream()
                .filter(JvmOptions::isHeap)
                .map(option -> option.replace(MAX_HEAP, "-Xmx"))
                .forEach(option -> sizes.put(option.substring(0, 4), option));
        return List.copyOf(sizes.values());
    }

    /** Replaces the heap options. The initial size is dropped, because it could exceed the new maximum. */
    void resize(long heapBytes) {
        others.removeIf(JvmOptions::isHeap);
        others.add("-Xmx" + (heapBytes >> 20) + "m");
    }

    /** Returns the maximum heap size; 0 if it is not set, or is set by a shell expression. */
    long maxHeapBytes() {
        return heap().stream()
                .filter(option -> option.startsWith("-Xmx"))
                .mapToLong(option -> ServerHeap.parse(option.substring(4)))
                .findFirst()
                .orElse(0);
    }

    /** Returns the properties and agents that Matriarch keeps: all except for the settings that it ignores. */
    List<String> carried(ConfigCheck config) {
        Map<String, String> kept = new LinkedHashMap<>(properties);
        config.options().stream()
                .filter(option -> option.effect() == ConfigLine.Effect.IGNORED)
                .forEach(option -> kept.remove(option.key()));
        // ZooKeeper's script sets this for a library that Matriarch lacks.
        kept.remove("zookeeper.jmx.log4j.disable");
        List<String> carried = new ArrayList<>();
        kept.forEach((name, value) -> carried.add("-D" + name + (value.isEmpty() ? "" : "=" + value)));
        others.stream().filter(JvmOptions::isExtension).distinct().forEach(carried::add);
        return carried;
    }

    /** Returns the other {@code -X} options. These are specific to ZooKeeper and its Java version. */
    List<String> tuning() {
        return others.stream()
                .filter(option -> !isHeap(option) && !isExtension(option))
                .distinct()
                .toList();
    }

    boolean isEmpty() {
        return properties.isEmpty() && others.isEmpty() && scriptHeap == null;
    }

    /** Matches agents, and the module options that they need. */
    private static boolean isExtension(String option) {
        return OptionWords.isAgent(option) || option.startsWith("--add-");
    }

    static boolean isHeap(String option) {
        return option.startsWith("-Xmx") || option.startsWith("-Xms") || option.startsWith(MAX_HEAP);
    }
}
