package io.matriarch.core.request.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.AuditedChange;
import io.matriarch.core.port.Effect;
import io.matriarch.core.request.Server;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The audited changes and their clients (SURFACE-7). */
class AuditTrailTest {
    private static final int EPHEMERAL = 1;
    private static final int SEQUENTIAL = 2;

    private final Server server = new Server(Server.CONFIG.withAudit(true));

    @BeforeEach
    void serve() {
        server.clientService.serve(server.now(), server);
    }

    /** The operation, path and outcome of each audit event so far. */
    private List<String> audited() {
        List<String> reported = new ArrayList<>();
        for (AuditedChange change : changes()) {
            reported.add(change.opcode() + " " + change.path() + (change.isDone() ? "" : " failed"));
        }
        return reported;
    }

    private List<AuditedChange> changes() {
        return server.effects.stream()
                .filter(Effect.Audit.class::isInstance)
                .map(effect -> ((Effect.Audit) effect).change())
                .toList();
    }

    @Test
    void successAndFailure_areAuditedWithTheirPaths() {
        TestClient client = server.connected();
        client.create("/a");
        client.create("/a");
        client.send(TestClient.create(OpCode.CREATE2, "/a/s-", SEQUENTIAL));
        client.send(TestClient.set("/none", -1));
        client.send(new Request.Delete("/a/s-0000000000", -1));
        client.send(new Request.Sync("/a"));
        client.send(new Request.Exists("/a", false));
        server.settle();
        assertThat(audited())
                .containsExactly("1 /a", "1 /a failed", "15 /a/s-0000000000", "5 /none failed", "2 /a/s-0000000000");
        assertThat(changes().get(2).createMode()).isEqualTo(SEQUENTIAL);
    }

    @Test
    void failedAclChangesAndDeletes_areAuditedWithTheRequestedValues() {
        TestClient client = server.connected();
        client.send(new Request.SetAcl("/none", Acl.OPEN, -1));
        client.send(new Request.Delete("/gone", -1));
        server.settle();
        assertThat(audited()).containsExactly("7 /none failed", "2 /gone failed");
        assertThat(changes().get(0).acl()).isEqualTo(Acl.OPEN);
    }

    @Test
    void multi_isAuditedByItsPartsOrAsOneFailure() {
        TestClient client = server.connected();
        Request.Create create = TestClient.create(OpCode.CREATE, "/a", 0);
        client.send(new Request.Multi(List.of(create, new Request.Check("/a", 0), TestClient.set("/a", 0))));
        client.send(new Request.Multi(List.of(TestClient.set("/a", -1), create)));
        server.settle();
        assertThat(audited()).containsExactly("1 /a", "5 /a", "14 null failed");
    }

    @Test
    void identities_areThoseOfTheTimeOfTheRequest() {
        TestClient client = server.connected();
        client.create("/a");
        client.auth("digest", "ann:secret");
        client.create("/b");
        server.settle();
        assertThat(changes().get(0).client().identities()).containsExactly(new Id("ip", "10.0.0.1"));
        assertThat(changes().get(1).client().identities())
                .extracting(Id::scheme)
                .containsExactly("ip", "digest");
    }

    /** Hanging up hides nothing. */
    @Test
    void write_isAuditedAfterItsClientDisconnects() {
        TestClient client = server.connected();
        client.create("/a");
        server.clientService.linkDown(server.now(), client.link, "reset");
        server.settle();
        assertThat(audited()).containsExactly("1 /a");
        assertThat(changes().get(0).client().address()).isEqualTo("10.0.0.1");
    }

    @Test
    void ephemeralZnodes_areAuditedWhenTheirSessionCloses() {
        TestClient client = server.connected();
        client.send(TestClient.create(OpCode.CREATE, "/e", EPHEMERAL));
        server.settle();
        server.expire(client.sessionId);
        assertThat(audited()).containsExactly("1 /e", "-11 /e");
        assertThat(changes().get(1).client()).isNull();
        assertThat(changes().get(1).sessionId()).isEqualTo(client.sessionId);
    }

    /** The server that forwarded a write audits it. */
    @Test
    void writesThroughOtherServers_areNotAudited() {
        TestClient client = server.connected();
        Bytes body = TestClient.create(OpCode.CREATE, "/other", 0).encode();
        server.commit(new WriteRequest(client.sessionId, 77, OpCode.CREATE, body, List.of()));
        assertThat(audited()).isEmpty();
    }

    @Test
    void nothing_isAuditedUnlessEnabled() {
        Server other = Server.serving();
        other.connected().create("/a");
        other.settle();
        assertThat(other.effects).noneMatch(Effect.Audit.class::isInstance);
    }

    @Test
    void anAclChange_isAuditedWithItsPath() {
        TestClient client = server.connected();
        client.create("/a");
        client.send(new Request.SetAcl("/a", Acl.OPEN, -1));
        server.settle();
        assertThat(audited()).containsExactly("1 /a", "7 /a");
    }
}
