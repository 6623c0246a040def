package io.matriarch.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.Candidacy;
import io.matriarch.compat.Servers;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.harness.ensemble.TlsSetup;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.harness.process.ProcessResult;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.tls.KeyStores;
import io.matriarch.keys.internal.KeyStoreLoader;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the candidate library with each release of ZooKeeper's client and that release's own libraries. The profile {@code matrix} copies
 * them to {@code target/apache/VERSION}. {@code -Dmatrix.versions=3.6.4,3.7.2} chooses some.
 */
@Timeout(600)
class ClientReleasesMatrix {
    private static final String ALL = "3.5.10,3.6.4,3.7.2,3.8.4,3.8.6,3.9.5,3.9.7,3.10.0";

    /** The references that the library follows only after a check of {@code ClientFeature}, or for an optional warm-up. */
    private static final List<String> SINCE_3_6 = List.of(
            "CampaignClient AsyncCallback$EphemeralsCallback",
            "FailoverWarmUp PathParentIterator",
            "FailoverWarmUp PathParentIterator asIterable",
            "FailoverWarmUp PathParentIterator forAll",
            "Requests AsyncCallback$EphemeralsCallback",
            "Requests AsyncCallback$EphemeralsCallback processResult",
            "Requests ZooKeeper addWatch",
            "Requests ZooKeeper getEphemerals",
            "WatchScope AddWatchMode",
            "WatchScope AddWatchMode PERSISTENT_RECURSIVE");

    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    private static List<String> jvmOptions;
    private static List<String> ports;

    static Stream<String> versions() {
        return Stream.of(System.getProperty("matrix.versions", ALL).split(","));
    }

    @BeforeAll
    static void startServer(@TempDir Path directory) throws IOException {
        TlsSetup tls = new TlsSetup(directory);
        int tlsPort = FreePorts.next();
        EnsembleProcess ensemble = SERVERS.start(
                "server",
                List.of(Servers.underTest()),
                options -> tls.serving(options, tlsPort, tls.issue("server", TlsSetup.LOOPBACK)));
        ports = List.of(String.valueOf(ensemble.server(1).clientAddress().getPort()), String.valueOf(tlsPort));
        jvmOptions = List.of(
                "-XX:TieredStopAtLevel=1",
                "-Dmatriarch.witness=none",
                "-Djdk.net.hosts.file=" + Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n"),
                "-Dzookeeper.ssl.keyStore.location=" + tls.issue("client"),
                "-Dzookeeper.ssl.keyStore.password=" + KeyStores.PASSWORD,
                "-Dzookeeper.ssl.trustStore.location=" + tls.trust(),
                "-Dzookeeper.ssl.trustStore.password=" + KeyStores.PASSWORD);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void everyReference_resolvesOrIsGuarded(String version) throws Exception {
        List<URL> urls = new ArrayList<>();
        for (Path entry : classPath(version)) {
            urls.add(entry.toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(new Linkage(locationOf(Candidacy.class)).broken(loader))
                    .containsExactlyInAnyOrderElementsOf(minorOf(version) < 6 ? SINCE_3_6 : List.of());
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void features_workOrNameTheClientThatTheyNeed(String version) throws Exception {
        String classPath =
                classPath(version).stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        ProcessResult result = ProcessCommand.java(classPath, ClientProbe.class.getName(), jvmOptions)
                .arguments("/" + version)
                .arguments(ports)
                .run(Duration.ofMinutes(8))
                .checked();
        System.out.println(result.output());
        Map<String, String> outcomes = result.lines().stream()
                .filter(line -> line.startsWith(ClientProbe.PREFIX))
                .map(line -> line.substring(ClientProbe.PREFIX.length()).split(": ", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, second) -> first));

        assertThat(outcomes).doesNotContainKey("uncaught");
        for (String scenario : List.of(
                "election",
                "lock",
                "job",
                "closed watches",
                "lost reply",
                "host provider",
                "silent server",
                "silent TLS server")) {
            assertThat(outcomes).containsEntry(scenario, "true");
        }
        for (String scenario : List.of("TLS failure", "wrong host", "wrong host in FIPS mode")) {
            assertThat(outcomes.get(scenario)).as(scenario).contains("certificate is not accepted");
        }
        assertSince(6, version, outcomes.get("tree"));
        assertSince(10, version, outcomes.get("SRV"));
    }

    private static void assertSince(int minor, String version, String outcome) {
        if (minorOf(version) >= minor) {
            assertThat(outcome).isEqualTo("true");
        } else {
            assertThat(outcome).contains("3." + minor + " or later", version);
        }
    }

    private static int minorOf(String version) {
        return Integer.parseInt(version.split("\\.", -1)[1]);
    }

    private static List<Path> classPath(String version) throws IOException, URISyntaxException {
        try (Stream<Path> jars = Files.list(Path.of("target", "apache", version))) {
            return Stream.concat(
                            jars,
                            Stream.of(
                                    locationOf(Candidacy.class),
                                    locationOf(ClientProxy.class),
                                    locationOf(KeyStoreLoader.class),
                                    locationOf(ClientProbe.class)))
                    .toList();
        }
    }

    private static Path locationOf(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
