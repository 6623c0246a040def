package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.FourLetterWord;
import io.matriarch.harness.ensemble.FreePorts;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jackson and Snappy take long to initialize, so neither may delay the startup or an event loop. */
@VerifyTier
class LazyLibrariesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path dir;

    @Test
    void startup_loadsNeitherLibrary() throws Exception {
        assertThat(run("", false)).isEmpty();
    }

    @Test
    void jsonResponsesAndTheJournal_loadJacksonOnWorkerThreads() throws Exception {
        Files.writeString(dir.resolve("myid"), "1");
        String member = "initLimit=10\nsyncLimit=5\nstandaloneEnabled=false\nserver.1=127.0.0.1:" + FreePorts.next()
                + ":" + FreePorts.next();
        assertThat(run(member, true))
                .isNotEmpty()
                .allSatisfy((type, thread) ->
                        assertThat(thread).as(type).matches("matriarch-(json|1-journal|http-writer).*"));
    }

    /** Runs a server with separate copies of all classes. Returns the libraries' classes, each with the thread that loaded it. */
    private Map<String, String> run(String settings, boolean sendsRequests) throws Exception {
        Path config = Files.writeString(dir.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.serverAddress=127.0.0.1
                admin.serverPort=0
                4lw.commands.whitelist=*
                %s
                """.formatted(dir, settings));
        Map<String, String> loaded = new ConcurrentHashMap<>();
        try (URLClassLoader loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("tools.jackson.") || name.startsWith("org.xerial.")) {
                    loaded.put(name, Thread.currentThread().getName());
                }
                return super.findClass(name);
            }
        }) {
            loader.loadClass(Run.class.getName())
                    .getMethod("run", Path.class, boolean.class)
                    .invoke(null, config, sendsRequests);
        }
        return loaded;
    }

    private static URL[] classPath() throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /** The part that runs in the separate class loader. */
    public static final class Run {
        private Run() {}

        public static void run(Path config, boolean sendsRequests) throws Exception {
            try (MatriarchServer server = MatriarchServer.start(ServerConfig.load(config))) {
                assertThat(server.awaitServing(TIMEOUT)).isTrue();
                if (sendsRequests) {
                    sendRequests(server);
                }
            }
        }

        private static void sendRequests(MatriarchServer server) throws Exception {
            try (HttpClient http = HttpClient.newHttpClient()) {
                // The first three responses are encoded on an event loop.
                for (String command : List.of("unknown", "snapshot", "ruok", "stats", "monitor")) {
                    URI url = URI.create("http://127.0.0.1:" + server.adminPort() + "/commands/" + command);
                    HttpRequest request =
                            HttpRequest.newBuilder(url).timeout(TIMEOUT).build();
                    assertThat(http.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body())
                            .contains("\"error\" : ");
                }
            }
            for (String word : List.of("peer", "jrnl", "busy")) {
                assertThat(FourLetterWord.send(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), server.clientPort()),
                                word,
                                TIMEOUT))
                        .startsWith("{\"atMicros\":");
            }
        }
    }
}
