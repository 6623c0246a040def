package io.matriarch.provision.adopt;

import io.matriarch.server.config.Secrets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits, expands and masks JVM options. */
final class OptionWords {
    /** A word whose quoted parts can contain spaces, as in JAVA_TOOL_OPTIONS, argument files and systemd units. */
    private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|[^\\s\"']+)++");

    private static final Pattern TAKES_VALUE =
            Pattern.compile("--(add-(opens|exports|modules|reads)|module-path|class-path)");
    private static final Pattern LOG_PROPERTY =
            Pattern.compile("zookeeper\\.(root\\.logger|(console|log|tracelog|auditlog)\\.\\w+)");
    private static final int MAX_NESTING = 2;

    private OptionWords() {}

    /** Returns the text of a file of options. */
    interface OptionFiles<E extends Exception> {
        String read(String file) throws E;
    }

    static List<String> split(String text) {
        return WORD.matcher(text)
                .results()
                .map(word -> word.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2"))
                .toList();
    }

    /** Returns all options of a JVM in ascending order of precedence, one word each, with the contents of option files. */
    static <E extends Exception> List<String> effective(
            List<String> arguments, Map<String, String> environment, OptionFiles<E> files) throws E {
        List<String> words = new ArrayList<>(split(environment.getOrDefault("JAVA_TOOL_OPTIONS", "")));
        words.addAll(split(environment.getOrDefault("JDK_JAVA_OPTIONS", "")));
        words.addAll(arguments);
        words.addAll(split(environment.getOrDefault("_JAVA_OPTIONS", "")));
        return expand(words, files, 0);
    }

    private static <E extends Exception> List<String> expand(List<String> words, OptionFiles<E> files, int depth)
            throws E {
        List<String> options = new ArrayList<>();
        for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
            String word = rest.next().replaceFirst("^-(cp|classpath)$", "--class-path");
            String file = word.replaceFirst("^(@|-XX:VMOptionsFile=)", "");
            if (file.equals(word)) {
                options.add(TAKES_VALUE.matcher(word).matches() && rest.hasNext() ? word + "=" + rest.next() : word);
            } else if (depth < MAX_NESTING) {
                options.addAll(expand(split(files.read(file).replaceAll("(?m)(^|\\s)#.*", "")), files, depth + 1));
            }
        }
        return options;
    }

    /** Returns the part of an option that identifies it: a property, an agent or a heap bound. */
    static String nameOf(String option) {
        if (option.startsWith("--")) {
            return option;
        }
        return option.matches("-Xm[sx].*") ? option.substring(0, 4) : option.split("=", 2)[0];
    }

    static String valueOf(String option) {
        return option.contains("=") ? option.substring(option.indexOf('=') + 1) : "";
    }

    static boolean isAgent(String option) {
        return option.matches("-(javaagent:|agentlib:|agentpath:|Xrun).*");
    }

    /** Returns the option with *** in place of a secret. */
    static String shown(String option) {
        String value = valueOf(option);
        if (value.isEmpty() || !(option.startsWith("-D") || isAgent(option))) {
            return option;
        }
        String name = isAgent(option) ? "agent" : nameOf(option).substring(2);
        boolean isOpen = name.equals("com.sun.management.jmxremote.password.file")
                || (LOG_PROPERTY.matcher(name).matches() && !name.contains("pass"));
        return isOpen ? option : nameOf(option) + "=" + Secrets.shownProperty(name, value);
    }

    /** Returns a program's output as one line, without control characters and the secrets in options. */
    static String shownOutput(String output) {
        return Stream.of(output.strip().split("[\\s\\p{Cc}]+", -1))
                .map(OptionWords::shown)
                .collect(Collectors.joining(" "));
    }
}
