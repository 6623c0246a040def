package io.matriarch.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.matriarch.harness.tls.KeyStores;
import io.matriarch.harness.tls.TestIdentity;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.link.Gate;
import io.matriarch.server.link.RecordedEvents;
import io.matriarch.server.link.RepeatedWarnings;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@VerifyTier
class HandshakesTest {
    @TempDir
    Path dir;

    private final TestIdentity ca = TestIdentity.root("ca");
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final List<String> outcomes = new ArrayList<>();

    @Test
    void aCertificateThatIsRejectedAfterThePeerDisconnects_leavesNoUnhandledException() throws Exception {
        EmbeddedChannel server = accept();
        SSLEngine expired = KeyStores.context(ca.issue("peer", -1), ca).createSSLEngine();
        expired.setUseClientMode(true);
        EmbeddedChannel peer = new EmbeddedChannel(new SslHandler(expired));
        deliver(peer, server);
        steps.remove().run();
        deliver(server, peer);
        deliver(peer, server);

        // Like the end of input, this bypasses the handlers.
        server.unsafe().close(server.voidPromise());
        server.runPendingTasks();
        steps.remove().run();
        server.runPendingTasks();

        assertThatCode(server::checkException).doesNotThrowAnyException();
        assertThat(outcomes).containsExactly("refused");
        peer.finishAndReleaseAll();
    }

    private EmbeddedChannel accept() {
        TlsContext context = new TlsContext(Certificates.tls(
                Certificates.pkcs12(KeyStores.writeKeyStore(dir.resolve("key.p12"), ca.issue("zk", 10))),
                Certificates.pkcs12(KeyStores.writeTrustStore(dir.resolve("trust.p12"), ca.certificate())),
                true,
                false));
        Gate.Passage passage = new Gate.Passage() {
            @Override
            public void ready() {
                outcomes.add("ready");
            }

            @Override
            public void refused(String why) {
                outcomes.add("refused");
            }
        };
        EmbeddedChannel channel = new EmbeddedChannel();
        new Handshakes(context, channel.eventLoop(), new RepeatedWarnings(new RecordedEvents()), 0, null, 0)
                .accept(channel, false, steps::add, new RemoteEndpoint("a peer", false, "", shown -> null), passage);
        return channel;
    }

    private static void deliver(EmbeddedChannel from, EmbeddedChannel to) {
        from.runPendingTasks();
        while (!from.outboundMessages().isEmpty()) {
            to.writeInbound(from.outboundMessages().remove());
        }
    }
}
