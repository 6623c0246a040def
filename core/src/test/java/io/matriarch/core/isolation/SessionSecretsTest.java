package io.matriarch.core.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.Request;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionSecretsTest {
    private static SessionPasswords passwords(String secrets) {
        return new SessionPasswords(List.of(secrets.split(" ")));
    }

    /** Servers of different releases must agree. The value is from {@code openssl dgst -sha256 -hmac secret}. */
    @Test
    void thePassword_isTheMagicAndTheHmacOfTheId() {
        assertThat(HexFormat.of()
                        .formatHex(passwords("secret").of(0x0102030405060708L).toByteArray()))
                .isEqualTo("4d545243" + "f211c00c8dfb5b4d3378c6a5");
        assertThat(passwords("secret zookeeper").toString())
                .doesNotContain("secret")
                .contains("zookeeper");
    }

    @ParameterizedTest
    @CsvSource({"zookeeper, new zookeeper", "old, new old", "new, new old", "old, zookeeper old"})
    void aListedSecret_resumesTheSession_andTheClientGetsThePasswordOfTheFirst(String issuer, String secrets) {
        SharedServer shared = new SharedServer(AclChecks.ISOLATED, passwords(secrets));
        long sessionId = shared.client("a").sessionId;
        TestClient again = shared.link("a");

        again.resume(sessionId, passwords(issuer).of(sessionId));
        shared.server.settle();

        ConnectResponse response = again.connected();
        assertThat(response.sessionId()).isEqualTo(sessionId);
        assertThat(response.passwd())
                .isEqualTo(passwords(secrets.split(" ", -1)[0]).of(sessionId));
    }

    @ParameterizedTest
    @CsvSource({"new, zookeeper", "new, old", "zookeeper, new"})
    void anUnlistedSecret_isRefusedWithoutAResponse_untilTheSessionHasExpired(String issuer, String secrets) {
        SharedServer shared = new SharedServer(AclChecks.ISOLATED, passwords(secrets));
        TestClient owner = shared.client("a");
        TestClient early = shared.link("b");

        early.resume(owner.sessionId, passwords(issuer).of(owner.sessionId));

        assertThatThrownBy(early::connected).hasMessageStartingWith("no connect response");
        assertThat(shared.server.effects)
                .anyMatch(effect ->
                        effect instanceof Effect.CloseLink close && close.link().equals(early.link));
        assertThat(owner.err(new Request.Exists("/a", false))).isZero();
        assertThat(shared.log())
                .anyMatch(line -> line.contains("wrong session password") && line.contains("from x509:CN=b"));

        shared.server.expire(owner.sessionId);
        TestClient late = shared.link("a");
        late.resume(owner.sessionId, passwords(issuer).of(owner.sessionId));
        assertThat(late.connected().timeoutMillis()).isZero();
    }

    @Test
    void anyOtherPassword_getsZooKeepersResponse() {
        SharedServer shared = new SharedServer();
        TestClient thief = shared.link("b");

        thief.resume(shared.client("a").sessionId, Bytes.wrap(new byte[16]));

        assertThat(thief.connected().timeoutMillis()).isZero();
        assertThat(shared.log())
                .anyMatch(line -> line.contains("wrong session password") && line.contains("from x509:CN=b"));
    }
}
