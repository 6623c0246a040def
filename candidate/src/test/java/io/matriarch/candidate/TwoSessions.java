package io.matriarch.candidate;

import io.matriarch.harness.proxy.ClientProxy;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** For tests of what two processes share: a session each on Apache's real server, the first over a proxy that can be cut. */
public abstract class TwoSessions {
    @TempDir
    private Path directory;

    public ApacheServer server;
    public ClientProxy proxy;
    public ElectionSession one;
    public ElectionSession two;

    @BeforeEach
    final void start() throws Exception {
        server = ApacheServer.start(directory);
        proxy = new ClientProxy(server.port());
        one = ElectionSession.builder(proxy.connectString()).start();
        two = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    final void stop() throws Exception {
        one.close();
        two.close();
        proxy.close();
        server.close();
    }
}
