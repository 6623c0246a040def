package io.matriarch.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs Git commands in one directory. */
record Git(Path directory) {
    /** Returns the standard output. Git's own messages go to the standard error of this process. */
    String run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("git", "-C", directory.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().keySet().removeAll(Set.of("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' exited with " + process.exitValue() + ".");
        }
        return output.strip();
    }

    String commit(String revision) {
        try {
            return run("rev-parse", "--verify", "--quiet", "--end-of-options", revision + "^{commit}");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Unknown commit '" + revision + "' in " + directory + ": check the name, or fetch it.", e);
        }
    }

    /** Lists the modified files, and the untracked ones that are not ignored. */
    List<String> changes() throws IOException {
        return run("status", "--porcelain", "--untracked-files=normal")
                .lines()
                .map(String::strip)
                .toList();
    }
}
