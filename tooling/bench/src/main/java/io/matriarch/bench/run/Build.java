package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A version of Matriarch to measure. Only its launcher and its jar are used, so its module layout does not matter. */
public record Build(String label, Path launcher) {
    private static final Path LAUNCHER = Path.of("bin", "matriarch");
    private static final Path CACHE = Path.of("target", "bench-compare");
    private static final String TARBALL_JAR = "../lib/matriarch.jar";
    private static final String CHECKOUT_JAR = "../cli/target/launcher/matriarch.jar";

    /**
     * Finds the checkout in a directory, or exports a commit to the cache. The repository's sources, index and refs are not changed.
     * @throws IllegalArgumentException if the name is neither
     */
    public static Build find(String name, Path repository) throws IOException, InterruptedException {
        Path launcher = Path.of(name).resolve(LAUNCHER);
        if (!name.isEmpty() && Files.isExecutable(launcher)) {
            return new Build(name, launcher.toAbsolutePath());
        }
        String commit;
        try {
            // A warning, such as for an ambiguous name, can precede the hash.
            String output = ExternalCommand.run(
                    "git",
                    "-C",
                    repository.toString(),
                    "rev-parse",
                    "--verify",
                    "--end-of-options",
                    name + "^{commit}");
            commit = output.substring(output.lastIndexOf('\n') + 1);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "Cannot find '" + name + "': expected a commit of " + repository
                            + " or a directory that contains bin/matriarch (" + e.getMessage() + ")",
                    e);
        }
        Path checkout = repository.toAbsolutePath().resolve(CACHE).resolve(commit);
        if (!Files.isDirectory(checkout)) {
            export(repository, commit, checkout);
        }
        if (!Files.isExecutable(checkout.resolve(LAUNCHER))) {
            throw new IllegalArgumentException("Commit '" + name + "' has no bin/matriarch: choose a later commit");
        }
        return new Build(commit.substring(0, 8), checkout.resolve(LAUNCHER));
    }

    /** Renames the directory last, so that an interrupted export is never used. */
    private static void export(Path repository, String commit, Path checkout) throws IOException, InterruptedException {
        Path partial = Files.createTempDirectory(Files.createDirectories(checkout.getParent()), "partial-");
        try {
            String archive = partial.resolve("sources.tar").toString();
            Path sources = Files.createDirectory(partial.resolve("sources"));
            ExternalCommand.run("git", "-C", repository.toString(), "archive", "-o", archive, commit);
            ExternalCommand.run("tar", "-xmf", archive, "-C", sources.toString());
            Files.move(sources, checkout);
        } finally {
            ChildProcesses.delete(partial.toFile());
        }
    }

    /** Returns the jar that the launcher runs, which includes the client library. A checkout has it after {@link #prepare}. */
    public Path jar() {
        return launcher.resolveSibling(isTarball() ? TARBALL_JAR : CHECKOUT_JAR).normalize();
    }

    private boolean isTarball() {
        return Files.exists(launcher.resolveSibling(TARBALL_JAR));
    }

    /** Builds the jar of a checkout and the class archives, unless they are up to date. */
    public void prepare(Consumer<String> progress) throws IOException, InterruptedException {
        try (ExternalCommand build = new ExternalCommand(launcher.toString(), isTarball() ? "prepare" : "build")) {
            build.finish(line -> progress.accept(label + ": " + line));
        }
    }
}
