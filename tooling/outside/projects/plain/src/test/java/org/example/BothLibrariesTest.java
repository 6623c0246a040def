package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.matriarch.candidate.Candidacy;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.junit.Matriarch;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Test;

/** An application that elects with matriarch-candidate, and tests it with matriarch-testkit. */
@Matriarch(servers = 3)
class BothLibrariesTest {
    private static final Pattern NETTY = Pattern.compile("/netty-[a-z-]+-([0-9.]+)\\.Final[^/:]*\\.jar");

    @Test
    void leadsAlsoAfterTheLeadingServerDied(TestEnsemble ensemble) throws Exception {
        try (Candidacy candidacy =
                Candidacy.builder(ensemble.connectString(), "/elections/x").start()) {
            assertTrue(candidacy.awaitLeadership(Duration.ofSeconds(30)).isPresent());
            ensemble.leader().kill();
            ensemble.leader();
            assertTrue(candidacy.awaitLeadership(Duration.ofSeconds(30)).isPresent());
        }
    }

    /** The client's socket for TLS works in clear text, too, and needs more classes than the usual one. */
    @Test
    void leadsOverTheSocketForTls(TestEnsemble ensemble) throws Exception {
        ZKClientConfig settings = new ZKClientConfig();
        settings.setProperty("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        try (Candidacy candidacy = Candidacy.builder(ensemble.connectString(), "/elections/tls")
                .clientConfig(settings)
                .start()) {
            assertTrue(candidacy.awaitLeadership(Duration.ofSeconds(30)).isPresent());
        }
    }

    @Test
    void serverWritesJsonWithItsOwnJackson(TestEnsemble ensemble) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", ensemble.leader().clientPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write("peer".getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertTrue(response.contains("\"state\":\"LEADING\""), response);
        }
    }

    /** Two releases of it on one class path are what broke applications, and not only their tests. */
    @Test
    void onlyTheClientBringsNetty() {
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        Set<String> releases =
                NETTY.matcher(classPath).results().map(found -> found.group(1)).collect(Collectors.toSet());
        assertEquals(1, releases.size(), classPath);
        assertTrue(releases.iterator().next().startsWith("4.1."), classPath);
    }
}
