package io.matriarch.candidate.internal.will;

import static io.matriarch.harness.await.Await.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.candidate.ApacheServer;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.junit.VerifyTier;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The choice between the host's witness service and a shell of the process's own. The test plays the service. */
@Timeout(60)
@Isolated("sets a system property and counts child processes")
@VerifyTier
class WitnessSelectorTest {
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final List<Boolean> reports = new CopyOnWriteArrayList<>();
    private final String previous = System.getProperty(WitnessSocket.PROPERTY);

    private ApacheServer server;
    private Path socket;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        server = ApacheServer.start(directory);
        socket = directory.resolve("w.sock");
        System.setProperty(WitnessSocket.PROPERTY, socket.toString());
    }

    @AfterEach
    void stop() {
        if (previous == null) {
            System.clearProperty(WitnessSocket.PROPERTY);
        } else {
            System.setProperty(WitnessSocket.PROPERTY, previous);
        }
        server.close();
    }

    private ElectionSession.Builder builder() {
        return ElectionSession.builder(server.address())
                .onWarning(warnings::add)
                .onLastWillChange(reports::add);
    }

    private ServerSocketChannel listen() throws IOException {
        Files.deleteIfExists(socket);
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    /** Reads a will and sends the response. Returns the rest of the input. */
    private static BufferedReader respond(SocketChannel client, String response) throws IOException {
        BufferedReader lines = new BufferedReader(Channels.newReader(client, US_ASCII));
        assertThat(lines.lines().filter(line -> line.startsWith("will ")).findFirst())
                .isPresent();
        client.write(US_ASCII.encode(response + "\n"));
        return lines;
    }

    private static List<ProcessHandle> shells() {
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains("owner=$PPID"))
                .toList();
    }

    @Test
    void none_disablesTheOwnWitnessToo() throws Exception {
        System.setProperty(WitnessSocket.PROPERTY, "none");
        WitnessSelector choice = new WitnessSelector();
        assertThat(choice.sources(Runnable::run, ClientLogin::plain)).isEmpty();
    }

    @Test
    void staleSocket_isReported() throws Exception {
        listen().close();
        try (ElectionSession session = builder().ownWitness(false).start()) {
            await().untilAsserted(() -> assertThat(warnings).anyMatch(text -> text.contains(socket.toString())));
            assertThat(session.hasLastWill()).isFalse();
        }
    }

    @Test
    void problemOfManySessions_isReportedOnce() throws Exception {
        ElectionSession.Builder builder = builder().ownWitness(false);
        try (ServerSocketChannel service = listen();
                ElectionSession first = builder.start();
                ElectionSession second = builder.start()) {
            // A session retries only after it has dealt with the rejection before.
            for (int i = 0; i < 4; i++) {
                try (SocketChannel client = service.accept()) {
                    respond(client, "too many wills at " + socket);
                }
            }
            await().until(() -> !warnings.isEmpty());
            assertThat(warnings).singleElement().asString().contains("too many wills");
            assertThat(List.of(first, second)).noneMatch(ElectionSession::hasLastWill);
        }
    }

    @Test
    void staleSocket_fallsBackToTheOwnWitness_untilTheServiceReturns() throws Exception {
        listen().close();
        try (ElectionSession session = builder().start()) {
            await().until(session::hasLastWill);
            assertThat(shells()).hasSize(1);
            try (ServerSocketChannel service = listen();
                    SocketChannel client = service.accept()) {
                respond(client, "will");
                await().until(() -> shells().isEmpty());
                assertThat(reports).containsExactly(true);
            }
        }
    }

    @Test
    void serviceThatRejectsTheWill_fallsBackToTheOwnWitness() throws Exception {
        try (ServerSocketChannel service = listen();
                ElectionSession session = builder().start();
                SocketChannel client = service.accept()) {
            respond(client, "too many wills");
            await().until(session::hasLastWill);
            assertThat(shells()).hasSize(1);
        }
    }

    /** A service in another container cannot see that the process is alive, and would execute the will. */
    @Test
    void witnessThatIsClosed_revokesItsWillFirst() throws Exception {
        try (ServerSocketChannel service = listen()) {
            Witness witness = WitnessSocket.connect(socket, new UserThreads("witness test"));
            try (SocketChannel client = service.accept()) {
                witness.close();
                assertThat(new BufferedReader(Channels.newReader(client, US_ASCII)).lines())
                        .endsWith("void");
            }
        }
    }

    @Test
    void closedSessions_leaveNoShellBehind() throws Exception {
        for (int i = 0; i < 10; i++) {
            try (ElectionSession session = builder().start()) {
                if (i % 2 == 0) {
                    await().until(session::hasLastWill);
                }
            }
        }
        await().until(() -> shells().isEmpty());
    }
}
