package io.matriarch.compat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * The server processes of one test class, in {@code target/compat/<class>}, where their logs stay. Killed after the last test; a test
 * that fails shows the ends of their logs.
 *
 * <p>With {@code -Dcompat.flavor=APACHE} ZooKeeper servers replace Matriarch. The tests must pass then too, which tells a wrong test from
 * a wrong server.
 */
public final class Servers implements BeforeAllCallback, AfterAllCallback, TestExecutionExceptionHandler {
    private final List<Flavor> flavors;
    private final List<EnsembleProcess> started = new ArrayList<>();
    private Path directory = Path.of("target", "compat");

    private Servers(List<Flavor> flavors) {
        this.flavors = flavors;
    }

    /** Returns the implementation under test. */
    public static Flavor underTest() {
        return Flavor.valueOf(System.getProperty("compat.flavor", "MATRIARCH"));
    }

    /** {@code count} servers of the implementation under test, started before the first test. */
    public static Servers of(int count) {
        return new Servers(Collections.nCopies(count, underTest()));
    }

    /** Servers are started by the tests themselves. */
    public static Servers onDemand() {
        return new Servers(List.of());
    }

    /** The ensemble started before the first test. */
    public EnsembleProcess ensemble() {
        return started.get(0);
    }

    /** Lays out further servers in a directory of this name, and starts none. */
    public EnsembleProcess create(String name, List<Flavor> ofFlavors, UnaryOperator<EnsembleOptions> options) {
        EnsembleOptions chosen = options.apply(shortLived(EnsembleOptions.of(directory.resolve(name), ofFlavors)));
        EnsembleProcess ensemble = EnsembleProcess.create(withZooKeeperArchive(chosen));
        started.add(ensemble);
        return ensemble;
    }

    /** Servers that live for seconds use the least CPU with the C1 compiler, the serial collector and no election warm-up. */
    static EnsembleOptions shortLived(EnsembleOptions options) {
        return options.withJvmFlag("-XX:TieredStopAtLevel=1")
                .withJvmFlag("-XX:+UseSerialGC")
                .withJvmFlag(Flavor.MATRIARCH, "-Dmatriarch.rehearsal=false");
    }

    private static EnsembleOptions withZooKeeperArchive(EnsembleOptions options) {
        if (!options.flavors().contains(Flavor.APACHE)
                || !options.apacheLibraries().isEmpty()) {
            return options;
        }
        try {
            return ClassArchives.ofZooKeeper()
                    .map(archive -> options.withJvmFlag(Flavor.APACHE, "-XX:SharedArchiveFile=" + archive))
                    .orElse(options);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create ZooKeeper's class archive", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while creating ZooKeeper's class archive", e);
        }
    }

    /** Starts further servers and waits until they serve. */
    public EnsembleProcess start(String name, List<Flavor> ofFlavors) {
        return start(name, ofFlavors, UnaryOperator.identity());
    }

    /** Starts further servers with other options, and waits until they serve. */
    public EnsembleProcess start(String name, List<Flavor> ofFlavors, UnaryOperator<EnsembleOptions> options) {
        EnsembleProcess ensemble = create(name, ofFlavors, options);
        ensemble.startAll(Clients.SERVING_BOUND);
        return ensemble;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        directory = directory.resolve(context.getRequiredTestClass().getSimpleName());
        FileUtils.deleteDirectory(directory.toFile());
        if (underTest() == Flavor.MATRIARCH) {
            ClassArchives.prepareMatriarch();
        }
        if (!flavors.isEmpty()) {
            EnsembleProcess ensemble = create("ensemble", flavors, UnaryOperator.identity());
            try {
                ensemble.startAll(Clients.SERVING_BOUND);
            } catch (IllegalStateException e) {
                // Without this, afterAll would not be called for what beforeAll left half done.
                ensemble.close();
                throw e;
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        started.forEach(EnsembleProcess::close);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        for (EnsembleProcess ensemble : started) {
            failure.addSuppressed(new AssertionError(ensemble.logTails()));
        }
        throw failure;
    }
}
