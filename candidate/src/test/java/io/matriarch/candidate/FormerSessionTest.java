package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.proxy.ClientProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client gives up its session while the server still holds it, as after a long outage of all servers. */
@Timeout(90)
class FormerSessionTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** Longer than any test, so that the former session never expires by itself. */
    private static final int SESSION_MILLIS = 600_000;

    @TempDir
    private Path directory;

    private ApacheServer server;
    private ClientProxy proxy;
    private ZooKeeper observer;
    private ElectionSession session;

    @BeforeEach
    void start() throws Exception {
        server = ApacheServer.start(directory, SESSION_MILLIS);
        proxy = new ClientProxy(server.port());
        observer = server.client();
        session = ElectionSession.builder(proxy.connectString())
                .sessionTimeout(Duration.ofMillis(SESSION_MILLIS))
                .clientFactory(InspectedClient::new)
                .start();
    }

    @AfterEach
    void stop() throws Exception {
        session.close();
        observer.close();
        proxy.close();
        server.close();
    }

    /** Makes the client believe that its session has expired, without the server's knowledge. Returns the session's ID. */
    private long giveUpSession() {
        ZooKeeper former = session.keeper().client();
        long id = former.getSessionId();
        proxy.intercept(new ClientProxy.Interceptor() {
            @Override
            public ClientProxy.Cut on(ClientProxy.Request request) {
                return request.sessionId() == id ? ClientProxy.Cut.REQUEST : ClientProxy.Cut.NONE;
            }

            @Override
            public boolean admits(long sessionId) {
                return sessionId != id;
            }
        });
        former.sync("/", (code, path, context) -> {}, null);
        return id;
    }

    @Test
    void candidateBehindItsFormerZnode_leadsWhenThatExpires() throws Exception {
        ACL noDelete = new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.DELETE, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        observer.create("/race", new byte[0], Collections.singletonList(noDelete), CreateMode.PERSISTENT);
        List<CandidacyEvent> events = new CopyOnWriteArrayList<>();
        Candidacy candidacy = session.candidacy("/race").listener(events::add).start();
        Leadership first = candidacy.awaitLeadership(TIMEOUT).orElseThrow();

        long former = giveUpSession();
        Polling.until(() -> events.stream().anyMatch(CandidacyEvent.Waiting.class::isInstance));
        Polling.until(() -> server.watchedPaths("/race").stream().anyMatch(path -> !path.equals(first.path())));
        server.expire(former);

        assertThat(candidacy.awaitLeadership(Duration.ofSeconds(4))).isPresent();
    }
}
