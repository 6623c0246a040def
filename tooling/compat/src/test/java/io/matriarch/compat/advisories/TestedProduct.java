package io.matriarch.compat.advisories;

import io.matriarch.compat.Clients;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts the servers for the checks: Matriarch, or one ZooKeeper release. */
final class TestedProduct implements AutoCloseable {
    private static final Pattern THROWABLE = Pattern.compile("\\bjava\\.lang\\.\\w+(Error|Exception)");

    private final Servers servers;
    private final String name;
    private final Flavor flavor;
    private final UnaryOperator<EnsembleOptions> release;
    private final List<String> overrides;
    private @Nullable EnsembleProcess shared;

    private TestedProduct(
            Servers servers,
            String name,
            Flavor flavor,
            UnaryOperator<EnsembleOptions> release,
            List<String> overrides) {
        this.servers = servers;
        this.name = name;
        this.flavor = flavor;
        this.release = release;
        this.overrides = overrides;
    }

    /** Returns Matriarch. The {@code overrides} are zoo.cfg lines that take precedence over the settings of a check. */
    static TestedProduct matriarch(Servers servers, String name, List<String> overrides) {
        return new TestedProduct(servers, name, Servers.underTest(), UnaryOperator.identity(), overrides);
    }

    /** Returns the ZooKeeper release whose jars are in {@code library}. */
    static TestedProduct zooKeeper(Servers servers, String name, Path library) {
        return new TestedProduct(
                servers, name, Flavor.APACHE, options -> options.withApacheLibrary(library), List.of());
    }

    /** Returns the standalone server for the checks that cannot harm it. */
    ServerProcess shared() throws IOException {
        if (shared == null) {
            shared = start(
                    "shared",
                    options -> options.withSetting("audit.enable", "true")
                            .withSetting(
                                    "authProvider.1", "org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider")
                            .withSetting("ensembleAuthName", "east")
                            // The harness writes this file. Its pattern escapes nothing, unlike Matriarch's default
                            // format.
                            .withJvmFlag(Flavor.MATRIARCH, "-Dlogback.configurationFile=logback.xml"));
        }
        return shared.server(1);
    }

    /** Starts a standalone server, and waits until it serves. */
    EnsembleProcess start(String purpose, UnaryOperator<EnsembleOptions> settings) throws IOException {
        EnsembleProcess standalone = create(purpose, 1, settings);
        standalone.startAll(Clients.SERVING_BOUND);
        return standalone;
    }

    /** Creates servers without starting them. They have the product's default for the four-letter words. */
    EnsembleProcess create(String purpose, int count, UnaryOperator<EnsembleOptions> settings) throws IOException {
        EnsembleProcess ensemble = servers.create(
                name + "/" + purpose,
                Collections.nCopies(count, flavor),
                options -> release.apply(settings.apply(options)));
        for (ServerProcess server : ensemble.servers()) {
            removeSettings(server, "4lw.commands.whitelist");
            Files.write(server.directory().resolve("zoo.cfg"), overrides, StandardOpenOption.APPEND);
        }
        return ensemble;
    }

    /** Returns a directory for the keys of one check. */
    Path keyDirectory(String purpose) {
        return Path.of("target", "compat", "advisory-keys", name, purpose);
    }

    /** Removes the keys that start with {@code prefix} from the server's zoo.cfg. */
    static void removeSettings(ServerProcess server, String prefix) throws IOException {
        Path file = server.directory().resolve("zoo.cfg");
        Files.write(
                file,
                Files.readAllLines(file).stream()
                        .filter(line -> !line.startsWith(prefix))
                        .toList());
    }

    static String logOf(ServerProcess server) throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }

    /** Returns the names of the JDK's errors and runtime exceptions in the log, which tell why a server failed. */
    static List<String> throwablesOf(ServerProcess server) throws IOException {
        return THROWABLE
                .matcher(logOf(server))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        if (shared != null) {
            shared.close();
        }
    }
}
