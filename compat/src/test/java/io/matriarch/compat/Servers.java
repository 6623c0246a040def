package io.matriarch.compat;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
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
        // Servers that live for seconds do best with the first compiler and the simplest collector.
        EnsembleOptions small = EnsembleOptions.of(directory.resolve(name), ofFlavors)
                .withJvmFlag("-XX:TieredStopAtLevel=1")
                .withJvmFlag("-XX:+UseSerialGC");
        EnsembleProcess ensemble = EnsembleProcess.create(options.apply(small));
        started.add(ensemble);
        return ensemble;
    }

    /** Starts further servers and waits until they serve. */
    public EnsembleProcess start(String name, List<Flavor> ofFlavors) {
        EnsembleProcess ensemble = create(name, ofFlavors, UnaryOperator.identity());
        ensemble.startAll();
        ensemble.awaitServing(Clients.SERVING_BOUND);
        return ensemble;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        directory = directory.resolve(context.getRequiredTestClass().getSimpleName());
        delete(directory);
        if (underTest() == Flavor.MATRIARCH) {
            Installation.prepare(line -> {});
        }
        if (!flavors.isEmpty()) {
            EnsembleProcess ensemble = create("ensemble", flavors, UnaryOperator.identity());
            try {
                ensemble.startAll();
                ensemble.awaitServing(Clients.SERVING_BOUND);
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

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
