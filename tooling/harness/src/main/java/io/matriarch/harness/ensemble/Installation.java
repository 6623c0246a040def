package io.matriarch.harness.ensemble;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Locates the server programs: the checkout's {@code bin/matriarch}, and the ZooKeeper jars that the build copies to {@code
 * tooling/harness/target/apache-lib}. The system property {@code matriarch.home} specifies the checkout. By default it is searched upward from the
 * working directory and from this class's location. The system property {@code matriarch.launcher} specifies another launcher, such as that
 * of an older version.
 */
public final class Installation {
    private static final String HOME_PROPERTY = "matriarch.home";
    private static final String LAUNCHER_PROPERTY = "matriarch.launcher";
    private static final Path LAUNCHER = Path.of("bin", "matriarch");
    private static final Path APACHE_LIBRARY = Path.of("tooling", "harness", "target", "apache-lib");

    private Installation() {}

    /** Returns whether servers of this implementation can be started. */
    public static boolean offers(Flavor flavor) {
        return home().map(home -> switch (flavor) {
                    case MATRIARCH -> Files.isExecutable(namedLauncher().orElse(home.resolve(LAUNCHER)));
                    case APACHE -> Files.isDirectory(home.resolve(APACHE_LIBRARY));
                })
                .orElse(false);
    }

    /** Returns the absolute path of the checkout, or empty if this program does not run inside one. */
    public static Optional<Path> home() {
        String named = System.getProperty(HOME_PROPERTY);
        if (named != null) {
            return Optional.of(Path.of(named).toAbsolutePath());
        }
        Path found = upwardsFrom(Path.of("").toAbsolutePath());
        if (found == null) {
            found = upwardsFrom(Path.of(Installation.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .getPath())
                    .toAbsolutePath());
        }
        return Optional.ofNullable(found);
    }

    /**
     * Runs the launcher once, so that one-time work such as building is not part of a measured start.
     * @param output receives the launcher's output
     * @throws IOException if the launcher fails
     */
    public static void prepare(Consumer<String> output) throws IOException {
        try (ChildProcess process =
                ProcessCommand.of(launcher().toString(), "--version").start()) {
            process.reader().lines().forEach(output);
            if (process.awaitExit(Duration.ofMinutes(10)) != 0) {
                throw new IOException(launcher() + " --version failed");
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the path of {@code bin/matriarch}. */
    public static Path launcher() {
        return namedLauncher().orElseGet(() -> existing(LAUNCHER, "it is part of the repository"));
    }

    private static Optional<Path> namedLauncher() {
        return Optional.ofNullable(System.getProperty(LAUNCHER_PROPERTY)).map(Path::of);
    }

    /** Returns the directory with the jars of the default ZooKeeper release. */
    public static Path apacheLibrary() {
        return existing(APACHE_LIBRARY, "build it with: mvn -pl tooling/harness -am package -DskipTests");
    }

    private static Path existing(Path relative, String advice) {
        Path home = home().orElseThrow(() -> new IllegalStateException("no checkout of Matriarch found at or above "
                + Path.of("").toAbsolutePath() + "; specify it with -D" + HOME_PROPERTY + "=DIR"));
        Path path = home.resolve(relative);
        if (!Files.exists(path)) {
            throw new IllegalStateException(path + " is missing; " + advice);
        }
        return path;
    }

    private static @Nullable Path upwardsFrom(Path start) {
        for (Path at = start; at != null; at = at.getParent()) {
            if (Files.exists(at.resolve("tooling/harness/pom.xml")) && Files.exists(at.resolve("pom.xml"))) {
                return at;
            }
        }
        return null;
    }
}
