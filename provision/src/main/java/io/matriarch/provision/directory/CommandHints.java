package io.matriarch.provision.directory;

import io.matriarch.wire.text.ShellWords;
import java.nio.file.Path;

/** Formats the commands that messages recommend. */
public final class CommandHints {
    /** The directory of a command without {@code --dir}. */
    public static final Path DEFAULT_DIRECTORY = Path.of("ensemble");

    private CommandHints() {}

    /** Returns a command line that works on the directory {@code root}. */
    public static String command(String words, Path root) {
        return "matriarch " + words + (root.equals(DEFAULT_DIRECTORY) ? "" : " --dir " + ShellWords.quoted(root));
    }
}
