package io.matriarch.cli.ensemble;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.harness.client.RawConnection;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** The Keeper feature flags of real servers, as {@code ensemble status}, {@code ftfl} and {@code mntr} show them. */
@Timeout(120)
@VerifyTier
class KeeperStatusTest {
    private static final ZnodeConfig KEEPER = ZnodeConfig.DEFAULT.withKeeper(true);

    @Test
    void statusNamesTheServerThatKeepsTheFlagsOff() throws IOException {
        AtomicInteger configured = new AtomicInteger();
        try (TestEnsemble ensemble = TestEnsemble.start(
                3, settings -> configured.incrementAndGet() == 1 ? settings : settings.znodes(KEEPER))) {
            ensemble.servers().forEach(server -> write(server, new Request.Sync("/")));
            assertThat(status(ensemble))
                    .contains("on server 1: matriarch.keeper.enabled", "on server 2, server 3: server 1 ");
            assertThat(ask(ensemble.server(2), "ftfl")).contains("multi_read\t0\n");
        }
    }

    @Test
    void theFlagsSurviveARestartOfTheEnsembleWithoutOneVoter() throws IOException {
        try (TestEnsemble ensemble =
                TestEnsemble.start(3, settings -> settings.znodes(KEEPER).fourLetterWords(List.of("peer", "mntr")))) {
            // Each write follows the list of members on every connection and in every server's queue of disk writes.
            for (TestServer server : ensemble.servers()) {
                write(server, new KeeperRequest.CreateIfNotExists("/a", Bytes.EMPTY, Acl.OPEN, 0));
            }
            assertThat(status(ensemble)).contains("announce 12 Keeper");
            assertThat(ask(ensemble.server(1), "mntr"))
                    .contains("keeper_feature_flags\t12\n", "keeper_create_if_not_exists_requests\t1\n");
            ensemble.kill(3);
            ensemble.awaitServing(Duration.ofSeconds(60));
            write(ensemble.server(1), new KeeperRequest.TryRemove("/a", -1));
            write(ensemble.server(2), new KeeperRequest.TryRemove("/a", -1));

            ensemble.kill(1);
            ensemble.kill(2);
            ensemble.server(1).start();
            ensemble.server(2).start();
            ensemble.awaitServing(Duration.ofSeconds(60));

            assertThat(List.of(ask(ensemble.server(1), "ftfl"), ask(ensemble.server(2), "ftfl")))
                    .allSatisfy(flags -> assertThat(flags).contains("multi_read\t1\n", "create_ttl\t0\n"));
        }
    }

    /** Sends the request until it succeeds, because an election can close the connection. */
    private static void write(TestServer server, Request request) {
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> {
                    try (RawConnection client = new RawConnection(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), server.clientPort()))) {
                        if (client.openSession(30_000) == null) {
                            return false;
                        }
                        client.send(request);
                        assertThat(Reply.decode(request.opcode(), Bytes.wrap(client.read()))
                                        .err())
                                .isZero();
                        return true;
                    }
                });
    }

    private static String status(TestEnsemble ensemble) {
        StringWriter out = new StringWriter();
        new CommandLine(new EnsembleCommand())
                .setOut(new PrintWriter(out))
                .execute("status", "--servers", ensemble.connectString());
        return out.toString().replaceAll("\\s+", " ");
    }

    private static String ask(TestServer server, String word) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
