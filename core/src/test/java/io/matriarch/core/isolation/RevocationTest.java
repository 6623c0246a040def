package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.request.TestClient;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevocationTest {
    private static final String REVOKE_A = "revoked " + SharedServer.ISSUED + " x509:CN=a";

    private final SharedServer shared = new SharedServer();

    private TestClient renewed() {
        return new TestClient(shared.server, "10.0.0.1", List.of(SharedServer.id("a")), SharedServer.ISSUED + 1);
    }

    @Test
    void closesOpenAndNewConnections_ofOlderCertificatesOnly() {
        TestClient open = shared.client("a");
        TestClient beforeHandshake = shared.link("a");
        List<TestClient> others = List.of(shared.client("b"), shared.connect(renewed()));

        shared.require(SharedServer.policyWith(REVOKE_A));

        assertThat(List.of(open, beforeHandshake, shared.link("a")))
                .allMatch(client -> client.received().equals(List.of("closed")));
        assertThat(others).allMatch(client -> client.err(new Request.Exists("/", false)) == ErrorCode.OK);
        assertThat(shared.log()).anyMatch(line -> line.contains("x509:CN=a are revoked"));
    }

    @Test
    void theSessionStays_andANewCertificateResumesIt() {
        TestClient old = shared.client("a");
        old.answer(TestClient.create(OpCode.CREATE, "/a/lock", 1));
        shared.require(SharedServer.policyWith(REVOKE_A));

        TestClient again = renewed();
        again.resume(old.sessionId, SharedServer.SECRET.of(old.sessionId));

        assertThat(again.answer(new Request.GetEphemerals("/")).body())
                .isEqualTo(new Response.Ephemerals(List.of("/a/lock")));
    }

    @Test
    void aServerThatReceivesASnapshot_closesTheConnectionsThatWaitForIt() {
        SharedServer leader = new SharedServer();
        leader.require(SharedServer.policyWith(REVOKE_A));
        TestClient revoked = shared.link("a");
        TestClient other = shared.link("b");

        shared.server.database.replace(shared.server.now(), leader.server.tree);

        assertThat(revoked.received()).containsExactly("closed");
        assertThat(other.received()).isEmpty();
    }

    @Test
    void aRevokedPassword_closesItsConnections_andFailsToAuthenticate() {
        TestClient open = shared.client("c");
        open.auth("digest", "super:test");
        open.received();

        shared.require(SharedServer.policyWith("revoked all digest:super:D/InIHSb7yEEbrWz8b9l71RjZJU="));
        TestClient late = shared.client("c");
        late.auth("digest", "super:test");

        assertThat(open.received()).containsExactly("closed");
        assertThat(late.received()).containsExactly("#" + Reply.XID_AUTH + " " + ErrorCode.AUTH_FAILED, "closed");
        assertThat(shared.log()).noneMatch(line -> line.contains("D/InIHSb7"));
    }

    @Test
    void anAdministrator_canRevokeItself() {
        shared.require(SharedServer.policyWith("administrator x509:CN=ann"));
        TestClient ann = shared.client("ann");

        ann.send(SharedServer.policyWith("revoked all x509:CN=ann"));
        shared.server.settle();

        assertThat(ann.received()).containsExactly("closed");
    }
}
