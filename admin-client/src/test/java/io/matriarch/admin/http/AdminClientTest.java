package io.matriarch.admin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.connection.Network;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.List;
import org.apache.zookeeper.client.ZKClientConfig;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

@VerifyTier
class AdminClientTest {
    @Test
    void aDenialHasTheServersReason_andOnlyTheCommandsRemedy() {
        String error = "Not authorized: the request came from 10.0.0.2. Send 'Authorization: digest USER:PASSWORD'.";
        AdminClient.Reply reply =
                new AdminClient.Reply(403, new JsonMapper().createObjectNode().put("error", error));

        assertThat(AdminClient.explained(reply))
                .containsSubsequence("HTTP 403", "10.0.0.2", "--auth")
                .doesNotContain("Authorization");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret\nmore", "secret\n more", "secret\rmore"})
    void passwordWithALineBreak_isRejectedWithoutShowingIt(String password) throws IOException {
        try (ServerSocket port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            ClientAccess access =
                    new ClientAccess(new ZKClientConfig(), List.of(Credentials.of("digest", "root:" + password)));
            AdminClient admin = new AdminClient(
                    URI.create("http://127.0.0.1:" + port.getLocalPort()), new Network(null, 100, access));
            for (ThrowingCallable call :
                    List.<ThrowingCallable>of(admin::forecastWait, admin::endWait, () -> admin.sessionRecord(0))) {
                assertThatIOException()
                        .isThrownBy(call)
                        .withMessageContaining("--auth")
                        .withMessageNotContaining("secret");
            }
        }
    }
}
