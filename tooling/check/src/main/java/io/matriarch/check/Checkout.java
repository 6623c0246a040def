package io.matriarch.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The private clone in which the parts run. Consecutive parts share its build output. */
final class Checkout {
    private final Git origin;
    private final Git clone;
    private final String commit;

    /** Marks the clone as the runner's. Its content is empty while a part runs, because a killed build can leave truncated files. */
    private final Path stamp;

    Checkout(Git origin, String commit, Path stateDirectory) {
        this.origin = origin;
        this.commit = commit;
        this.clone = new Git(stateDirectory.resolve("checkout"));
        this.stamp = stateDirectory.resolve("checkout.stamp");
    }

    Path directory() {
        return clone.directory();
    }

    /** Provides the commit's unmodified sources for one part. */
    void acquire() throws IOException {
        boolean exists = Files.exists(directory());
        if (exists && !Files.exists(stamp)) {
            throw new IllegalArgumentException(
                    directory() + " was not created by release-check: move it, or choose another --dir.");
        }
        boolean isReusable = exists
                && Files.readString(stamp).equals(buildKey())
                && changes().isEmpty();
        Files.writeString(stamp, "");
        if (!isReusable) {
            delete(directory());
            origin.run(
                    "clone",
                    "--quiet",
                    "--shared",
                    "--no-checkout",
                    ".",
                    directory().toString());
            clone.run("checkout", "--quiet", "--detach", commit);
        }
    }

    /** Allows the next part to reuse the build output. */
    void release() throws IOException {
        Files.writeString(stamp, buildKey());
    }

    /** Lists the differences from the commit. */
    List<String> changes() throws IOException {
        return clone.commit("HEAD").equals(commit) ? clone.changes() : List.of("HEAD");
    }

    /** Moves the untracked files that match a Git pathspec to the same relative paths below {@code target}, and returns those. */
    List<Path> moveOutput(String pathspec, Path target) throws IOException {
        List<Path> moved = new ArrayList<>();
        for (String name :
                clone.run("ls-files", "-z", "--others", "--", pathspec).split("\0")) {
            if (Files.isRegularFile(directory().resolve(name))) {
                Files.createDirectories(target.resolve(name).getParent());
                moved.add(Files.move(directory().resolve(name), target.resolve(name)));
            }
        }
        return moved;
    }

    static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private String buildKey() {
        return commit + " " + Runtime.version() + " " + origin.directory();
    }
}
