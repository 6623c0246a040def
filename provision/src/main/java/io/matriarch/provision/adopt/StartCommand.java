package io.matriarch.provision.adopt;

import io.matriarch.wire.text.ShellWords;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The command that starts Matriarch. The printed step and the trial both derive from it.
 *
 * @param directory the working directory; null if the command does not change it
 * @param flagsVariable the variable that passes {@code flags}
 */
record StartCommand(
        @Nullable Path directory,
        Map<String, String> variables,
        String flagsVariable,
        List<String> flags,
        List<String> words) {
    static final String JVMFLAGS = "JVMFLAGS";
    static final String LOG_DIRECTORY = "ZOO_LOG_DIR";

    /** The variables of a running server that affect it without becoming JVM options. */
    private static final List<String> INHERITED =
            List.of("ZOOPIDFILE", "KRB5_CONFIG", "KRB5_KTNAME", "KRB5CCNAME", "TZ");

    /** Returns the command for a shell, without flags. {@code script} is Matriarch's zkServer.sh, if it is installed. */
    static StartCommand of(Path zooCfg, @Nullable Path script, @Nullable RunningServer running, JvmOptions options) {
        Map<String, String> variables = new TreeMap<>(running == null ? Map.of() : running.environment());
        variables.keySet().retainAll(INHERITED);
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        if (script == null) {
            return new StartCommand(
                    null, variables, JVMFLAGS, List.of(), List.of("matriarch", "server", zooCfg.toString()));
        }
        String logs = logDirectory(zooCfg, options);
        if (logs != null) {
            variables.put(LOG_DIRECTORY, logs);
        }
        return new StartCommand(null, variables, JVMFLAGS, List.of(), scriptWords(script, zooCfg, "start"));
    }

    /** Returns ZooKeeper's log directory; null if it is unknown. */
    static @Nullable String logDirectory(Path zooCfg, JvmOptions options) {
        Path usual = zooCfg.resolveSibling("../logs");
        String logs = options.properties()
                .getOrDefault("zookeeper.log.dir", Files.isDirectory(usual) ? usual.toString() : "");
        if (logs.isEmpty() || logs.contains("$")) {
            return null;
        }
        return logs.equals(".") ? logs : Path.of(logs).normalize().toString();
    }

    static List<String> scriptWords(Path script, Path zooCfg, String verb) {
        List<String> words =
                new ArrayList<>(List.of(script.toString(), "--config", String.valueOf(zooCfg.getParent()), verb));
        if (!zooCfg.endsWith("zoo.cfg")) {
            words.add(String.valueOf(zooCfg.getFileName()));
        }
        return words;
    }

    StartCommand in(Path other) {
        return new StartCommand(other, variables, flagsVariable, flags, words);
    }

    StartCommand withFlags(String variable, List<String> options) {
        return new StartCommand(directory, variables, variable, options, words);
    }

    StartCommand withMoreFlags(List<String> options) {
        return withFlags(
                flagsVariable, Stream.concat(flags.stream(), options.stream()).toList());
    }

    /** Returns the command for a shell, with its secrets. */
    String line() {
        Map<String, String> all = new LinkedHashMap<>(variables);
        for (String flag : flags) {
            // The scripts split their variables at spaces. The JVM's own variable supports quotes.
            boolean hasSpace = flag.chars().anyMatch(Character::isWhitespace);
            all.merge(
                    hasSpace ? "JDK_JAVA_OPTIONS" : flagsVariable,
                    hasSpace ? '"' + flag.replace("\"", "\"'\"'\"") + '"' : flag,
                    (first, next) -> first + " " + next);
        }
        StringBuilder line = new StringBuilder(directory == null ? "" : "cd " + ShellWords.quoted(directory) + " && ");
        all.forEach((name, value) ->
                line.append(name).append('=').append(ShellWords.quoted(value)).append(' '));
        return line + ShellWords.line(words);
    }

    /** Returns the command with *** in place of secrets. */
    String shown() {
        return withFlags(flagsVariable, flags.stream().map(OptionWords::shown).toList())
                .line();
    }
}
