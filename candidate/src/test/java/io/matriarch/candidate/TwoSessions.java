package io.matriarch.candidate;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** For tests of what two processes share: a session each on Apache's real server, the first over a cable that can be cut. */
abstract class TwoSessions {
    @TempDir
    private Path directory;

    ApacheServer server;
    FaultProxy cable;
    ElectionSession one;
    ElectionSession two;

    @BeforeEach
    final void start() throws Exception {
        server = ApacheServer.start(directory);
        cable = new FaultProxy(server.port());
        one = ElectionSession.builder(cable.address()).start();
        two = ElectionSession.builder(server.address()).start();
    }

    @AfterEach
    final void stop() throws Exception {
        one.close();
        two.close();
        cable.close();
        server.close();
    }
}
