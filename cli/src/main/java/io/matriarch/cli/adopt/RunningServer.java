package io.matriarch.cli.adopt;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running ZooKeeper or Matriarch server process, read from /proc.
 *
 * @param pid the process id
 * @param user the process owner
 * @param options the JVM options
 * @param classPath the jars on the class path
 * @param isOurs whether this is Matriarch
 */
record RunningServer(long pid, String user, JvmOptions options, List<Path> classPath, boolean isOurs) {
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
        List<String> words;
        try {
            String line = Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1);
            words = Arrays.asList(line.split("\0"));
        } catch (IOException gone) {
            return null;
        }
        int main = words.stream()
                .filter(MAINS::contains)
                .mapToInt(words::indexOf)
                .findFirst()
                .orElse(-1);
        if (main < 0
                || configArguments(words.subList(main, words.size()))
                        .noneMatch(word -> isSame(process, word, zooCfg))) {
            return null;
        }
        JvmOptions options = new JvmOptions();
        List<Path> classPath = new ArrayList<>();
        for (int i = 1; i < main; i++) {
            options.addArgument(words.get(i));
            if (words.get(i - 1).matches("-cp|-classpath|--class-path")) {
                for (String entry : words.get(i).split(":")) {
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
        return new RunningServer(pid, ownerOf(process), options, classPath, isOurs);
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

    private static String ownerOf(Path file) {
        try {
            return Files.getOwner(file).getName();
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }
}
