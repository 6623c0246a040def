package io.matriarch.provision.adopt;

import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running ZooKeeper or Matriarch server process, read from /proc.
 *
 * @param pid the process id
 * @param process its directory in /proc
 * @param user the process owner
 * @param options the JVM options
 * @param classPath the jars on the class path
 * @param isOurs whether this is Matriarch
 */
public record RunningServer(
        long pid, Path process, String user, JvmOptions options, List<Path> classPath, boolean isOurs) {
    private static final String OWN_MAIN = "io.matriarch.cli.Start";
    private static final List<String> MAINS = List.of(
            OWN_MAIN,
            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            "org.apache.zookeeper.server.ZooKeeperServerMain",
            "org.apache.zookeeper.server.quorum.QuorumPeer");

    /** Finds the process that was started with {@code zooCfg}; null if none is visible to this user. */
    static @Nullable RunningServer of(Path proc, Path zooCfg) {
        for (Path process : TextFile.entries(proc)) {
            String name = process.getFileName().toString();
            if (name.matches("[0-9]+")) {
                RunningServer server = read(process, Long.parseLong(name), zooCfg);
                if (server != null) {
                    return server;
                }
            }
        }
        return null;
    }

    private static @Nullable RunningServer read(Path process, long pid, Path zooCfg) {
        List<String> words = wordsIn(process.resolve("cmdline"));
        int main = words.stream()
                .filter(MAINS::contains)
                .mapToInt(words::indexOf)
                .findFirst()
                .orElse(-1);
        if (main < 1
                || !isJvm(process, words.get(0))
                || configArguments(words.subList(main, words.size()))
                        .noneMatch(word -> isSame(process, word, zooCfg))) {
            return null;
        }
        List<String> options = OptionWords.effective(
                words.subList(1, main), environmentOf(process), file -> optionFile(process, file));
        List<Path> classPath = new ArrayList<>();
        for (String option : options) {
            if (option.startsWith("--class-path=")) {
                for (String entry : OptionWords.valueOf(option).split(":")) {
                    // The JVM expands "*" to all jars in the directory.
                    classPath.addAll(
                            entry.endsWith("/*")
                                    ? TextFile.entries(resolve(process, entry.substring(0, entry.length() - 2)))
                                    : List.of(resolve(process, entry)));
                }
            }
        }
        boolean isOurs = classPath.stream()
                .anyMatch(entry -> String.valueOf(entry.getFileName()).startsWith("matriarch"));
        return new RunningServer(pid, process, TextFile.owner(process), JvmOptions.of(options), classPath, isOurs);
    }

    /** Returns the arguments that may name the configuration. {@code command} starts with the main class. */
    private static Stream<String> configArguments(List<String> command) {
        if (!command.get(0).equals(OWN_MAIN)) {
            return command.stream().skip(1).limit(1);
        }
        return command.indexOf("server") == 1 && !command.contains("--check")
                ? command.stream().skip(2)
                : Stream.empty();
    }

    private static boolean isSame(Path process, String named, Path zooCfg) {
        try {
            return Files.isSameFile(resolve(process, named), zooCfg);
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    /** Resolves {@code named} against the working directory of the process. */
    private static Path resolve(Path process, String named) {
        Path path = Path.of(named);
        if (path.isAbsolute()) {
            return path;
        }
        try {
            return process.resolve("cwd").toRealPath().resolve(path);
        } catch (IOException mayNot) {
            return path;
        }
    }

    /** A wrapper such as sudo has the server's arguments too, but another user. */
    private static boolean isJvm(Path process, String program) {
        String executable = TextFile.linkTarget(process.resolve("exe"));
        return (executable.isEmpty() ? program : executable).matches("(.*/)?java[^/]*");
    }

    /** Reads the file as the user of the process, who receives its options and could have named any file. */
    private static String optionFile(Path process, String file) {
        try {
            ServerUser.ScriptResult text =
                    ServerUser.of(process).run("cat -- " + ShellWords.quoted(resolve(process, file)));
            return text.exitCode() == 0 ? text.output() : "";
        } catch (TrialException reportedByTheTrial) {
            return "";
        }
    }

    private static List<String> wordsIn(Path file) {
        try {
            return Arrays.asList(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\0"));
        } catch (IOException gone) {
            return List.of();
        }
    }

    private static Map<String, String> environmentOf(Path process) {
        Map<String, String> variables = new HashMap<>();
        wordsIn(process.resolve("environ"))
                .forEach(word -> variables.put(word.split("=", 2)[0], OptionWords.valueOf(word)));
        return variables;
    }

    Map<String, String> environment() {
        return environmentOf(process);
    }

    /** Returns a field of /proc/PID/status; empty if it is unknown. */
    static String status(Path process, String field) {
        return TextFile.lines(process.resolve("status")).stream()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    /** Returns the working directory; null if it is hidden. */
    @Nullable
    Path directory() {
        String target = TextFile.linkTarget(process.resolve("cwd"));
        return target.isEmpty() ? null : Path.of(target);
    }

    /** Returns whether the process has another root directory. Its options must then not be run here. */
    boolean isInContainer() {
        return Files.exists(process.resolve("root")) && !TextFile.isSame(process.resolve("root"), Path.of("/"));
    }
}
